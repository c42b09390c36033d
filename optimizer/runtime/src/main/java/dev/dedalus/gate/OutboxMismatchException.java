package dev.dedalus.gate;

/** The WAL of a partition and the outbox of its gate do not belong together. */
public final class OutboxMismatchException extends IllegalStateException {
  OutboxMismatchException(long applied, long first, long last) {
    super(
        "it has applied batch %d of its gate, but the upstream node's WAL expects %d to %d"
            .formatted(applied, first, last));
  }
}

package dev.dedalus.gate;

/** The WAL of a partition and the outbox of its gate do not belong together. */
public final class OutboxMismatchException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private OutboxMismatchException(String message) {
    super(message);
  }

  static OutboxMismatchException of(long applied, long first, long last) {
    return new OutboxMismatchException(
        "it has applied batch %d of its gate, but the upstream node's WAL expects %d to %d"
            .formatted(applied, first, last));
  }

  static OutboxMismatchException unprepared(long number) {
    return new OutboxMismatchException(
        "joint step %d has committed, but neither its WAL nor an intact file `prepared` has the changes"
            .formatted(number));
  }
}

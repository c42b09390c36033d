package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ToRouter.Receipt;
import dev.dedalus.semantics.contract.ToRouter.Response;
import dev.dedalus.semantics.contract.ToServer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** Allows one open call to a shard at a time, and requires a new status between two rounds. */
final class RoundCalls {
  private final ShardLink link;
  private final LongSupplier clock;
  private boolean isOpen;
  private boolean awaitsStatus;

  RoundCalls(ShardLink link, LongSupplier clock) {
    this.link = link;
    this.clock = clock;
  }

  /** Whether a call awaits its reply. */
  boolean isOpen() {
    return isOpen;
  }

  /** Whether no call is open, and the shard's status is newer than the last round. */
  boolean mayStart() {
    return !isOpen && !awaitsStatus;
  }

  void awaitStatus() {
    awaitsStatus = true;
  }

  void reported() {
    awaitsStatus = false;
  }

  /** Makes a call that changes nothing; see {@link ShardLink#call}. */
  <T extends Response> void call(
      LongFunction<ToServer> message, Class<T> type, Consumer<Optional<T>> then) {
    isOpen = true;
    link.call(
        message,
        type,
        reply -> {
          isOpen = false;
          then.accept(reply);
        });
  }

  /**
   * Runs a round. Its receipt ends the reservation, and its duration adapts the size of the next.
   *
   * @param pause runs if the round was not applied
   */
  void run(
      LongFunction<ToServer> message,
      Allowances.Reservation reservation,
      BatchSize size,
      Runnable pause) {
    long sentMillis = clock.getAsLong();
    call(
        message,
        Receipt.class,
        reply -> {
          Receipt receipt = reply.orElse(ShardLink.LOST);
          reservation.end(receipt);
          awaitStatus();
          if (receipt.isApplied()) {
            size.took(clock.getAsLong() - sentMillis, (int) receipt.tasks());
            link.pollSoon();
          } else {
            pause.run();
          }
        });
  }
}

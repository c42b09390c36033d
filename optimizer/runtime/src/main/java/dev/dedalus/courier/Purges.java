package dev.dedalus.courier;

import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ToRouter.Receipt;
import dev.dedalus.semantics.contract.ToServer;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Drops the parked messages of one channel at a time, in all shards. The leaders report a purge to
 * all couriers, which then let no transaction multiply. A loop of messages therefore ends.
 */
public final class Purges {
  /** A purge is complete when no message of its channel has been parked for this long. */
  static final long QUIET_MILLIS = 1_000;

  static final long DURATION_MILLIS_MAX = 60_000;

  /**
   * The end of a purge.
   *
   * @param isComplete false if it has reached its time limit, or a migration has interrupted it
   */
  public record Result(long dropped, boolean isComplete) {}

  private final List<ShardLink> links;
  private final LongSupplier clock;
  private final BooleanSupplier isResting;
  private @Nullable Purge active;

  private static final class Purge {
    final long tag;
    final long startMillis;
    final Consumer<Result> then;
    final BitSet inFlight = new BitSet();
    long busyMillis;
    long dropped;

    /** Whether it has ended early, and only awaits the receipts of its last batches. */
    boolean isInterrupted;

    Purge(long tag, long startMillis, Consumer<Result> then) {
      this.tag = tag;
      this.startMillis = startMillis;
      this.busyMillis = startMillis;
      this.then = then;
    }
  }

  Purges(List<ShardLink> links, LongSupplier clock, BooleanSupplier isResting) {
    this.links = links;
    this.clock = clock;
    this.isResting = isResting;
  }

  /** Whether a purge of this router is in progress. */
  public boolean isActive() {
    return active != null;
  }

  /** Starts a purge. None must be active. */
  public void start(Handler channel, Consumer<Result> then) {
    active = new Purge(channel.tag(), clock.getAsLong(), then);
    links.forEach(ShardLink::pollSoon);
  }

  void advance() {
    Purge purge = active;
    if (purge == null) {
      return;
    }
    long now = clock.getAsLong();
    purge.isInterrupted |=
        isResting.getAsBoolean() || now - purge.startMillis >= DURATION_MILLIS_MAX;
    for (ShardLink link : links) {
      boolean hasParked = link.status.flow().parked().containsKey(purge.tag);
      if (hasParked || link.leader.isLost() || !link.status.flow().isPurging()) {
        purge.busyMillis = now;
      }
      if (hasParked && !purge.isInterrupted && !purge.inFlight.get(link.shard)) {
        drop(purge, link);
      }
    }
    boolean isComplete = now - purge.busyMillis >= QUIET_MILLIS;
    if ((isComplete || purge.isInterrupted) && purge.inFlight.isEmpty()) {
      active = null;
      purge.then.accept(new Result(purge.dropped, isComplete));
    }
  }

  private void drop(Purge purge, ShardLink link) {
    purge.inFlight.set(link.shard);
    link.call(
        id -> new ToServer.PurgeParked(id, purge.tag),
        Receipt.class,
        reply -> {
          Receipt receipt = reply.orElse(ShardLink.LOST);
          purge.inFlight.clear(link.shard);
          purge.dropped += receipt.tasks();
          if (receipt.tasks() > 0 && !purge.isInterrupted && !isResting.getAsBoolean()) {
            drop(purge, link);
          } else {
            link.pollSoon();
          }
        });
  }
}

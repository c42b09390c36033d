package dev.dedalus.gate;

import dev.dedalus.placement.Gate;
import dev.dedalus.value.Row;
import java.time.Duration;
import java.util.BitSet;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Stops all processes at a joint gate while one of them is silent
 * (docs/internals/joint-steps.md#failure-of-one-process). Otherwise the others would keep the
 * protocol's own failure detector from replacing the logical node. Times are in nanoseconds.
 */
public final class Heartbeats {
  static final long PERIOD_NANOS = Duration.ofMillis(250).toNanos();
  static final long SILENCE_NANOS = Duration.ofSeconds(1).toNanos();

  private Heartbeats() {}

  /** The coordinator's end, which sends a round of pings once the last one is answered. */
  public static final class Sender {
    private final int partitions;
    private final KeyedUpstream.Streams streams;
    private final BitSet unanswered = new BitSet();
    private long sentNanos;

    /** Creates an end whose first round is due. */
    public Sender(int partitions, KeyedUpstream.Streams streams, long now) {
      this.partitions = partitions;
      this.streams = streams;
      this.sentNanos = now - PERIOD_NANOS;
    }

    /** Handles a row of {@link Gate#feedback}, unless it is for the gate's end. */
    public boolean tryReceive(int partition, Row message) {
      boolean isPong = MessageKind.of(message) == MessageKind.PONG;
      if (isPong) {
        unanswered.clear(partition);
      }
      return isPong;
    }

    /** Sends a round, if one is due. */
    public void advance(long now) {
      if (unanswered.isEmpty() && nanosLeft(now) == 0) {
        sentNanos = now;
        unanswered.set(0, partitions);
        unanswered.stream()
            .forEach(partition -> streams.send(partition, MessageKind.PING.signal(0)));
      }
    }

    /** Returns the time until a round is due or overdue, and then {@link Long#MAX_VALUE}. */
    public long nanosLeft(long now) {
      if (unanswered.isEmpty()) {
        return Math.max(0, sentNanos + PERIOD_NANOS - now);
      }
      return silent(now).isPresent() ? Long.MAX_VALUE : sentNanos + SILENCE_NANOS + 1 - now;
    }

    /** Returns a partition because of which the coordinator must take no step. */
    public OptionalInt silent(long now) {
      return now - sentNanos > SILENCE_NANOS
          ? unanswered.stream().findFirst()
          : OptionalInt.empty();
    }
  }

  /** A partition's end. */
  public static final class Receiver {
    private final Consumer<Row> feedback;
    private boolean isPinged;
    private long heardNanos;

    /** Creates an end that has just heard from the coordinator. */
    public Receiver(Consumer<Row> feedback, long now) {
      this.feedback = feedback;
      this.heardNanos = now;
    }

    /** Handles a row of {@link Gate#stream}, unless it is for the gate's end. */
    public boolean tryReceive(Row message) {
      boolean isPing = MessageKind.of(message) == MessageKind.PING;
      isPinged |= isPing;
      return isPing;
    }

    /** Answers a ping. Call this only when the partition could take a step. */
    public void advance(long now) {
      if (isPinged) {
        isPinged = false;
        heardNanos = now;
        feedback.accept(MessageKind.PONG.signal(0));
      }
    }

    /** Whether the partition must take no step of its own. */
    public boolean isSilent(long now) {
      return now - heardNanos > PERIOD_NANOS + SILENCE_NANOS;
    }
  }
}

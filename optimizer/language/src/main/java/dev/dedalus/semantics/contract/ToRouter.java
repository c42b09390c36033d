package dev.dedalus.semantics.contract;

import dev.dedalus.value.Value.BytesValue;
import java.util.List;

/**
 * The messages from the leader of a shard to a router. An included file cannot declare a reply, so
 * the compiler derives the declarations from these records. Times are the shard's, in milliseconds
 * since 1970, and a tag identifies a {@link Handler}.
 */
public sealed interface ToRouter {
  /** The attempt with this {@code low} has to wait. */
  record NotYet(long id, long low) implements ToRouter {}

  /**
   * The topics that have changed since the previous notification.
   *
   * @param now 0 if there are events
   */
  record Notification(
      long term, long leader, long previous, long number, long now, List<TopicEvent> events)
      implements ToRouter {}

  /**
   * The latest event of a topic.
   *
   * @param alarm the time before which an attempt is futile; negative after a change
   */
  record TopicEvent(long position, long topic, long alarm) {}

  /**
   * A report on the shard's messages and timers.
   *
   * @param isCourier whether the router that has asked is the shard's courier
   * @param parked the number of parked messages of each channel
   * @param firstLetters the number of the first unacknowledged letter to each shard
   */
  record Status(
      long term,
      long leader,
      boolean isCourier,
      long now,
      Outbox outbox,
      long deadLetters,
      Deadlines timers,
      Load load,
      List<Fronts> fronts,
      List<Entry> parked,
      List<Entry> firstLetters)
      implements ToRouter {}

  /** The messages that are not acknowledged, or are parked, and the time of the oldest. */
  record Outbox(long messages, long oldest, boolean isFull) {}

  /** The earliest deadlines of the timers that can fire, and of those that are held. */
  record Deadlines(long nextDue, long earliestHeld) {}

  /**
   * The indexes of the last applied entry and of the last entry, and the sizes of the letters.
   *
   * @param isPurging whether some router is dropping parked messages
   */
  record Load(long applied, long tail, long outboxBytes, long parkedBytes, boolean isPurging) {}

  /**
   * The held timers of a table, or the parked messages of a channel that are the first of their
   * pair of keys.
   *
   * @param multiplies whether their last attempts have multiplied
   * @param resumedAt the index at which any of the table or the channel has last been executed
   * @param first the number of the oldest message, or the index of the earliest timer's row
   */
  record Fronts(long tag, boolean multiplies, long count, long resumedAt, long first) {}

  /** An entry of a map. */
  record Entry(long key, long value) {}

  /** A round has ended, or a timer is due earlier than reported. */
  record TimerDue() implements ToRouter {}

  /** The next letters to a shard, or some dead letters. */
  record Mail(long target, List<Letter> letters) implements ToRouter {}

  /**
   * A stored message or a dead timer.
   *
   * @param source the founding time of its shard, times the number of slots, plus its slot
   * @param error empty unless it is a dead letter
   * @param sender the hash of the sender's key; 0 in revision 5
   */
  record Letter(
      long number,
      long source,
      long tag,
      BytesValue fields,
      long time,
      String error,
      long sender) {}

  /** The reply to a {@link ToServer} message that has an id. */
  sealed interface Response extends ToRouter {
    /** Returns the id of that message. */
    long id();
  }

  /**
   * The outcome of a delivery or a round.
   *
   * @param isApplied false if its entries were refused or cancelled, or may still be in the log
   * @param tasks the number of a round's timers or messages
   * @param index an index up to which the leader has applied its log; 0 in revision 5
   */
  record Receipt(long id, boolean isApplied, long tasks, long index) implements Response {}

  /** The next fronts of a handler, and the parked messages behind them. */
  record ParkedPage(long id, List<Front> fronts, List<Successor> successors) implements Response {}

  /** The place of one of the {@link Fronts}, and the allowance that it last needed. */
  record Front(long deadline, long number, long ordinal, long need) {
    /** Returns the position after which a listing continues. */
    public ToServer.Place place() {
      return new ToServer.Place(deadline, number, ordinal);
    }
  }

  /** A parked message that waits for the front with a number. Its need is 0 if it has never run. */
  record Successor(long front, long number, long tag, long need, boolean multiplies) {}

  /** The messages that have other columns in library revision 5. */
  sealed interface Revision5 extends ToRouter {
    /** A report without the figures for flow control. */
    record Status(
        long term,
        long leader,
        boolean isCourier,
        long now,
        Outbox outbox,
        DeadLetters deadLetters,
        Timers timers)
        implements Revision5 {}

    /** The number of dead letters, and whether it is at its limit. */
    record DeadLetters(long count, boolean isStopped) {}

    /** The earliest deadline, and whether a round of timers is in the log. */
    record Timers(long nextDue, boolean isFiring) {}
  }
}

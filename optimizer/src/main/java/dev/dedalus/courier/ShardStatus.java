package dev.dedalus.courier;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A leader's report on its messages and timers. Times are the shard's, in milliseconds since 1970.
 *
 * @param isCourier whether the router that has asked is the shard's courier
 * @param messages the number of those that are not acknowledged, or are parked
 * @param nextDue the earliest deadline of the timers that are not held
 */
public record ShardStatus(
    boolean isCourier,
    long now,
    long messages,
    long oldestMessage,
    boolean isOutboxFull,
    long deadLetters,
    long nextDue,
    Flow flow,
    Revision5 revision5) {
  static final ShardStatus UNKNOWN =
      new ShardStatus(
          false, 0, 0, Long.MAX_VALUE, false, 0, Long.MAX_VALUE, Flow.NONE, Revision5.NONE);

  /**
   * The part of a report that flow control needs.
   *
   * @param applied the index of the last applied entry
   * @param tail the index of the last entry
   * @param isPurging whether some router is dropping parked messages
   * @param parked the number of parked messages, by the tag of their channel
   * @param firstLetters the number of the first unacknowledged message, by its target shard
   */
  record Flow(
      long applied,
      long tail,
      long outboxBytes,
      long parkedBytes,
      boolean isPurging,
      long earliestHeld,
      List<Fronts> fronts,
      Map<Long, Long> parked,
      Map<Long, Long> firstLetters) {
    static final Flow NONE =
        new Flow(0, 0, 0, 0, false, Long.MAX_VALUE, List.of(), Map.of(), Map.of());
  }

  /**
   * The held timers of a table, or the parked messages of a channel that are the first of their
   * pair of keys.
   *
   * @param multiplies whether their last attempts have multiplied
   * @param resumedAt the index at which any of the table or the channel has last been executed
   * @param first the number of the oldest message, or the index of the earliest timer's row
   */
  record Fronts(long tag, boolean multiplies, long count, long resumedAt, long first) {}

  /**
   * The part of a report that only revision 5 has.
   *
   * @param isStopped whether the dead letters are at their limit
   * @param isFiring whether a round of timers is in the log
   */
  record Revision5(boolean isStopped, boolean isFiring) {
    static final Revision5 NONE = new Revision5(false, false);
  }

  static ShardStatus of(Columns row, boolean hasFlowControl) {
    Columns mail = row.tuple(4);
    Columns timers = row.tuple(6);
    return new ShardStatus(
        row.flag(2),
        row.number(3),
        mail.number(0),
        mail.number(1),
        mail.flag(2),
        hasFlowControl ? row.number(5) : row.tuple(5).number(0),
        Math.max(0, timers.number(0)),
        hasFlowControl ? flow(row) : Flow.NONE,
        hasFlowControl ? Revision5.NONE : new Revision5(row.tuple(5).flag(1), timers.flag(1)));
  }

  private static Flow flow(Columns row) {
    Columns load = row.tuple(7);
    return new Flow(
        load.number(0),
        load.number(1),
        load.number(2),
        load.number(3),
        load.flag(4),
        Math.max(0, row.tuple(6).number(1)),
        row.tuples(8).stream()
            .map(one ->
                new Fronts(one.number(0), one.flag(1), one.number(2), one.number(3), one.number(4)))
            .toList(),
        pairs(row.tuples(9)),
        pairs(row.tuples(10)));
  }

  private static Map<Long, Long> pairs(List<Columns> pairs) {
    return pairs.stream()
        .collect(Collectors.toUnmodifiableMap(one -> one.number(0), one -> one.number(1)));
  }

  /** Returns the age of the oldest message, or 0 if there is none. */
  public long messageAgeMillis() {
    return Math.max(0, now - oldestMessage);
  }

  /** Returns how long the earliest timer has been due, or 0 if none is. */
  public long timerDelayMillis() {
    return Math.max(0, now - Math.min(nextDue, flow.earliestHeld()));
  }

  /** Returns the number of parked messages of a channel, or of held timers of a table. */
  long parked(Handlers.Handler handler) {
    return handler.isTimer()
        ? flow.fronts().stream()
            .filter(one -> one.tag() == handler.tag())
            .mapToLong(Fronts::count)
            .sum()
        : flow.parked().getOrDefault(handler.tag(), 0L);
  }
}

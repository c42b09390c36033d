package dev.dedalus.courier;

import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.semantics.contract.ToRouter.Entry;
import dev.dedalus.semantics.contract.ToRouter.Fronts;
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
   * The part of a report that only revision 5 has.
   *
   * @param isStopped whether the dead letters are at their limit
   * @param isFiring whether a round of timers is in the log
   */
  record Revision5(boolean isStopped, boolean isFiring) {
    static final Revision5 NONE = new Revision5(false, false);
  }

  static ShardStatus of(ToRouter.Status status) {
    ToRouter.Load load = status.load();
    return new ShardStatus(
        status.isCourier(),
        status.now(),
        status.outbox().messages(),
        status.outbox().oldest(),
        status.outbox().isFull(),
        status.deadLetters(),
        Math.max(0, status.timers().nextDue()),
        new Flow(
            load.applied(),
            load.tail(),
            load.outboxBytes(),
            load.parkedBytes(),
            load.isPurging(),
            Math.max(0, status.timers().earliestHeld()),
            status.fronts(),
            map(status.parked()),
            map(status.firstLetters())),
        Revision5.NONE);
  }

  static ShardStatus of(ToRouter.Revision5.Status status) {
    return new ShardStatus(
        status.isCourier(),
        status.now(),
        status.outbox().messages(),
        status.outbox().oldest(),
        status.outbox().isFull(),
        status.deadLetters().count(),
        Math.max(0, status.timers().nextDue()),
        Flow.NONE,
        new Revision5(status.deadLetters().isStopped(), status.timers().isFiring()));
  }

  private static Map<Long, Long> map(List<Entry> entries) {
    return entries.stream().collect(Collectors.toUnmodifiableMap(Entry::key, Entry::value));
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
  long parked(Handler handler) {
    return handler.isTimer()
        ? flow.fronts().stream()
            .filter(one -> one.tag() == handler.tag())
            .mapToLong(Fronts::count)
            .sum()
        : flow.parked().getOrDefault(handler.tag(), 0L);
  }
}

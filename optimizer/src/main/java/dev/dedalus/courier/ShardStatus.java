package dev.dedalus.courier;

/**
 * A leader's report on its messages and timers. Times are the shard's, in milliseconds since 1970.
 *
 * @param isCourier whether the router that has asked is the shard's courier
 * @param messages the number of those that are not acknowledged
 * @param isFiring whether a round of timers is in the log
 */
public record ShardStatus(
    boolean isCourier,
    long now,
    long messages,
    long oldestMessage,
    boolean isOutboxFull,
    long deadLetters,
    boolean isStopped,
    long nextDue,
    boolean isFiring) {
  static final ShardStatus UNKNOWN =
      new ShardStatus(false, 0, 0, Long.MAX_VALUE, false, 0, false, Long.MAX_VALUE, false);

  static ShardStatus of(Columns row) {
    Columns mail = row.tuple(4);
    Columns dead = row.tuple(5);
    Columns timers = row.tuple(6);
    return new ShardStatus(
        row.flag(2),
        row.number(3),
        mail.number(0),
        mail.number(1),
        mail.flag(2),
        dead.number(0),
        dead.flag(1),
        Math.max(0, timers.number(0)),
        timers.flag(1));
  }

  /** Returns the age of the oldest message, or 0 if there is none. */
  public long messageAgeMillis() {
    return Math.max(0, now - oldestMessage);
  }

  /** Returns how long the earliest timer has been due, or 0 if none is. */
  public long timerDelayMillis() {
    return Math.max(0, now - nextDue);
  }
}

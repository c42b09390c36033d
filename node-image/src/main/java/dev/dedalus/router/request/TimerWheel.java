package dev.dedalus.router.request;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hashed timer wheel, in which the cost of scheduling or cancelling a deadline does not depend on
 * the number of deadlines. A deadline fires up to one tick late, and never early. Used by one
 * thread.
 */
public final class TimerWheel {
  /** The resolution of deadlines in milliseconds. */
  public static final int TICK_MILLIS = 50;

  private static final int SLOTS = 1024;

  private final List<Deadline> slots = new ArrayList<>(SLOTS);
  private long tick;
  private long nowMillis;

  /** Starts the wheel at a point in time, in milliseconds of any monotonic clock. */
  TimerWheel(long nowMillis) {
    this.nowMillis = nowMillis;
    tick = nowMillis / TICK_MILLIS;
    for (int i = 0; i < SLOTS; i++) {
      slots.add(new Deadline(0, () -> {}));
    }
  }

  /** Calls {@code action} during the first {@link #advance} at or after the given time. */
  Deadline schedule(long atMillis, Runnable action) {
    long due = Math.max(tick + 1, (atMillis + TICK_MILLIS - 1) / TICK_MILLIS);
    Deadline deadline = new Deadline(due, action);
    deadline.insertAfter(slot(due));
    return deadline;
  }

  /** Returns the time of the last {@link #advance}. */
  long nowMillis() {
    return nowMillis;
  }

  /** Returns the first tick at which a delay has passed. */
  long tickAfter(long millis) {
    return Math.ceilDiv(nowMillis + millis, TICK_MILLIS);
  }

  /** Expires everything due at or before now. */
  void advance(long nowMillis) {
    this.nowMillis = nowMillis;
    long target = nowMillis / TICK_MILLIS;
    long steps = Math.min(target - tick, SLOTS);
    for (long i = 1; i <= steps; i++) {
      expire(slot(tick + i), target);
    }
    tick = Math.max(tick, target);
  }

  private void expire(Deadline head, long target) {
    List<Deadline> due = new ArrayList<>();
    for (Deadline at = head.next; at != head; at = at.next) {
      if (at.tick <= target) {
        due.add(at);
      }
    }
    for (Deadline deadline : due) {
      if (deadline.cancel()) {
        deadline.action.run();
      }
    }
  }

  private Deadline slot(long atTick) {
    return slots.get((int) (atTick & (SLOTS - 1)));
  }

  /** A scheduled action. An instance also serves as the sentinel of each slot's circular list. */
  public static final class Deadline {
    private final long tick;
    private final Runnable action;
    private Deadline next = this;
    private Deadline previous = this;

    private Deadline(long tick, Runnable action) {
      this.tick = tick;
      this.action = action;
    }

    /**
     * Cancels the deadline.
     *
     * @return false if it had already expired or been cancelled
     */
    boolean cancel() {
      boolean set = next != this;
      previous.next = next;
      next.previous = previous;
      next = this;
      previous = this;
      return set;
    }

    private void insertAfter(Deadline head) {
      next = head.next;
      previous = head;
      head.next.previous = this;
      head.next = this;
    }
  }

  /** Cancels a deadline if there is one. */
  public static void cancel(@Nullable Deadline deadline) {
    if (deadline != null) {
      deadline.cancel();
    }
  }
}

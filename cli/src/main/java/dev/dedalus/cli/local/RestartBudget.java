package dev.dedalus.cli.local;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Limits the restarts of a process within a minute. The delays are 100 ms, 200 ms, 400 ms and so
 * on.
 */
final class RestartBudget {
  static final long WINDOW_MILLIS = TimeUnit.SECONDS.toMillis(60);
  static final long FIRST_WAIT_MILLIS = 100;

  private final int restartsMax;
  private final Deque<Long> restarts = new ArrayDeque<>();

  /**
   * Creates an unused budget.
   *
   * @param restartsMax within a minute; at most 10
   */
  RestartBudget(int restartsMax) {
    this.restartsMax = restartsMax;
  }

  /**
   * Records that the process has exited.
   *
   * @param nowMillis of a monotonic clock
   * @return the delay of the restart in milliseconds, or empty if the budget is used up
   */
  OptionalLong next(long nowMillis) {
    while (!restarts.isEmpty() && nowMillis - restarts.getFirst() >= WINDOW_MILLIS) {
      restarts.removeFirst();
    }
    if (restarts.size() >= restartsMax) {
      return OptionalLong.empty();
    }
    long waitMillis = FIRST_WAIT_MILLIS << restarts.size();
    restarts.add(nowMillis);
    return OptionalLong.of(waitMillis);
  }
}

package dev.dedalus.node;

import dev.dedalus.process.MemoryBudget;

/**
 * Adapts the number of arrivals per step. Steps must stay short regardless of the backlog and the
 * host's speed, because timers fire only between steps. A long step would, for example, delay a
 * leader's heartbeats. Steps must also stay small, because all their rows are in memory at once.
 */
final class StepSize {
  /** The upper bound, which keeps every step finite. */
  static final int MAX = 16_384;

  /** The lower bound for slow steps. Smaller steps cost more than they save. */
  static final int MIN = 64;

  /** The target for the maximum duration of a pass, which the busy shards divide. */
  static final long NANOS = 50_000_000;

  /** The target for the maximum number of rows that a step derives. */
  static final long ROWS = 1_000_000;

  /** A step takes no further arrival once those that it has taken have this size. */
  static final long BYTES = MemoryBudget.PROCESS.stepArrivalBytes();

  private int size = MAX;

  /** The number of arrivals that are expected to derive the target number of rows. */
  private int sizeByRows;

  /** The rows of the last step that had one arrival. */
  private long rowsOfSingle;

  /**
   * Creates the size for a new incarnation.
   *
   * @param afterFailure whether a step of this process has failed. The node then starts with single
   *     arrivals, because clients will retry the requests of that step together.
   */
  StepSize(boolean afterFailure) {
    sizeByRows = afterFailure ? 1 : MAX;
  }

  /** Returns the maximum number of arrivals for the next step. */
  int most() {
    return Math.min(size, sizeByRows);
  }

  /**
   * Records a step for which this many arrivals were waiting. Only a full step raises the limit,
   * because a quiet period can be followed by a burst that has accumulated elsewhere.
   *
   * @param targetNanos the shard's share of {@link #NANOS}
   */
  void took(int arrivals, long nanos, long targetNanos, long rows) {
    int taken = Math.min(arrivals, most());
    if (nanos > targetNanos) {
      size = (int) Math.max(MIN, taken * targetNanos / nanos);
    } else if (taken == size) {
      size = Math.min(MAX, 2 * size);
    }
    if (taken > 0) {
      adaptToRows(taken, Math.max(1, rows));
    }
  }

  private void adaptToRows(int taken, long rows) {
    if (taken == 1) {
      rowsOfSingle = rows;
    }
    // Some programs recompute many rows in every step, however few arrivals it has. The target
    // allows for that cost, so that their steps can grow.
    long fitting = Math.max(ROWS, 2 * rowsOfSingle) * taken / rows;
    sizeByRows =
        Math.clamp(fitting, 1, taken == sizeByRows ? Math.min(MAX, 2 * taken) : sizeByRows);
  }
}

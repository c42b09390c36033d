package dev.dedalus.engine.operators;

import dev.dedalus.value.Fact;
import java.util.List;
import java.util.OptionalLong;

/**
 * Schedules the keyed timers of a node. Each row of a timer has its own deadline, one period after
 * the row was inserted or last fired. A timer that is late fires only once.
 */
public interface RowTimers {
  /**
   * Starts the period of the rows that the last step inserted.
   *
   * @param now the node's clock in nanoseconds, here and in the other methods
   */
  void begin(long now);

  /**
   * Fires the rows that are due and starts their next period. Each resulting fact is returned once.
   *
   * @param most the maximum number of facts; further rows remain due
   */
  default List<Fact> take(int most, long now) {
    return take(most, now, now);
  }

  /** Like {@link #take(int, long)}, for the rows that were due at an earlier time. */
  List<Fact> take(int most, long dueBy, long now);

  /** Returns the names of the timers that have a row which is due at some time. */
  List<String> due(long dueBy);

  /**
   * Returns the nanoseconds until the next row is due, at least 0, or nothing if there is no row.
   */
  OptionalLong nanosLeft(long now);
}

package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.value.Row;
import java.util.List;
import java.util.Map;

/** Receives the row changes of one step, tick by tick. By default it ignores them. */
public interface TickListener {
  /** Ignores all changes. */
  TickListener NONE = new TickListener() {};

  /** Receives the relations that never change, before the first tick of a node's first step. */
  default void constants(Map<String, List<Row>> rows) {}

  /**
   * A row differs from the previous tick.
   *
   * @param role the store that holds the row, which also determines its columns
   * @param sign 1 if the row has appeared, -1 if it has disappeared
   */
  default void changed(Catalog.Role role, String relation, Row row, int sign) {}

  /** A rule has gained derivations in the current tick, or lost some. */
  default void derived(String rule, long difference) {}

  /** All changes of the current tick have been reported. */
  default void tickEnded() {}
}

package dev.dedalus.evaluate.ir;

import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Spreads the levels of a joint gate's channels over the stores that depend on them. */
public final class StoreLevels {
  private StoreLevels() {}

  /**
   * Returns the level of each store. A stable sort by level keeps the components in order.
   *
   * @param components the strongly connected components, in topological order
   * @param dependents for each store, those that are derived from it
   * @param least the lowest level of each store
   */
  public static int[] of(
      List<List<Integer>> components, List<List<Integer>> dependents, IntUnaryOperator least) {
    int[] levels = IntStream.range(0, dependents.size()).map(least).toArray();
    for (List<Integer> component : components) {
      int level = 0;
      for (int store : component) {
        level = Math.max(level, levels[store]);
      }
      for (int store : component) {
        levels[store] = level;
        for (int dependent : dependents.get(store)) {
          levels[dependent] = Math.max(levels[dependent], level);
        }
      }
    }
    return levels;
  }
}

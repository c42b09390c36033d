package dev.dedalus.planner.search;

import dev.dedalus.placement.Placement;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Ranks a search state by the goals; lower is better. States that meet the goals come first. They
 * are ordered by pods if a throughput goal is met, and otherwise by the load of the busiest node.
 * The number of steps, and then their text, break ties.
 *
 * @param byPods whether pods count more than load
 * @param stuck the number of parts that are as busy as the busiest, and cannot be split
 */
record Score(boolean meets, boolean byPods, double micros, long pods, int stuck, SearchState of)
    implements Comparable<Score> {
  /** The gain that a change, and each part that it adds, needs. Predictions are no more exact. */
  private static final double BETTER = 0.9;

  /** The share of the pods that an added part may leave, if it gains too little throughput. */
  private static final double FEWER_PODS = 0.8;

  /** The gain that a gate needs, because it adds a round trip to each request. */
  private static final double BETTER_BY_GATE = 0.8;

  private static final Comparator<Score> ORDER =
      Comparator.comparing((Score score) -> !score.meets())
          .thenComparingDouble(score -> score.byPods() ? score.pods() : score.micros())
          .thenComparingDouble(score -> score.byPods() ? score.micros() : score.pods())
          .thenComparingInt(Score::stuck)
          .thenComparingInt(score -> score.of().replay().steps().size())
          .thenComparing(score -> score.of().replay().steps().toString());

  static Score of(SearchState structure, Sizing sizing, NodeGroups nodes) {
    long stuck =
        IntStream.range(0, sizing.counts().size())
            .filter(group -> nodes.most(group) == 1)
            .filter(group -> sizing.micros(group) >= Sizing.AS_BUSY * sizing.busiestMicros())
            .count();
    return new Score(
        sizing.meets(),
        sizing.bounds().hasThroughput() && sizing.meets(),
        sizing.micros(),
        sizing.pods(),
        (int) stuck,
        structure);
  }

  /** The share of the busiest node's load that a change may leave. */
  static double worth(Placement before, Placement after) {
    return addsGate(before, after) ? BETTER_BY_GATE : BETTER;
  }

  static boolean addsGate(Placement before, Placement after) {
    return after.gates().size() > before.gates().size();
  }

  @Override
  public int compareTo(Score other) {
    return ORDER.compare(this, other);
  }

  /**
   * Whether the search should continue from this state, because it is better or has fewer
   * unsplittable bottlenecks.
   */
  boolean improvesOn(Score other) {
    boolean asGood = meets == other.meets() && micros <= other.micros() && pods == other.pods();
    return isWorthMoreThan(other) || (!byPods && asGood && stuck < other.stuck());
  }

  /** Whether this state gains enough over another to justify its additional steps. */
  boolean isWorthMoreThan(Score other) {
    if (meets != other.meets()) {
      return meets;
    }
    if (byPods) {
      return pods < other.pods();
    }
    int addedParts = of.parts().size() - other.of().parts().size();
    double share =
        Math.min(worth(other.of().placement(), of.placement()), StrictMath.pow(BETTER, addedParts));
    if (micros < share * other.micros()) {
      return true;
    }
    return micros <= other.micros()
        && pods < StrictMath.pow(FEWER_PODS, Math.max(0, addedParts)) * other.pods();
  }
}

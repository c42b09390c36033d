package dev.dedalus.plan.search;

import dev.dedalus.placement.Placement;
import java.util.Comparator;

/**
 * How well a structure serves the goals; the least is the best. Plans that meet the goals come
 * first. With a throughput goal that is met the fewest pods count, else the least load of the
 * busiest node; then the fewest steps, then what the steps say, so that there is one best.
 *
 * @param byPods whether pods count more than load
 */
record Score(boolean meets, boolean byPods, double micros, long pods, int stuck, SearchState of)
    implements Comparable<Score> {
  /** The gain that a change, and each part that it adds, needs. Predictions are no more exact. */
  private static final double BETTER = 0.9;

  /** The share of the pods that an added part may leave, if it gains too little throughput. */
  private static final double FEWER_PODS = 0.8;

  /** What a gate has to bring: what passes one waits for messages there and back. */
  private static final double BETTER_BY_GATE = 0.8;

  private static final Comparator<Score> ORDER =
      Comparator.comparing((Score score) -> !score.meets())
          .thenComparingDouble(score -> score.byPods() ? score.pods() : score.micros())
          .thenComparingDouble(score -> score.byPods() ? score.micros() : score.pods())
          .thenComparingInt(Score::stuck)
          .thenComparingInt(score -> score.of().replay().steps().size())
          .thenComparing(score -> score.of().replay().steps().toString());

  static Score of(SearchState structure, Sizing sizing, GoalBounds bounds) {
    return new Score(
        sizing.meets(),
        bounds.hasThroughput() && sizing.meets(),
        sizing.micros(),
        sizing.allocation().pods(),
        sizing.stuck(),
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

  /** Whether a search should go on from this: it is better, or fewer parts are in the way. */
  boolean improvesOn(Score other) {
    boolean asGood = meets == other.meets() && micros <= other.micros() && pods == other.pods();
    return isWorthMoreThan(other) || (!byPods && asGood && stuck < other.stuck());
  }

  /** Whether this is worth more steps than another: by some of the load at least. */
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

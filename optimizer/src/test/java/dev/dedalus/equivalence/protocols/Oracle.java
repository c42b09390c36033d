package dev.dedalus.equivalence.protocols;

import dev.dedalus.equivalence.protocols.UnsplitRuns.Moment;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Searches the {@link UnsplitRuns} for one that explains a run of a plan. It first imitates the
 * plan's events, and then deviates from them more and more. The order affects only the cost: a run
 * differs only if every moment has been tried.
 */
final class Oracle {
  static final int MOMENTS_MAX = 20_000;

  enum Verdict {
    AGREES,
    DIFFERS,
    /** The search has reached its limit. */
    INCONCLUSIVE
  }

  /**
   * A moment to visit.
   *
   * @param matched the latest round that has begun with the rows of the plan
   * @param deviations the events since then that imitate no event of the plan
   * @param hint the index of the plan's next event
   * @param deviates whether this is the second visit, which tries all events
   */
  private record Visit(Moment moment, int matched, int deviations, int hint, boolean deviates) {}

  private final List<Round> rounds;
  private final UnsplitRuns runs;
  private final int momentsMax;
  private final Set<Moment> known = new HashSet<>();
  private final PriorityQueue<Visit> open =
      new PriorityQueue<>(
          Comparator.comparingInt((Visit visit) -> -visit.matched())
              .thenComparingInt(Visit::deviations)
              .thenComparing(Visit::deviates));

  private Oracle(Placement unsplit, List<Round> rounds, int momentsMax) {
    this.rounds = rounds;
    this.runs = new UnsplitRuns(unsplit, rounds);
    this.momentsMax = momentsMax;
    runs.start(
            unsplit.nodes().stream().map(node -> new UnsplitNode(unsplit, node).start()).toList())
        .ifPresent(first -> add(first, 0, 0, 0));
  }

  static Verdict judge(CheckedProgram program, List<Round> rounds, int momentsMax) {
    return new Oracle(Placement.asWritten(program), rounds, momentsMax).search();
  }

  private Verdict search() {
    while (!open.isEmpty()) {
      Visit visit = open.remove();
      if (visit.moment().round() == rounds.size()) {
        return Verdict.AGREES;
      }
      if (visit.deviates()) {
        runs.successors(visit.moment())
            .takeWhile(_ -> known.size() < momentsMax)
            .forEach(next -> add(next, visit.matched(), visit.deviations(), visit.hint()));
      } else {
        imitate(visit);
      }
      if (known.size() >= momentsMax) {
        return Verdict.INCONCLUSIVE;
      }
    }
    return Verdict.DIFFERS;
  }

  private void imitate(Visit visit) {
    Moment moment = visit.moment();
    open.add(new Visit(moment, visit.matched(), visit.deviations() + 1, visit.hint(), true));
    List<Round.Hint> hints = rounds.get(moment.round()).hints();
    boolean followed = false;
    for (int i = visit.hint(); i < hints.size() && !followed; i++) {
      Optional<Moment> next = runs.follow(moment, hints.get(i));
      followed = next.isPresent() && add(next.get(), visit.matched(), visit.deviations(), i + 1);
    }
    Optional<Moment> next = runs.endRound(moment);
    if (next.isEmpty()) {
      return;
    }
    if (next.get().round() == rounds.size() || (!followed && runs.hasRowsOfPlan(moment))) {
      known.add(next.get());
      open.add(new Visit(next.get(), next.get().round(), 0, 0, false));
    } else {
      add(next.get(), visit.matched(), visit.deviations() + 3, 0);
    }
  }

  /** Returns whether the moment is new. */
  private boolean add(Moment moment, int matched, int deviations, int hint) {
    return known.add(moment) && open.add(new Visit(moment, matched, deviations, hint, false));
  }
}

package dev.dedalus.advice;

import dev.dedalus.advice.edit.CandidateEdit;
import dev.dedalus.advice.edit.CandidateEdits;
import dev.dedalus.advice.edit.Change;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A best-first search over sequences of edits. It plans each edited program, and continues with the
 * edits of that plan's bottlenecks. A step that gains nothing is continued too, since it may
 * uncover the next obstacle.
 */
final class EditSearch {
  /** The smallest speed-up that counts. The cost model is not precise enough for less. */
  static final double GAIN_MIN = 1.15;

  static final int PLANS_MAX = 16;

  /** The number of consecutive steps without a gain after which a sequence ends. */
  private static final int IDLE_STEPS_MAX = 3;

  /** A sequence ends at a step that leaves less than this share of the throughput. */
  private static final double SHARE_MIN = 0.85;

  /**
   * A longer sequence, or one with a known difference, ranks higher only if it is this much faster.
   */
  private static final double HANDICAP = 1.08;

  private final MachineProfile profile;
  private final CancellationToken cancellation;
  private final Consumer<String> progress;
  private final List<Open> open = new ArrayList<>();
  private final List<Planned> planned = new ArrayList<>();
  private final Set<Set<Change>> seen = new HashSet<>();

  /** An edited program with its plan, and the component that its first edit relieves. */
  record Planned(
      CandidateEdit edit, String component, Plan plan, double throughput, int idleSteps) {
    double rank() {
      return throughput
          / Math.pow(HANDICAP, edit.changes().size() + (edit.differences().isEmpty() ? 0 : 1));
    }
  }

  private record Open(Planned parent, String component, CandidateEdit edit) {
    boolean isFirstStep() {
      return parent.edit().changes().isEmpty();
    }
  }

  EditSearch(MachineProfile profile, CancellationToken cancellation, Consumer<String> progress) {
    this.profile = profile;
    this.cancellation = cancellation;
    this.progress = progress;
  }

  /**
   * Searches from an unedited program and its plan. After a cancellation, {@link #ranked} has the
   * results so far.
   */
  void run(CandidateEdit original, Plan plan) {
    expand(new Planned(original, "", plan, plan.predicted().throughputPerSecond(), 0));
    for (int plans = 0; plans < PLANS_MAX && !open.isEmpty(); plans++) {
      cancellation.throwIfCancelled();
      open.sort(
          Comparator.comparing(Open::isFirstStep)
              .thenComparingDouble(one -> one.parent().rank())
              .reversed());
      Open next = open.removeFirst();
      progress.accept("planning: " + next.edit().summary());
      plan(next)
          .filter(found -> isPromising(next, found))
          .ifPresent(found -> {
            planned.add(found);
            expand(found);
          });
    }
  }

  /** Returns the planned sequences, the best first. */
  List<Planned> ranked() {
    return planned.stream().sorted(Comparator.comparingDouble(Planned::rank).reversed()).toList();
  }

  /** More instances uncover no further edit, so they must relieve their component at once. */
  private static boolean isPromising(Open step, Planned found) {
    Plan before = step.parent().plan();
    String component = step.component();
    boolean grows =
        found.plan().program().component(component).instances()
            > before.program().component(component).instances();
    return found.throughput() >= SHARE_MIN * step.parent().throughput()
        && (!grows
            || GAIN_MIN * loadMicros(found.plan(), component) <= loadMicros(before, component));
  }

  private static double loadMicros(Plan plan, String component) {
    return plan.placement().partsOf(component).stream()
        .mapToDouble(part -> plan.predicted().loadMicrosPerRequest().getOrDefault(part.name(), 0.0))
        .max()
        .orElse(0);
  }

  private void expand(Planned parent) {
    if (parent.idleSteps() >= IDLE_STEPS_MAX
        || parent.edit().rescheduled()
        || parent.plan().placement().shards() > 1) {
      return;
    }
    for (String component : bottlenecks(parent.plan())) {
      cancellation.throwIfCancelled();
      for (CandidateEdit edit : CandidateEdits.of(parent.edit(), component)) {
        if (seen.add(Set.copyOf(edit.changes()))) {
          open.add(new Open(parent, component, edit));
        }
      }
    }
  }

  /** Returns empty if the edited program exceeds the budget, or fails in the simulation. */
  private Optional<Planned> plan(Open next) {
    Planned parent = next.parent();
    Plan like = parent.plan();
    try {
      if (!(Planner.plan(
              next.edit().program(), like.workload(), like.goals(), profile, cancellation)
          instanceof PlanResult.Planned(Plan plan))) {
        return Optional.empty();
      }
      // The simulation cannot compare programs whose timers fire at different rates.
      double throughput =
          next.edit().rescheduled()
              ? Planner.throughputIfSplit(like, profile, next.component())
              : plan.predicted().throughputPerSecond();
      int idleSteps = throughput >= GAIN_MIN * parent.throughput() ? 0 : parent.idleSteps() + 1;
      return Optional.of(
          new Planned(
              next.edit(),
              next.isFirstStep() ? next.component() : parent.component(),
              plan,
              throughput,
              idleSteps));
    } catch (StepException | FunctionException failed) {
      return Optional.empty();
    }
  }

  /**
   * Returns the components with an unpartitioned part that must become faster for any gain to
   * count.
   */
  private static List<String> bottlenecks(Plan plan) {
    Map<String, Double> loads = plan.predicted().loadMicrosPerRequest();
    double most = plan.predicted().busiestMicros();
    return plan.placement().parts().stream()
        .filter(part ->
            part.partitions() == 1 && GAIN_MIN * loads.getOrDefault(part.name(), 0.0) >= most)
        .map(Part::component)
        .distinct()
        .toList();
  }
}

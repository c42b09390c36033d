package dev.dedalus.advice;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.search.CancellationToken;
import dev.dedalus.plan.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds small changes of a program that would bring more, by trying them. */
public final class Adviser {
  /** How much more a change has to bring: the model is not exact enough for less. */
  private static final double WORTH = 1.15;

  /** The share of the busiest node's load from which on a node counts as one of the busiest. */
  private static final double AS_BUSY = 0.9;

  private static final int ADVICE_MAX = 3;
  private static final int PLANNED_MAX = 6;

  /** Nodes beyond those of the program as written, where no goals say how many there may be. */
  private static final int MORE_PODS = 8;

  private Adviser() {}

  /**
   * The changes that bring the most, at most three, the best first. Each was planned for as many
   * pods as the plan has; for some more than the program as written where there are no goals. There
   * is no advice if that plan is sharded, since every component then scales. A {@code sharded by}
   * declaration comes last, because only tests support it.
   *
   * @param profile the prices that the plan was made for
   * @throws dev.dedalus.plan.search.PlanningStoppedException if the search is cancelled
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static List<Advice> of(Plan plan, MachineProfile profile, CancellationToken cancellation) {
    if (plan.placement().shards() > 1) {
      return List.of();
    }
    int pods = plan.goals().maxPods().orElse(plan.predicted().pods() + MORE_PODS);
    boolean comparable =
        plan.goals().maxPods().isPresent() && plan.goals().throughputPerSecond().isEmpty();
    Plan now = comparable ? plan : planned(plan, plan.program(), pods, profile, cancellation);
    if (now.placement().shards() > 1) {
      return List.of();
    }
    List<Advice> found = new ArrayList<>();
    int planned = 0;
    double enough = WORTH;
    for (String component : holding(now)) {
      List<CandidateEdit> drafts = CandidateEdits.of(plan.program(), component);
      double ifSplit =
          drafts.stream().anyMatch(CandidateEdit::rescheduled)
              ? Planner.throughputIfSplit(now, profile, component)
              : 0;
      for (CandidateEdit edit : drafts) {
        Optional<Plan> then =
            planned++ < PLANNED_MAX
                ? tried(now, edit, pods, profile, cancellation)
                : Optional.empty();
        Optional<Advice> advice =
            then.map(changed -> advice(now, changed, component, edit, ifSplit));
        if (advice.isPresent() && advice.get().gain() >= enough) {
          found.addFirst(advice.get());
          enough = WORTH * advice.get().gain();
        }
      }
    }
    return Stream.concat(
            found.stream().limit(ADVICE_MAX), sharding(now, pods, profile, cancellation).stream())
        .toList();
  }

  /** Returns the first {@code sharded by} declaration that is worthwhile and passes its test. */
  private static Optional<Advice> sharding(
      Plan now, int pods, MachineProfile profile, CancellationToken cancellation) {
    SequencedSet<String> busiest = holding(now);
    if (busiest.isEmpty()) {
      return Optional.empty();
    }
    for (CandidateEdit edit : ShardKeys.candidates(now.program())) {
      Optional<Advice> advice =
          tried(now, edit, pods, profile, cancellation)
              .filter(then -> then.placement().shards() > 1)
              .map(then -> advice(now, then, busiest.getFirst(), edit, 0))
              .filter(tested -> tested.gain() >= WORTH && ShardKeys.passesTest(edit));
      if (advice.isPresent()) {
        return advice;
      }
    }
    return Optional.empty();
  }

  /** The plan with a change; empty if the program does not come to an end any more. */
  private static Optional<Plan> tried(
      Plan now,
      CandidateEdit edit,
      int pods,
      MachineProfile profile,
      CancellationToken cancellation) {
    try {
      return Optional.of(planned(now, edit.program(), pods, profile, cancellation));
    } catch (StepException | FunctionException neverQuiet) {
      return Optional.empty();
    }
  }

  /** Components that could share their work after a small change, found without planning. */
  public static List<String> improvable(CheckedProgram program) {
    return program.components().stream()
        .map(Component::name)
        .filter(component -> !CandidateEdits.of(program, component).isEmpty())
        .toList();
  }

  private static Plan planned(
      Plan like,
      CheckedProgram program,
      int pods,
      MachineProfile profile,
      CancellationToken cancellation) {
    Goals given = like.goals();
    Goals goals =
        (given.maxPods().isPresent() ? given : given.withRoutersAsNeeded())
            .within(OptionalDouble.empty(), pods);
    return switch (Planner.plan(program, like.workload(), goals, profile, cancellation)) {
      case PlanResult.Planned(Plan plan) -> plan;
      case PlanResult.Unreachable unreachable -> unreachable.best();
      case PlanResult.StepRefused refused ->
          throw new IllegalStateException("no steps were given: " + refused.refusal().message());
    };
  }

  /** Components whose busiest node keeps the plan from bringing more, as nothing splits it. */
  private static SequencedSet<String> holding(Plan plan) {
    SortedMap<String, Double> loads = plan.predicted().loadMicrosPerRequest();
    double most = loads.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
    SequencedSet<String> components = new LinkedHashSet<>();
    for (Part part : plan.placement().parts()) {
      if (part.partitions() == 1 && loads.getOrDefault(part.name(), 0.0) >= AS_BUSY * most) {
        components.add(part.component());
      }
    }
    return components;
  }

  /**
   * What a change brings. How often timers fire is not known, so that programs in which they wait
   * for other things cannot be compared; there it is what splitting the component brings.
   */
  private static Advice advice(
      Plan now, Plan then, String component, CandidateEdit edit, double ifSplit) {
    double throughput = edit.rescheduled() ? ifSplit : then.predicted().throughputPerSecond();
    return new Advice(
        component,
        String.join("; ", edit.changes()),
        String.join(" ", edit.meanings()),
        ChangedLines.of(CandidateEdit.of(now.program()), edit),
        then.predicted().pods(),
        throughput,
        throughput / now.predicted().throughputPerSecond());
  }
}

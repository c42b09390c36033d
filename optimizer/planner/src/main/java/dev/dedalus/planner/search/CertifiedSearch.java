package dev.dedalus.planner.search;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.rewrite.Step;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Repeats a search without the step that the certificate checker has rejected, until the plan is
 * certified. The last resort is a search without any optional step.
 */
final class CertifiedSearch {
  /** The limit on searches before the last resort. */
  static final int SEARCHES_MAX = 4;

  private final DroppedCandidates dropped;
  private final Supplier<PlanResult> search;
  private final Function<Plan, Certificate> checker;

  /** Prepares a search that takes its steps through {@link DroppedCandidates#then}. */
  CertifiedSearch(
      DroppedCandidates dropped, Supplier<PlanResult> search, Function<Plan, Certificate> checker) {
    this.dropped = dropped;
    this.search = search;
    this.checker = checker;
  }

  /** Returns the result. The internal errors come first among the refusals of its plan. */
  PlanResult run() {
    PlanResult result =
        dropped.attempt(this::certified).flatMap(found -> found).orElseGet(this::lastResort);
    return switch (result) {
      case PlanResult.Planned(Plan plan) -> new PlanResult.Planned(withErrors(plan));
      case PlanResult.Unreachable goal ->
          new PlanResult.Unreachable(
              goal.goal(),
              goal.message(),
              goal.help(),
              goal.helpWithoutEdits(),
              withErrors(goal.best()));
      case PlanResult.StepRefused _ -> result;
    };
  }

  private Optional<PlanResult> certified() {
    for (int i = 0; i < SEARCHES_MAX; i++) {
      PlanResult result = search.get();
      Optional<Plan> rewritten = planOf(result).filter(plan -> !plan.steps().isEmpty());
      if (rewritten.isEmpty()
          || !(checker.apply(rewritten.get()) instanceof Certificate.Fails failure)) {
        return Optional.of(result);
      }
      if (!dropped.reject(culprit(rewritten.get(), failure), failure)) {
        break;
      }
    }
    return Optional.empty();
  }

  private PlanResult lastResort() {
    dropped.rejectAll();
    return search.get();
  }

  /** The steps of a sharded plan are one candidate, which its first step represents. */
  private static Step culprit(Plan plan, Certificate.Fails failure) {
    int number = failure.step() == 0 ? plan.steps().size() : failure.step();
    return plan.steps().get(plan.placement().shards() > 1 ? 0 : number - 1).step();
  }

  private static Optional<Plan> planOf(PlanResult result) {
    return switch (result) {
      case PlanResult.Planned(Plan plan) -> Optional.of(plan);
      case PlanResult.Unreachable goal -> Optional.of(goal.best());
      case PlanResult.StepRefused _ -> Optional.empty();
    };
  }

  private Plan withErrors(Plan plan) {
    return plan.withRefusals(
        Stream.concat(dropped.errors().stream(), plan.refusals().stream())
            .limit(Refusals.MOST)
            .toList());
  }
}

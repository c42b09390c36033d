package dev.dedalus.planner.search;

import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Replay;
import dev.dedalus.plan.Workload;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.ShardingRewrite;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Optional;

/**
 * Creates plans. The same arguments always give the same plan. A workload may name each request of
 * the program once, as {@link Workload#equalShares} does. No plan has fewer shards than {@link
 * Goals#shards} requires, so the unoptimized program may have a sharding step.
 */
public final class Planner {
  /** The condition of a refusal whose plan would have fewer shards than the stored data. */
  public static final String STORED_SHARDS = "stored-shards";

  /** With few requests in flight, a plan with a smaller predicted gain can be a real loss. */
  static final double CERTAIN_GAIN = 1.25;

  private static final double MICROS_PER_SECOND = 1e6;

  private Planner() {}

  /**
   * Searches for a plan that meets all goals. With a throughput goal, it has the fewest pods. With
   * only a budget, it has the highest throughput. With neither, it is the unoptimized program.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static PlanResult plan(CheckedProgram program, Workload workload, Goals goals) {
    return plan(program, workload, goals, CancellationToken.NONE);
  }

  /**
   * Searches for a plan, unless the search is cancelled.
   *
   * @throws PlanningStoppedException if the search is cancelled
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static PlanResult plan(
      CheckedProgram program, Workload workload, Goals goals, CancellationToken cancellation) {
    return plan(program, workload, goals, MachineProfile.SHIPPED, cancellation);
  }

  /** Searches for a plan with the costs of another machine. */
  public static PlanResult plan(
      CheckedProgram program,
      Workload workload,
      Goals goals,
      MachineProfile profile,
      CancellationToken cancellation) {
    PlanningProblem task = new PlanningProblem(program, workload, goals, profile, cancellation);
    if (Replay.of(program, task.goals().requiredSteps()) instanceof Replay.Stopped stopped) {
      return tooFewShards(goals, stopped.refusal().message());
    }
    return GoalBounds.isAny(goals) ? certified(task) : new PlanResult.Planned(task.base());
  }

  private static PlanResult certified(PlanningProblem task) {
    PlanResult result =
        new CertifiedSearch(
                task.dropped(),
                () -> atConcurrency(task, search(task)),
                plan -> CertificateChecker.check(PlanJson.write(plan)))
            .run();
    // Only tests enable assertions. They must not overlook an error that users see as a warning.
    assert task.dropped().errors().isEmpty() : task.dropped().errors();
    return result;
  }

  /**
   * Replaces a budget's plan by the unoptimized program if it gains too little at the stated load.
   */
  private static PlanResult atConcurrency(PlanningProblem task, PlanResult result) {
    if (task.workload().concurrency().isEmpty()
        || GoalBounds.of(task.goals()).hasThroughput()
        || task.goals().entry() == Goals.Entry.RELAY
        || !(result instanceof PlanResult.Planned(Plan plan))
        || plan.steps().isEmpty()) {
      return result;
    }
    Replay required = task.replay(task.goals().requiredSteps());
    Prediction base = task.predict(required.placement(), plan.routers());
    double gain =
        Math.min(
            plan.predicted().throughputPerSecond() / base.throughputPerSecond(),
            base.busiestMicros() / plan.predicted().busiestMicros());
    return gain >= CERTAIN_GAIN
        ? result
        : new PlanResult.Planned(task.plan(required, List.of(), plan.routers(), base));
  }

  static PlanResult search(PlanningProblem task) {
    if (task.goals().shards().min() > 1) {
      return new ShardSearch(task).required();
    }
    PlanResult unsharded = new PlanSearch(task, SearchLimits.STANDARD).run();
    return ShardSearch.isAllowed(task)
        ? task.dropped()
            .attempt(Step.sharding(2), () -> new ShardSearch(task).orUnsharded(unsharded))
            .orElse(unsharded)
        : unsharded;
  }

  /**
   * Gives a plan a second router if its pod budget has room for one, so that a protocol whose
   * components all survive a failure also survives the loss of a router. Returns the same plan if
   * it would no longer meet its goals.
   */
  public static Plan withSpareRouter(Plan plan, MachineProfile profile) {
    Goals goals = plan.goals();
    if (plan.routers() > 1
        || !plan.predicted().isEstimated()
        || goals.routersMax() == 1
        || plan.predicted().pods() >= goals.maxPods().orElse(0)
        || plan.program().components().stream().anyMatch(component -> component.survives() == 0)) {
      return plan;
    }
    PlanningProblem task =
        new PlanningProblem(
            plan.program(), plan.workload(), goals, profile, CancellationToken.NONE);
    Prediction predicted = task.predict(plan.placement(), 2);
    return GoalBounds.UTILISATION * predicted.throughputPerSecond()
            < goals.throughputPerSecond().orElse(0)
        ? plan
        : task.plan(new Replay(plan.steps(), plan.placement()), plan.refusals(), 2, predicted);
  }

  /** Returns a plan with the same hash, whose prediction is for other inputs. */
  public static Plan reestimate(Plan plan, Workload workload, Goals goals, MachineProfile profile) {
    PlanningProblem task =
        new PlanningProblem(plan.program(), workload, goals, profile, CancellationToken.NONE);
    return task.plan(
        new Replay(plan.steps(), plan.placement()),
        plan.refusals(),
        plan.routers(),
        task.predict(plan.placement(), plan.routers()));
  }

  private static PlanResult tooFewShards(Goals goals, String why) {
    String message =
        "the stored data has %d shards, and shards cannot merge, but %s"
            .formatted(goals.shards().min(), why);
    return new PlanResult.StepRefused(
        1, new Refusal(ShardingRewrite.NAME, "", List.of(), STORED_SHARDS, "", 0, message, false));
  }

  /**
   * Returns the unoptimized program with the fewest routers.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static Plan base(CheckedProgram program, Workload workload, Goals goals) {
    return new PlanningProblem(program, workload, goals, CancellationToken.NONE).base();
  }

  /**
   * Returns the unoptimized program of a plan with the same number of routers, for a comparison.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static Plan base(Plan plan) {
    return base(plan, MachineProfile.SHIPPED);
  }

  /** Like {@link #base(Plan)}, with the costs of another machine. */
  public static Plan base(Plan plan, MachineProfile profile) {
    Goals goals = plan.goals().withRouters(plan.routers());
    return new PlanningProblem(
            plan.program(), plan.workload(), goals, profile, CancellationToken.NONE)
        .base();
  }

  /**
   * Applies exactly these steps, with the fewest routers. Of the goals, only the lower bound on
   * shards applies.
   *
   * @return {@code Planned} or {@code StepRefused}
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static PlanResult follow(
      CheckedProgram program, Workload workload, Goals goals, List<Step> steps) {
    return follow(program, workload, goals, MachineProfile.SHIPPED, steps);
  }

  /** Applies exactly these steps, with the costs of another machine. */
  public static PlanResult follow(
      CheckedProgram program,
      Workload workload,
      Goals goals,
      MachineProfile profile,
      List<Step> steps) {
    PlanningProblem task =
        new PlanningProblem(program, workload, goals, profile, CancellationToken.NONE);
    return switch (Replay.of(program, steps)) {
      case Replay.Stopped(int number, var refusal) -> new PlanResult.StepRefused(number, refusal);
      case Replay.Followed(Replay replay) when replay.placement().shards() < goals.shards().min() ->
          tooFewShards(goals, "the steps give " + replay.placement().shards());
      case Replay.Followed(Replay replay) -> new PlanResult.Planned(task.plan(replay));
    };
  }

  /**
   * The throughput that a plan's goals would allow if all parts of a component could be
   * partitioned.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static double throughputIfSplit(Plan plan, MachineProfile profile, String component) {
    PlanningProblem task =
        new PlanningProblem(
            plan.program(), plan.workload(), plan.goals(), profile, CancellationToken.NONE);
    SearchSpace space = new SearchSpace(task, SearchLimits.STANDARD);
    SearchState structure = space.unpartitioned(plan).orElseThrow();
    return new GreedySearch(task, space)
        .size(
            structure,
            part ->
                structure.isSplittable(part)
                    || structure.placement().part(part).component().equals(component))
        .map(sizing -> MICROS_PER_SECOND / sizing.micros())
        .orElse(0.0);
  }

  /**
   * Returns the unoptimized plan with which an optimized one is compared. That takes as long as a
   * small search.
   *
   * @return empty if the plan has no steps, or the simulation of the program fails
   */
  public static Optional<Plan> baseline(Plan plan) {
    try {
      return plan.steps().isEmpty() ? Optional.empty() : Optional.of(base(plan));
    } catch (StepException | FunctionException failed) {
      return Optional.empty();
    }
  }
}

package dev.dedalus.planner.search;

import static dev.dedalus.planner.search.ShardChoice.GAIN_MIN;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.ShardPartitioning;
import dev.dedalus.rewrite.ShardingRewrite;
import dev.dedalus.rewrite.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the best sharded plan, and compares it with the best plan that other rewrites give. */
final class ShardSearch {
  private final PlanningProblem task;
  private final GoalBounds bounds;
  private final ShardLoads loads;
  private final Optional<Sizing> sizing;

  /** Simulates the program, which must be shardable. */
  ShardSearch(PlanningProblem task) {
    this.task = task;
    this.bounds = GoalBounds.of(task.goals());
    this.loads = ShardLoads.measure(task);
    this.sizing = new ShardChoice(loads, task, task.goals()).best();
  }

  /** Whether the program and the goals allow the search to introduce shards. */
  static boolean isAllowed(PlanningProblem task) {
    Goals goals = task.goals();
    return goals.entry() == Goals.Entry.ROUTERS
        && !goals.disabled().contains(ShardingRewrite.NAME)
        && !goals.disabled().contains(ShardPartitioning.NAME)
        && task.dropped().then(Replay.start(task.program()), Step.sharding(2))
            instanceof Replay.Followed;
  }

  /** Plans for stored data that already has several shards. */
  PlanResult required() {
    if (task.goals().entry() == Goals.Entry.RELAY) {
      return new PlanResult.Unreachable(
          "entry",
          "cannot add a relay: the stored data has %d shards, and a sharded plan allows no other rewrite"
              .formatted(task.goals().shards().min()),
          "use entry: Routers",
          task.base());
    }
    if (sizing.isEmpty()) {
      return UnmetGoalDiagnosis.pods(task.base());
    }
    Plan plan = plan(sizing.get());
    return sizing.get().meets() ? new PlanResult.Planned(plan) : unreachable(plan);
  }

  /** Returns the result without shards, unless shards gain enough. */
  PlanResult orUnsharded(PlanResult unsharded) {
    // Shards on the pods of the unoptimized program only spread leaders, and cannot be undone.
    Optional<Sizing> partitioned = sizing.filter(Sizing::isPartitioned);
    Optional<Plan> meeting = partitioned.filter(Sizing::meets).map(this::plan);
    return switch (unsharded) {
      case PlanResult.Planned(Plan other) ->
          new PlanResult.Planned(
              meeting
                  .filter(plan ->
                      bounds.hasThroughput() ? isSmaller(plan, other) : isFaster(plan, other))
                  .orElse(other));
      case PlanResult.Unreachable _ when meeting.isPresent() ->
          new PlanResult.Planned(meeting.get());
      case PlanResult.Unreachable failed when bounds.hasThroughput() && fits(failed.best()) -> {
        Plan other = failed.best();
        Optional<Plan> faster = partitioned.map(this::plan).filter(plan -> isFaster(plan, other));
        boolean scalesWithoutShards = faster.isEmpty() && !other.steps().isEmpty();
        yield scalesWithoutShards ? failed : unreachable(faster.orElse(other));
      }
      case PlanResult.Unreachable _, PlanResult.StepRefused _ -> unsharded;
    };
  }

  private boolean fits(Plan plan) {
    return plan.predicted().pods() <= bounds.pods();
  }

  private static boolean isSmaller(Plan sharded, Plan other) {
    return GAIN_MIN * sharded.predicted().pods() <= other.predicted().pods();
  }

  private static boolean isFaster(Plan sharded, Plan other) {
    return sharded.predicted().throughputPerSecond()
        >= GAIN_MIN * other.predicted().throughputPerSecond();
  }

  private PlanResult unreachable(Plan best) {
    return new ShardGoalDiagnosis(loads, task).throughput(best);
  }

  private Plan plan(Sizing chosen) {
    List<Step> steps = new ArrayList<>(List.of(Step.sharding(chosen.shards())));
    List<Part> parts = loads.unsharded().parts();
    for (int i = 0; i < parts.size(); i++) {
      int partitions = chosen.partitions(i);
      if (partitions > 1) {
        steps.add(Step.shardPartitioning(parts.get(i).name(), partitions));
      }
    }
    Replay replay = task.replay(steps);
    int routers = chosen.routers();
    return task.plan(
        replay,
        List.of(),
        routers,
        PlanCosts.ofShards(replay.placement(), routers, loads, task).prediction());
  }
}

package dev.dedalus.planner.search;

import static dev.dedalus.planner.search.UnmetGoalDiagnosis.number;
import static dev.dedalus.planner.search.UnmetGoalDiagnosis.reachable;

import dev.dedalus.placement.Shard;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.rewrite.ShardPartitioning;
import dev.dedalus.rewrite.ShardingRewrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Explains why no sharded plan reaches a throughput goal, by lifting one limit after another. */
final class ShardGoalDiagnosis {
  private final ShardLoads loads;
  private final PlanningProblem task;
  private final Goals goals;
  private final GoalBounds bounds;

  ShardGoalDiagnosis(ShardLoads loads, PlanningProblem task) {
    this.loads = loads;
    this.task = task;
    this.goals = task.goals();
    this.bounds = GoalBounds.of(goals);
  }

  /** Names every limit that a plan for the throughput goal would exceed. */
  PlanResult.Unreachable throughput(Plan best) {
    Goals unbudgeted = goals.withoutBudget();
    Goals anyRouters = unbudgeted.withRoutersAsNeeded();
    ShardBounds uncapped = ShardBounds.atLeast(goals.shards().min());
    return reaching(unbudgeted)
        .or(() -> reaching(anyRouters))
        .or(() -> reaching(unbudgeted.withShards(uncapped)))
        .or(() -> reaching(anyRouters.withShards(uncapped)))
        .map(needed -> exceeded(needed, best))
        .orElseGet(() -> beyondAnyPlan(anyRouters.withShards(uncapped), best));
  }

  private Optional<Sizing> reaching(Goals relaxed) {
    return new ShardChoice(loads, task, relaxed).reaching();
  }

  private PlanResult.Unreachable exceeded(Sizing needed, Plan best) {
    List<String> needs = new ArrayList<>();
    List<String> changes = new ArrayList<>();
    if (needed.pods() > bounds.pods()) {
      needs.add(needed.pods() + " pods, more than " + bounds.pods());
      changes.add("set maxPods to " + needed.pods());
    }
    if (needed.routers() > goals.routersMax()) {
      needs.add(needed.routers() + " routers, more than " + goals.routersMax());
      changes.add("allow " + needed.routers() + " routers");
    }
    if (needed.shards() > goals.shards().max()) {
      needs.add(needed.shards() + " shards, more than the cap of " + goals.shards().max());
      changes.add("allow " + needed.shards() + " shards");
    }
    boolean lacksCores = needed.totalMicros() > bounds.cpuMicros();
    if (lacksCores) {
      double cores = needed.totalMicros() / bounds.cpuMicros() * bounds.cores();
      needs.add(number(cores) + " cores, more than " + number(bounds.cores()));
      changes.add("set maxCpu to " + number(Math.ceil(cores)));
    }
    return UnmetGoalDiagnosis.unreachable(
        goals,
        lacksCores ? "maxCpu" : "throughputPerSecond",
        "a sharded plan would need " + String.join(", and ", needs),
        String.join(" and ", changes) + ", or set the throughput to " + reachable(best),
        best);
  }

  private PlanResult.Unreachable beyondAnyPlan(Goals unlimited, Plan best) {
    Sizing fastest = new ShardChoice(loads, task, unlimited).best().orElseThrow();
    if (goals.disabled().contains(ShardingRewrite.NAME)
        || goals.disabled().contains(ShardPartitioning.NAME)) {
      return UnmetGoalDiagnosis.unreachable(
          goals,
          "throughputPerSecond",
          "the rewrites that add or distribute shards are disabled",
          "allow sharding and shard-partitioning, or set the throughput to " + reachable(best),
          best);
    }
    if (fastest.isLatencyBound()) {
      return UnmetGoalDiagnosis.latency(task, fastest, best);
    }
    int group = fastest.busiestGroup();
    String node =
        group == 0 ? "a router" : "a node of " + loads.unsharded().parts().get(group - 1).name();
    return UnmetGoalDiagnosis.unreachable(
        goals,
        "throughputPerSecond",
        "a plan has at most %d shards, and even in the fastest plan (%d pods) %s takes %s µs for each request"
            .formatted(
                Shard.COUNT_MAX,
                fastest.pods(),
                node,
                String.format(Locale.ROOT, "%.2f", fastest.busiestMicros())),
        "set the throughput to " + reachable(best) + ", or divide the keys among several protocols",
        best);
  }
}

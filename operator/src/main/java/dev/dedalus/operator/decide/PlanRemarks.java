package dev.dedalus.operator.decide;

import dev.dedalus.crds.Goals;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.PlanOutcome;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.placement.Shard;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.planner.search.GoalBounds;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains what limits a plan, for the status. A remark that needs a search with other goals is
 * omitted until that search has finished in the background.
 */
record PlanRemarks(
    AsyncPlanner planner,
    PlanSearch search,
    String nodeImage,
    ResourceID protocol,
    Validated.Valid valid) {

  /** The remarks about an accepted plan; may be empty. */
  String ofAccepted(PlanContent plan) {
    return Stream.of(
            IgnoredLabels.of(valid.spec(), protocol.getName()),
            MissingEstimate.remark(plan).or(() -> missedGoal(plan)).or(() -> unusedPods(plan)),
            shardCap(plan))
        .flatMap(Optional::stream)
        .collect(Collectors.joining("; "));
  }

  /** Only the successor of a plan that missed the goal too can be that slow. */
  private Optional<String> missedGoal(PlanContent plan) {
    // The recorded prediction is rounded.
    double promised = GoalBounds.UTILISATION * (plan.predicted().throughputPerSecond() + 1);
    return Optional.ofNullable(valid.spec().goals().throughput())
        .filter(goal -> promised < goal)
        .map(_ ->
            ("it is predicted to serve only %d requests/s of"
                    + " spec.goals.throughput; kubectl dedalus explain %s -n %s names the limit")
                .formatted(
                    (long) promised, protocol.getName(), protocol.getNamespace().orElseThrow()));
  }

  private Optional<String> unusedPods(PlanContent plan) {
    Goals goals = valid.spec().goals();
    int pods = plan.predicted().pods();
    Integer allowed = goals.maxPods();
    if (allowed == null || pods >= allowed) {
      return Optional.empty();
    }
    String why =
        goals.throughput() == null
            ? "no larger plan within the limits is faster, and kubectl dedalus explain %s -n %s names the limit"
                .formatted(protocol.getName(), protocol.getNamespace().orElseThrow())
            : "that is enough for spec.goals.throughput";
    return Optional.of(
        "it uses %s of the %s pods that spec.goals.maxPods allows: %s"
            .formatted(pods, allowed, why));
  }

  private Optional<String> shardCap(PlanContent plan) {
    var goals = valid.goals();
    int shards = RecordedState.shards(plan);
    Goals.Autoscale range = valid.spec().goals().autoscale();
    if (range == null
        || !valid.program().sharded()
        || valid.program().hasUnacceptedKeys()
        || goals.throughputPerSecond().isEmpty()
        || 2 * shards <= range.shardsLimit()
        || shards == Shard.COUNT_MAX) {
      return Optional.empty();
    }
    return ask("uncapped", valid.withGoals(goals.withShards(ShardBounds.atLeast(shards))))
        .filter(uncapped -> RecordedState.shards(uncapped) > shards)
        .filter(uncapped ->
            uncapped.predicted().throughputPerSecond() > plan.predicted().throughputPerSecond())
        .map(uncapped ->
            ("spec.goals.autoscale.maxShards limits the throughput: the load calls for %s shards,"
                    + " but the autoscaler stops at %s. Raise the limit if you accept that the"
                    + " number of shards never falls again")
                .formatted(RecordedState.shards(uncapped), shards));
  }

  /**
   * A hint to append to a refusal if a higher {@code maxPods} would avoid the loss: when the
   * running nodes and the wanted routers do not fit together, the planner has to choose other
   * nodes. Empty if more pods would not help.
   */
  String maxPodsHint(PlanContent running) {
    var goals = valid.goals();
    int nodes =
        running.components().stream().mapToInt(part -> part.instances() * part.partitions()).sum();
    int pods = nodes + Math.max(goals.routersMin(), running.routers());
    if (goals.maxPods().isEmpty() || goals.maxPods().getAsInt() >= pods) {
      return "";
    }
    return ask("pods/" + pods, valid.withGoals(goals.within(goals.throughputPerSecond(), pods)))
        .filter(larger -> PlanChange.of(running, larger) != PlanChange.SWITCH)
        .map(_ -> "; spec.goals.maxPods: " + pods + " would keep the current nodes and their state")
        .orElse("");
  }

  private Optional<PlanContent> ask(String question, Validated.Valid other) {
    return planner
        .ask(
            protocol,
            valid.inputsHash() + "/" + question,
            cancellation -> search.plan(other, nodeImage, OptionalInt.empty(), cancellation))
        .flatMap(outcome ->
            outcome instanceof PlanOutcome.Made made
                ? Optional.of(made.content())
                : Optional.empty());
  }
}

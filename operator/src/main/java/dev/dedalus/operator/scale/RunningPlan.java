package dev.dedalus.operator.scale;

import dev.dedalus.crds.Goals.Autoscale;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.operator.validate.ScalingTarget;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.placement.Shard;
import dev.dedalus.rewrite.ShardingRewrite;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** The active plan of a protocol, with the room that its spec leaves for scaling. */
record RunningPlan(PlanResource resource, Validated.Valid valid) {
  private static final double MICROS_PER_SECOND = 1e6;

  /** A split must reduce the hottest partition's share of the requests by at least this factor. */
  private static final double SPLIT_SHARE_MAX = 0.85;

  String name() {
    return resource.getMetadata().getName();
  }

  PlanContent content() {
    return resource.getSpec().current();
  }

  /** The target for which the plan was last chosen. */
  ScalingTarget target() {
    return ScalingTarget.ofInputs(PlanObject.inputs(resource));
  }

  /** False while an edit of the spec is being planned, awaits approval or migrates. */
  boolean isOfSpec() {
    return valid.isSameSpec(PlanObject.inputs(resource));
  }

  /** Whether the target's cost factors were measured for the spec's program and workload. */
  boolean hasCurrentFactors() {
    return valid.fitsFactorsOf(PlanObject.inputs(resource));
  }

  /** The bounds of the spec, which must be autoscaled. */
  Autoscale range() {
    return Objects.requireNonNull(valid.spec().goals().autoscale());
  }

  int routers() {
    return content().routers();
  }

  /** The routers with which the plan started. Only they are the homes of idempotency keys. */
  int homes() {
    return resource.getSpec().plan().routers();
  }

  /** Whether a home is saturated by requests that added routers forward to it. */
  boolean hasSaturatedHome(ProtocolLoad load) {
    return routers() > homes()
        && load.routers().anyMatch(router -> router.isSaturated() && router.receivesForwarded())
        && load.routers().anyMatch(PodLoad::forwards);
  }

  int nodes() {
    return content().components().stream()
        .mapToInt(part -> part.instances() * part.partitions())
        .sum();
  }

  int pods() {
    return nodes() + routers();
  }

  int shards() {
    return RecordedState.shards(content());
  }

  /** Whether the planner may divide the keys among more partitions. */
  boolean isShardable() {
    return shards() > 1
        || (valid.program().sharded()
            && !valid.program().hasUnacceptedKeys()
            && !valid.goals().disabled().contains(ShardingRewrite.NAME));
  }

  /** The predicted throughput at which the busiest node is fully busy; 0 without an estimate. */
  double capacity() {
    double micros =
        content().components().stream()
            .mapToDouble(PlannedPart::loadMicrosPerRequest)
            .max()
            .orElse(0);
    return micros > 0 ? MICROS_PER_SECOND / micros : 0;
  }

  /** Returns the load in the planner's unit: the capacity times the highest node utilization. */
  double demand(ProtocolLoad load) {
    return capacity() * load.nodes().mapToDouble(PodLoad::utilization).max().orElse(0);
  }

  /** The shards with which every part can double its partitions. */
  int shardsAfterSplit() {
    if (shards() > 1) {
      int partitions =
          content().components().stream().mapToInt(PlannedPart::partitions).max().orElse(1);
      return Math.min(Shard.COUNT_MAX, 2 * partitions > shards() ? 2 * shards() : shards());
    }
    // Shards replace all other rewrites, so they must be able to use twice the pods of those.
    int logicalNodes =
        content().components().stream()
            .collect(Collectors.toMap(PlannedPart::component, PlannedPart::instances, Math::max))
            .values()
            .stream()
            .reduce(0, Integer::sum);
    return Math.min(Shard.COUNT_MAX, Integer.highestOneBit(2 * nodes() / logicalNodes));
  }

  /**
   * Returns the share of the requests that one partition would keep after a split, if that share
   * makes the split useless.
   */
  OptionalDouble hotKeyShare(PodLoad node, ProtocolLoad load) {
    int partitions = shards() > 1 ? partitions(node) : 1;
    if (load.keys().isEmpty() || !isShardable() || partitions == Shard.COUNT_MAX) {
      return OptionalDouble.empty();
    }
    KeyRanges keys = load.keys().get();
    int shards = shardsAfterSplit();
    double after = keys.hottestShare(shards, Math.min(shards, 2 * partitions));
    return after > SPLIT_SHARE_MAX * keys.hottestShare(shards(), partitions)
        ? OptionalDouble.of(after)
        : OptionalDouble.empty();
  }

  private int partitions(PodLoad node) {
    return part(node).map(PlannedPart::partitions).orElse(1);
  }

  Optional<PlannedPart> part(PodLoad node) {
    return content().components().stream()
        .filter(part -> ObjectLabels.value(part.name()).equals(node.part()))
        .findFirst();
  }
}

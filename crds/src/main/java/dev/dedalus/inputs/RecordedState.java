package dev.dedalus.inputs;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlannedSharding;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.plan.ShardScheme;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The durable schema of a plan, as a DedalusPlan records it. */
public final class RecordedState {
  private RecordedState() {}

  /**
   * Returns the effect on the durable state of a migration between two plans. It is empty if the
   * programs differ, and an earlier version recorded one of the plans without its schema.
   */
  public static Optional<SchemaChange> change(PlanContent running, PlanContent wanted) {
    if (running.program() != null
        && Objects.equals(running.program(), wanted.program())
        && running.sharding() == null) {
      return Optional.of(new SchemaChange(List.of(), new TreeMap<>(), Optional.empty()));
    }
    return schema(running)
        .flatMap(before -> schema(wanted).map(after -> SchemaChange.between(before, after)));
  }

  /** Returns the recorded schema, or empty if an earlier version recorded the plan without one. */
  public static Optional<DurableSchema> schema(PlanContent plan) {
    if (plan.kept() == null) {
      return Optional.empty();
    }
    SortedMap<String, Integer> instances = new TreeMap<>();
    plan.components().forEach(part -> instances.put(part.component(), part.instances()));
    SortedMap<String, String> relations = new TreeMap<>();
    plan.kept().forEach(kept -> relations.put(kept.name(), kept.declaration()));
    return Optional.of(new DurableSchema(instances, relations, scheme(plan)));
  }

  /** Returns the plan's number of shards, which is a lower bound for later plans of its data. */
  public static int shards(PlanContent plan) {
    return scheme(plan).count();
  }

  private static ShardScheme scheme(PlanContent plan) {
    PlannedSharding recorded = plan.sharding();
    return recorded == null
        ? ShardScheme.UNSHARDED
        : new ShardScheme(recorded.shards(), recorded.hash(), new TreeMap<>(recorded.keys()));
  }

  /** Returns the record of a placement's shards, or null if it has one shard. */
  public static @Nullable PlannedSharding sharding(Placement placement) {
    ShardScheme scheme = ShardScheme.of(placement);
    return scheme.isSharded()
        ? new PlannedSharding(scheme.count(), scheme.hash(), scheme.keys())
        : null;
  }
}

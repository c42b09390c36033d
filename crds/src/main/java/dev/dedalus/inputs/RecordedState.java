package dev.dedalus.inputs;

import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlannedReplication;
import dev.dedalus.crds.resource.PlannedSharding;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.stored.ReleasedRoles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The durable schema of a plan, as a DedalusPlan records it. */
public final class RecordedState {
  private RecordedState() {}

  /**
   * Returns the effect on the durable state of a migration between two plans. It is empty if the
   * programs differ, and an earlier version recorded one of the plans without its schema.
   */
  public static Optional<SchemaChange> change(PlanContent running, PlanContent wanted) {
    if (haveSameProgram(running, wanted) && running.sharding() == null) {
      return Optional.of(SchemaChange.NONE);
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
    return Optional.of(new DurableSchema(instances, relations, scheme(plan), consensus(plan)));
  }

  private static SortedSet<String> consensus(PlanContent plan) {
    if (plan.replication() != null) {
      return new TreeSet<>(plan.replication().consensus());
    }
    Map<String, List<String>> tables = new TreeMap<>();
    plan.components()
        .forEach(part ->
            tables.computeIfAbsent(part.component(), _ -> new ArrayList<>()).addAll(part.keeps()));
    SortedSet<String> consensus = new TreeSet<>();
    tables.forEach((component, kept) ->
        new TableRoles(ReleasedRoles.of(kept))
            .consensusState()
            .forEach(table -> consensus.add(DurableSchema.name(component, table))));
    return consensus;
  }

  /** Returns the record of a placement's replicas. */
  public static PlannedReplication replication(Placement placement) {
    return new PlannedReplication(
        List.copyOf(DurableSchema.of(placement).consensus()),
        RuleChange.unpositioned(placement.program()));
  }

  /** Whether two plans are known to have the same program and parameters. */
  public static boolean haveSameProgram(PlanContent running, PlanContent wanted) {
    return running.program() != null && running.program().equals(wanted.program());
  }

  /**
   * Returns a warning if rules change in replicas whose positions are unknown, or if the schema
   * change has one. If the running plan has no hashes of its rules, any change of the program
   * counts.
   */
  public static Optional<String> ruleWarning(PlanContent running, PlanContent wanted) {
    if (haveSameProgram(running, wanted) || wanted.replication() == null) {
      return Optional.empty();
    }
    return Stream.concat(
            divergence(running, wanted).stream(),
            change(running, wanted).stream().flatMap(change -> change.warnings().stream()))
        .reduce((first, second) -> first + "; " + second);
  }

  /** Says how a migration could make replicas diverge; empty if it cannot. */
  public static Optional<String> divergence(PlanContent running, PlanContent wanted) {
    if (haveSameProgram(running, wanted) || wanted.replication() == null) {
      return Optional.empty();
    }
    Map<String, String> before = new TreeMap<>();
    if (running.replication() == null) {
      running.components().stream()
          .filter(PlanSpec.PlannedPart::hasLogs)
          .forEach(part -> before.put(part.component(), ""));
    } else {
      before.putAll(running.replication().unpositioned());
    }
    return RuleChange.warning(before, wanted.replication().unpositioned());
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

  /**
   * Describes how a migration raises the number of shards, as a verb phrase; empty if it does not.
   */
  public static Optional<String> split(PlanContent from, PlanContent to) {
    return shards(to) > shards(from)
        ? Optional.of(
            "raises the number of shards from %s to %s (that number never falls)"
                .formatted(shards(from), shards(to)))
        : Optional.empty();
  }
}

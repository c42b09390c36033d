package dev.dedalus.rewrite;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.replicated.ExpansionProof;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Runs the whole program as several independent copies, each of which serves a range of keys.
 *
 * <pre>
 * before: one copy serves all keys      after: copy g of n serves the keys whose shard is g
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#sharding): the program declares {@code sharded by}. For
 * a replicated component, the {@link ExpansionProof} must hold too. In any other program, the
 * declaration is the author's claim that keys are independent, which no analysis proves.
 */
public final class ShardingRewrite implements Rewrite {
  /** The name of this rewrite in plans. */
  public static final String NAME = "sharding";

  /** The shard takes 6 of the 16 bits of a message's relation number. */
  private static final int WIRE_RELATIONS_MAX = 1024;

  /** The two relations that routers add to the program's. */
  private static final int ROUTER_RELATIONS = 2;

  private static final Set<Relation.Kind> SENT =
      Set.of(Relation.Kind.REQUEST, Relation.Kind.REPLY, Relation.Kind.CHANNEL);

  ShardingRewrite() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      requireWellFormed(step);
      requireShardable(placement, step);
      return evidence(placement.program(), step);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    return placement.withShards(step.shards());
  }

  private static void requireWellFormed(Step step) throws RefusedException {
    if (!step.equals(Step.sharding(step.shards()))) {
      throw RefusedException.wrongStep(
          step, "sharding applies to the whole program: remove all fields except \"shards\"");
    }
    if (step.shards() == 1 || !Shard.isCount(step.shards())) {
      throw RefusedException.wrongStep(
          step,
          "\"shards\" must be a power of two from 2 to %d, not %d"
              .formatted(Shard.COUNT_MAX, step.shards()));
    }
  }

  private static void requireShardable(Placement placement, Step step) throws RefusedException {
    CheckedProgram program = placement.program();
    if (!program.sharding().isDeclared()) {
      throw RefusedException.of(
          step, "declaration", "the requests of the program do not declare `sharded by`");
    }
    if (!placement.equals(Placement.asWritten(program))) {
      throw RefusedException.wrongStep(
          step, "sharding applies only to the unoptimized program: remove the steps before it");
    }
    long sent = program.globals().values().stream().filter(r -> SENT.contains(r.kind())).count();
    if (sent + ROUTER_RELATIONS > WIRE_RELATIONS_MAX) {
      throw RefusedException.of(
          step,
          "relations",
          "the program has %d requests, replies and channels, and a sharded plan allows at most %d"
              .formatted(sent, WIRE_RELATIONS_MAX - ROUTER_RELATIONS));
    }
  }

  private static Evidence evidence(CheckedProgram program, Step step) throws RefusedException {
    List<String> requests = new ArrayList<>();
    for (Relation request : program.globals().values()) {
      program
          .sharding()
          .requestKey(request.name())
          .ifPresent(key -> requests.add(keyed(request, key)));
    }
    List<String> tables = new ArrayList<>();
    for (Component component : program.components()) {
      for (Relation table : component.relations().values()) {
        program
            .sharding()
            .tableKey(component.name(), table.name())
            .ifPresent(key -> tables.add(component.name() + "." + keyed(table, key)));
      }
    }
    SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
    claims.put("declaredRequests", requests.stream().sorted().toList());
    claims.put("declaredTables", tables.stream().sorted().toList());
    if (ServiceContract.isService(program)) {
      ExpansionProof proof = ExpansionProof.of(program);
      if (!proof.faults().isEmpty()) {
        throw RefusedException.of(step, "proof", proof.faults().getFirst().reason());
      }
      claims.put("viewKeys", proof.views());
      claims.put("eventKeys", proof.events());
    }
    return new Evidence(claims);
  }

  private static String keyed(Relation relation, int column) {
    return relation.name() + "(" + relation.columns().get(column).name() + ")";
  }
}

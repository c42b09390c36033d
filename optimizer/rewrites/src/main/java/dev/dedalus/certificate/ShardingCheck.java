package dev.dedalus.certificate;

import dev.dedalus.certificate.sharding.KeyLocality;
import dev.dedalus.certificate.sharding.SharedStateException;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Declaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the steps {@code sharding} and {@code shard-partitioning}. It checks that the program
 * declares its keys independent. It can prove that declaration only for the expansion of a
 * replicated component.
 */
final class ShardingCheck {
  static final String SHARDING = "sharding";
  private static final String PARTITIONING = "shard-partitioning";
  private static final Set<Integer> COUNTS = Set.of(2, 4, 8, 16, 32, 64);

  /** Ten bits number the relations of a message, and routers use two of these numbers. */
  private static final int SENT_RELATIONS_MAX = (1 << 10) - 2;

  private ShardingCheck() {}

  /** Whether a step involves shards, so that no other check may accept it. */
  static boolean applies(Placement placement, StatedStep step) {
    return placement.shards() != 1
        || step.shards() != 1
        || step.rewrite().equals(SHARDING)
        || step.rewrite().equals(PARTITIONING);
  }

  static VerifiedStep check(Placement placement, StatedStep step) throws UnprovenException {
    require(
        step.rewrite().equals(SHARDING) || step.rewrite().equals(PARTITIONING),
        "\"" + step.rewrite() + "\" cannot be combined with shards");
    require(
        step.rules().isEmpty() && step.into().isEmpty() && step.keys().isEmpty(),
        "a step for shards has no rules, target or keys");
    return step.rewrite().equals(SHARDING)
        ? sharding(placement, step)
        : partitioning(placement, step);
  }

  private static VerifiedStep sharding(Placement placement, StatedStep step)
      throws UnprovenException {
    require(step.number() == 1, "sharding must be the first step");
    require(
        step.component().isEmpty() && step.partitions() == 1,
        "sharding has no component and no partitions");
    require(COUNTS.contains(step.shards()), "a plan cannot have " + step.shards() + " shards");
    CheckedProgram program = placement.program();
    if (program.globals().values().stream().filter(ShardingCheck::isSent).count()
        > SENT_RELATIONS_MAX) {
      throw UnprovenException.of(
          "relations", "the program sends more than " + SENT_RELATIONS_MAX + " relations");
    }
    List<Part> parts = placement.parts().stream().map(part -> byShard(part, 1)).toList();
    SortedMap<String, List<String>> evidence =
        new TreeMap<>(
            Map.of("declaredRequests", requests(program), "declaredTables", tables(program)));
    if (KeyLocality.isRequired(program)) {
      try {
        evidence.putAll(KeyLocality.prove(program));
      } catch (SharedStateException shared) {
        throw UnprovenException.of("proof", String.valueOf(shared.getMessage()));
      }
    }
    return new VerifiedStep(
        new Placement(
            program,
            placement.generated(),
            parts,
            placement.gates(),
            step.shards(),
            placement.roleComponents()),
        evidence);
  }

  private static boolean isSent(Relation relation) {
    return relation.kind() == Relation.Kind.REQUEST
        || relation.kind() == Relation.Kind.REPLY
        || relation.kind() == Relation.Kind.CHANNEL;
  }

  /** Returns the column by which the text of a program shards a request. */
  static Optional<String> requestKey(CheckedProgram program, String name) {
    return program.source().declarations().stream()
        .flatMap(declaration ->
            declaration instanceof Declaration.Request request && request.name().equals(name)
                ? request.shardedBy().stream()
                : Optional.<Declaration.ColumnName>empty().stream())
        .map(Declaration.ColumnName::name)
        .findFirst();
  }

  private static List<String> requests(CheckedProgram program) throws UnprovenException {
    Set<String> keyed = new TreeSet<>();
    for (var request : program.requests()) {
      requestKey(program, request.relation())
          .ifPresent(key -> keyed.add(request.relation() + "(" + key + ")"));
    }
    long spanning =
        program.source().declarations(Declaration.Request.class).stream()
            .filter(one -> one.handling().spansShards() && KeyLocality.isRequired(program))
            .count();
    if (keyed.isEmpty() || keyed.size() + spanning != program.requests().size()) {
      throw UnprovenException.of("declaration", "not every request declares `sharded by`");
    }
    return List.copyOf(keyed);
  }

  private static List<String> tables(CheckedProgram program) {
    Set<String> keyed = new TreeSet<>();
    for (Declaration declaration : program.source().declarations()) {
      if (declaration instanceof Declaration.Component component) {
        for (Declaration statement : component.body()) {
          if (statement instanceof Declaration.Table table && table.shardedBy().isPresent()) {
            String key = table.shardedBy().get().name();
            keyed.add(component.name() + "." + table.name() + "(" + key + ")");
          }
        }
      }
    }
    return List.copyOf(keyed);
  }

  private static VerifiedStep partitioning(Placement placement, StatedStep step)
      throws UnprovenException {
    int shards = placement.shards();
    int partitions = step.partitions();
    require(shards > 1 && step.shards() == 1, "only an earlier sharding step can create shards");
    require(
        partitions >= 1 && partitions <= shards,
        shards + " shards cannot fill " + partitions + " partitions");
    require(
        placement.parts().stream()
            .anyMatch(part -> part.name().equals(step.component()) && part.partitions() == 1),
        "there is no unpartitioned part \"" + step.component() + "\"");
    List<Part> parts =
        placement.parts().stream()
            .map(part -> part.name().equals(step.component()) ? byShard(part, partitions) : part)
            .toList();
    return new VerifiedStep(
        placement.with(placement.generated(), parts),
        new TreeMap<>(Map.of("ranges", ranges(shards, partitions))));
  }

  /** The first and last shard of each partition. Shard g is in partition g * P / N. */
  private static List<String> ranges(int shards, int partitions) {
    List<String> ranges = new ArrayList<>();
    int first = 0;
    for (int shard = 0; shard < shards; shard++) {
      if ((shard + 1) * partitions / shards != shard * partitions / shards) {
        ranges.add(first + "-" + shard);
        first = shard + 1;
      }
    }
    return ranges;
  }

  private static Part byShard(Part part, int partitions) {
    return new Part(
        part.name(), part.component(), part.rules(), partitions, new Distribution.ByShard());
  }

  private static void require(boolean condition, String message) throws UnprovenException {
    if (!condition) {
      throw UnprovenException.of("step", message);
    }
  }
}

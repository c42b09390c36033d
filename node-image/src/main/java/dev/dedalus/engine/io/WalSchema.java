package dev.dedalus.engine.io;

import dev.dedalus.evaluate.InitialRows;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.SegmentHeader;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Describes the state that a node recovers after a crash.
 *
 * @param relations the durable relations of one shard, which are the same in all shards. With one
 *     shard, the index of a relation is its number in the write-ahead log (WAL).
 * @param owner the header that identifies the node in its log
 * @param init the rows with which each shard starts its first incarnation
 */
public record WalSchema(List<LoggedRelation> relations, SegmentHeader owner, List<Fact> init) {
  public WalSchema {
    relations = List.copyOf(relations);
    init = List.copyOf(init);
  }

  /**
   * Whether a node has a write-ahead log: the program is durable, and the node has a durable
   * relation or is at a logged gate.
   */
  public static boolean isLogged(Placement placement, PhysicalNode node) {
    return KeptRelations.hasWal(placement, placement.part(node.part()));
  }

  /**
   * Returns the schema of a node.
   *
   * @param plan the hash of the program and placement that the nodes run
   */
  public static WalSchema of(Placement placement, PhysicalNode node, String plan) {
    SequencedMap<String, Integer> instances = WireRelations.instances(placement.program());
    List<LoggedRelation> relations =
        Stream.concat(
                KeptRelations.of(placement, placement.part(node.part())).stream()
                    .map(name -> placement.relation(node.component(), name).orElseThrow()),
                placement.gateAt(node.part()).stream()
                    .flatMap(gate -> gate.storedAt(node.part()).stream()))
            .map(relation ->
                new LoggedRelation(
                    relation,
                    new RowCodec(
                        relation.columns().stream().map(Relation.Column::type).toList(),
                        instances)))
            .toList();
    List<SegmentHeader.DurableRelation> stated =
        relations.stream()
            .map(LoggedRelation::relation)
            .map(relation ->
                new SegmentHeader.DurableRelation(
                    relation.name(),
                    relation.columns().stream().map(column -> column.type().toString()).toList()))
            .toList();
    List<String> names = relations.stream().map(kept -> kept.relation().name()).toList();
    List<Fact> init =
        InitialRows.of(placement, node).facts().stream()
            .filter(fact -> names.contains(fact.relation()))
            .toList();
    SegmentHeader header =
        new SegmentHeader(
            node.name(),
            plan,
            instances,
            stated,
            ShardScheme.of(placement),
            placement.shardsOf(node),
            ExternalInputs.of(placement.program()));
    return new WalSchema(relations, header, init);
  }

  /** Returns the schema for a process that copies rows, whose own external inputs do not matter. */
  public WalSchema withInputs(ExternalInputs others) {
    return new WalSchema(relations, owner.withInputs(others), init);
  }

  /** Returns the relations of the rules, which come before those of a logged gate. */
  public List<LoggedRelation> programRelations() {
    return relations.stream().filter(one -> !Gate.stores(one.relation().name())).toList();
  }

  /** Returns the relations of a logged gate. */
  List<LoggedRelation> gateRelations() {
    return relations.subList(programRelations().size(), relations.size());
  }

  /** Returns the shards that the node hosts. */
  public ShardRange shards() {
    return owner.shards();
  }

  /** Returns the WAL number of a relation, given by its index, in one of the node's shards. */
  public int number(Shard shard, int relation) {
    return owner.number(shard.index(), relation);
  }

  /** Returns the WAL number of a shard's first relation. The others follow in order. */
  public int firstNumber(Shard shard) {
    return number(shard, 0);
  }

  /** Returns the shard to which a WAL number belongs. */
  public Shard shardOf(int number) {
    return new Shard(owner.shardOf(number), shards().count());
  }

  /** Returns the position in {@link #shards} of the shard to which a WAL number belongs. */
  public int shardOffsetOf(int number) {
    return owner.shardOf(number) - shards().first();
  }

  /** Returns the index in {@link #relations} of the relation that has a WAL number. */
  public int relationOf(int number) {
    return owner.relationOf(number);
  }

  /** Writes the rows of the node's first incarnation, for all its shards. */
  public void begin(DurableRowSink to) {
    for (int number = 0; number < shards().size() * relations.size(); number++) {
      LoggedRelation kept = relations.get(relationOf(number));
      for (Fact fact : init) {
        if (fact.relation().equals(kept.relation().name())) {
          hand(number, kept.rows().bytes(fact.row()), to);
        }
      }
    }
  }

  private static void hand(int number, WireInput row, DurableRowSink to) {
    try {
      to.row(number, true, row);
    } catch (MalformedFrameException wrong) {
      throw new IllegalStateException("a row of the program", wrong);
    }
  }
}

package dev.dedalus.transfer;

import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Shard;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.wal.SegmentHeader;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects and converts the rows that a node imports from the snapshot files of a source node. Rows
 * are not re-encoded if both programs encode them in the same way.
 */
final class RowFilter {
  /** Replaces a relation number if the node does not import the row. */
  static final int NONE = -1;

  private final RowAssignment assignment;
  private final SegmentHeader before;
  private final SegmentHeader now;
  private final KeyShards keyShards;

  /** The index of each source relation in the node's header. */
  private final int[] numbers;

  /** The {@code sharded by} column of each source relation, as the new program declares it. */
  private final int[] keys;

  private final boolean[] known;
  private final List<RowConversion> conversions = new ArrayList<>();
  private final List<String> inherited = new ArrayList<>();

  /** Whether the rows of each source relation may name a node that no longer exists. */
  private final boolean[] mayNameRemoved;

  private final boolean partitionedByKey;
  private final boolean sameBytes;

  /**
   * Creates the filter for one file of a source node.
   *
   * @param keyShards the cache for this file
   * @throws IOException if the number of logical nodes differs, or the shards do not fit
   */
  RowFilter(
      RowAssignment assignment, SegmentHeader before, Conversion conversion, KeyShards keyShards)
      throws IOException {
    assignment.requireInstances(before, conversion);
    this.assignment = assignment;
    this.before = before;
    this.now = assignment.kept().owner();
    this.keyShards = keyShards;
    int count = before.relations().size();
    numbers = new int[count];
    keys = new int[count];
    known = new boolean[count];
    mayNameRemoved = new boolean[count];
    List<String> retained = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SegmentHeader.DurableRelation relation = before.relations().get(i);
      String name = DurableSchema.name(assignment.component(), relation.name());
      // The numbers of a gate start again with the new plan.
      boolean lost = conversion.discard().contains(name) || Gate.stores(relation.name());
      conversions.add(RowConversion.of(assignment, relation, conversion));
      SegmentHeader.DurableRelation target = conversions.getLast().target();
      numbers[i] = lost ? NONE : now.relations().indexOf(target);
      keys[i] = assignment.shardKey(target.name()).orElse(NONE);
      known[i] = lost || assignment.isKeptByAny(target);
      if (!lost) {
        inherited.add(target.name());
      }
      mayNameRemoved[i] =
          assignment.allowsResize()
              && relation.columns().stream().anyMatch(type -> type.contains("node"));
      if (numbers[i] != NONE) {
        retained.add(conversion.newName(name));
      }
    }
    List<String> obstacles =
        before.sharding().after(conversion).obstacles(now.sharding(), retained);
    if (!obstacles.isEmpty()) {
      throw new IOException(String.join("; ", obstacles));
    }
    partitionedByKey = assignment.isPartitionedByKey();
    // Values of type node are encoded with the position of their component in the program.
    sameBytes =
        List.copyOf(before.instances().sequencedKeySet())
            .equals(List.copyOf(now.instances().sequencedKeySet()));
  }

  /** Returns the node's shards whose ancestors are in the file, in ascending order. */
  List<Shard> descendants() {
    return now.shards().shards().stream()
        .filter(shard -> before.shards().contains(ancestor(shard)))
        .toList();
  }

  /** Returns the index of the source shard from which a shard descends. */
  private int ancestor(Shard shard) {
    return shard.index() * before.shards().count() / shard.count();
  }

  /** Returns the new names of the source's relations that are not discarded. */
  List<String> inherited() {
    return inherited;
  }

  /** Returns the indexes in the node's header of the relations that get rows from the source. */
  Set<Integer> targets() {
    return Arrays.stream(numbers)
        .filter(number -> number != NONE)
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Returns whether different rows of the current row's relation can become the same row. */
  boolean isManyToOne(SnapshotFile rows) {
    return conversions.get(rows.number()).isManyToOne();
  }

  /** Returns whether that holds for any relation of the source. */
  boolean hasManyToOne() {
    return conversions.stream().anyMatch(RowConversion::isManyToOne);
  }

  /** Returns whether the current row's relation is still durable or is explicitly discarded. */
  boolean isKnown(SnapshotFile rows) {
    return known[rows.number()];
  }

  /** Returns the current row's WAL number in one of the node's shards, or {@link #NONE}. */
  int number(SnapshotFile rows, Shard shard) throws IOException {
    int relation = rows.number();
    if (numbers[relation] == NONE && rows.comes() && rows.relation().name().endsWith(Gate.OUTBOX)) {
      throw new IOException(
          "the copy of %s has batches that its partitions may lack; run its plan, and copy it again"
              .formatted(before.node()));
    }
    RowConversion conversion = conversions.get(relation);
    boolean imports =
        numbers[relation] != NONE
            && rows.shard() == ancestor(shard)
            && (keys[relation] == NONE
                || keyShards.of(rows, conversion, keys[relation]) == shard.index())
            && (!partitionedByKey
                || assignment.has(conversion.target().name(), conversion.apply(rows.row())))
            && !(mayNameRemoved[relation]
                && rows.row().values().stream().anyMatch(assignment::namesRemovedNode));
    return imports ? now.number(shard.index(), numbers[relation]) : NONE;
  }

  /** Returns the current row in the node's encoding, valid until the next row is read. */
  WireInput bytes(SnapshotFile rows) throws IOException {
    RowConversion conversion = conversions.get(rows.number());
    return sameBytes && conversion.change().isEmpty()
        ? rows.bytes()
        : assignment
            .kept()
            .relations()
            .get(numbers[rows.number()])
            .rows()
            .bytes(conversion.apply(rows.row()));
  }

  /** Counts the current row, which the node imports, if it becomes due. */
  void countIfDue(SnapshotFile rows, DueRows due) throws IOException {
    if (due.isNeeded()) {
      due.add(assignment, rows.relation().name(), conversions.get(rows.number()), rows.row());
    }
  }
}

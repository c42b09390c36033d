package dev.dedalus.transfer;

import dev.dedalus.placement.Shard;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.wal.SegmentHeader;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Writes the rows of a logical node's source nodes to the WALs of some or all of its new physical
 * nodes, as their {@link RowAssignment}s say.
 *
 * <p>A file is read once for each shard that a WAL takes from it. The rows therefore reach the WAL
 * in the order of its relation numbers, and go directly to its first snapshot.
 */
final class SnapshotImport {
  private final SequencedMap<RowAssignment, InitialWal> logs;
  private final Conversion conversion;
  private final DueRows due;
  private final List<ShardRange> sources = new ArrayList<>();
  private long lifeMillis = Long.MIN_VALUE;

  /**
   * The shard of a WAL that one pass over a file fills. The rows of clones are counted for only one
   * of them.
   */
  private record Target(RowFilter filter, Shard shard, InitialWal log, boolean isCounted) {}

  /** Prepares an import into at least one WAL. */
  SnapshotImport(Map<RowAssignment, InitialWal> logs, Conversion conversion) {
    this.logs = new LinkedHashMap<>(logs);
    this.conversion = conversion;
    this.due = new DueRows(conversion, System.currentTimeMillis());
  }

  /**
   * Imports the snapshot of one source node.
   *
   * @throws IOException if rows would be lost, because the logical nodes or the shards do not fit,
   *     or their relation is no longer durable, or if they were written with other external inputs
   */
  void add(SnapshotFile rows) throws IOException {
    requireInputs(rows.owner());
    List<List<Target>> passes = passes(rows.owner());
    if (passes.isEmpty()) {
      throw new IOException(
          "received the rows of "
              + rows.owner().node()
              + ", which has none of the expected shards");
    }
    sources.add(rows.owner().shards());
    lifeMillis = Math.max(lifeMillis, rows.lifeMillis());
    for (List<Target> pass : passes) {
      try (SnapshotFile again = rows.reopen()) {
        copy(again, pass);
      }
    }
  }

  private void requireInputs(SegmentHeader source) throws IOException {
    ExternalInputs own = logs.firstEntry().getKey().kept().owner().inputs();
    Optional<String> mismatch =
        own.mismatch(source.inputs(), "the rows of " + source.node() + " were written with");
    if (mismatch.isPresent()) {
      throw new IOException(mismatch.get());
    }
  }

  private List<List<Target>> passes(SegmentHeader source) throws IOException {
    KeyShards keyShards = new KeyShards(logs.firstEntry().getKey().kept().shards().count());
    List<List<Target>> passes = new ArrayList<>();
    for (Map.Entry<RowAssignment, InitialWal> log : logs.entrySet()) {
      RowFilter filter = new RowFilter(log.getKey(), source, conversion, keyShards);
      List<Shard> shards = filter.descendants();
      boolean isCounted = log.getKey().logical().equals(logs.firstEntry().getKey().logical());
      for (int pass = 0; pass < shards.size(); pass++) {
        if (pass == passes.size()) {
          passes.add(new ArrayList<>());
        }
        passes.get(pass).add(new Target(filter, shards.get(pass), log.getValue(), isCounted));
      }
      filter.inherited().forEach(log.getValue()::know);
    }
    return passes;
  }

  private void copy(SnapshotFile rows, List<Target> targets) throws IOException {
    RowFilter any = targets.getFirst().filter();
    while (rows.next()) {
      if (!any.isKnown(rows)) {
        throw notDurable(rows.relation());
      }
      for (Target target : targets) {
        int number = target.filter().number(rows, target.shard());
        if (number != RowFilter.NONE) {
          target.log().add(number, target.filter().bytes(rows));
          if (target.isCounted()) {
            target.filter().countIfDue(rows, due);
          }
        }
      }
    }
  }

  /** Reports rows for which the new program has no relation. */
  static IOException notDurable(SegmentHeader.DurableRelation relation) {
    return new IOException(
        "the source has rows of %s(%s), which is not a durable relation of this program"
            .formatted(relation.name(), String.join(", ", relation.columns())));
  }

  /**
   * Makes all WALs durable. Their next incarnations are later than those of all source nodes.
   * Without any source, the logical node is new and starts with its {@code init} rows.
   *
   * @throws IOException if a shard did not get the rows of its ancestor exactly once, or rows are
   *     due
   */
  void finish() throws IOException {
    long shards =
        logs.keySet().stream()
            .flatMap(one -> one.kept().shards().shards().stream())
            .distinct()
            .count();
    due.requireNone(shards == logs.firstEntry().getKey().kept().shards().count());
    if (sources.stream().anyMatch(range -> range.count() > 1)) {
      for (RowAssignment assignment : logs.keySet()) {
        requireAncestors(assignment.kept().owner());
      }
    }
    for (InitialWal log : logs.values()) {
      log.finish(lifeMillis);
    }
  }

  /** Repeats the coordinator's check with the ranges that the files themselves record. */
  private void requireAncestors(SegmentHeader target) throws IOException {
    for (Shard shard : target.shards().shards()) {
      ShardRange own = new ShardRange(shard.index(), shard.index() + 1, shard.count());
      long files = sources.stream().filter(own::overlaps).count();
      if (files != 1) {
        throw new IOException(
            "shard %d of %s has %d source files, but must have exactly one"
                .formatted(shard.index(), target.node(), files));
      }
    }
  }
}

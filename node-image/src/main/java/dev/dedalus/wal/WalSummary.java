package dev.dedalus.wal;

import dev.dedalus.client.TypeText;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.value.Row;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A read-only summary of the WAL of a running or stopped node. Nothing is written.
 *
 * @param shards the node's durable rows, by the index of their shard and by relation
 */
public record WalSummary(
    SegmentHeader owner, SortedMap<Integer, SequencedMap<String, NavigableSet<Row>>> shards) {
  /** The latest format version. Every later release can read this format. */
  public static final int VERSION = BlockFormat.VERSION;

  public WalSummary {
    shards = Collections.unmodifiableSortedMap(new TreeMap<>(shards));
  }

  /**
   * Reads the durable state from a WAL directory.
   *
   * @param say receives warnings about conditions from which recovery is possible
   * @throws UnreadableWalException if the WAL is missing or corrupt
   */
  public static WalSummary read(Path folder, Consumer<String> say) throws IOException {
    return read(folder, WalFloor.NONE, say);
  }

  /** Reads the durable state, and treats a WAL that contains less than the floor as damaged. */
  public static WalSummary read(Path folder, WalFloor floor, Consumer<String> say)
      throws IOException {
    try (DirectoryDisk disk = DirectoryDisk.look(folder)) {
      WalRecovery recovery = new WalRecovery(disk, say);
      WalRecovery.Found found =
          recovery
              .find()
              .orElseThrow(() -> new UnreadableWalException(folder + " contains no WAL"));
      floor.require(disk, found);
      SegmentHeader header = found.owner();
      List<RowCodec> codecs =
          header.relations().stream()
              .map(relation ->
                  new RowCodec(
                      relation.columns().stream().map(TypeText::parse).toList(),
                      header.instances()))
              .toList();
      WalSummary summary = empty(header);
      recovery.restore(
          found,
          (number, comes, bytes) -> {
            int relation = header.relationOf(number);
            Row row =
                codecs
                    .get(relation)
                    .read(Unpooled.wrappedBuffer(bytes.array(), bytes.position(), bytes.left()));
            summary.change(header.shardOf(number), relation, comes, row);
          });
      return summary;
    }
  }

  /**
   * Reads the remaining rows of a snapshot.
   *
   * @throws UnreadableWalException if the snapshot is corrupt
   */
  public static WalSummary read(SnapshotFile rows) throws IOException {
    WalSummary summary = empty(rows.owner());
    while (rows.next()) {
      summary.change(rows.shard(), rows.number(), rows.comes(), rows.row());
    }
    return summary;
  }

  private static WalSummary empty(SegmentHeader header) {
    SortedMap<Integer, SequencedMap<String, NavigableSet<Row>>> shards = new TreeMap<>();
    for (int shard = header.shards().first(); shard < header.shards().end(); shard++) {
      shards.put(shard, Collections.unmodifiableSequencedMap(noRows(header)));
    }
    return new WalSummary(header, shards);
  }

  private static SequencedMap<String, NavigableSet<Row>> noRows(SegmentHeader header) {
    SequencedMap<String, NavigableSet<Row>> rows = new LinkedHashMap<>();
    header.relations().forEach(relation -> rows.put(relation.name(), new TreeSet<>()));
    return rows;
  }

  private void change(int shard, int relation, boolean present, Row row) {
    String name = owner.relations().get(relation).name();
    NavigableSet<Row> rows =
        Objects.requireNonNull(Objects.requireNonNull(shards.get(shard)).get(name));
    if (present) {
      rows.add(row);
    } else {
      rows.remove(row);
    }
  }

  /** Returns the rows of all shards, by relation. A row that several shards have appears once. */
  public SequencedMap<String, NavigableSet<Row>> rows() {
    if (shards.size() == 1) {
      return shards.firstEntry().getValue();
    }
    SequencedMap<String, NavigableSet<Row>> all = noRows(owner);
    all.forEach((name, rows) ->
        shards.values().forEach(shard -> rows.addAll(Objects.requireNonNull(shard.get(name)))));
    return all;
  }
}

package dev.dedalus.transfer;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Shard;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.Conversion;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Receives the changes that the source nodes made after the bulk copy of a live migration. The
 * receiving node starts once the source nodes have stopped.
 */
public final class DeltaReceiver implements Closeable {
  /** The read timeout, which is long because the coordinator also waits for other nodes to load. */
  private static final int SILENCE_MILLIS_MAX = 10 * 60_000;

  private final FileReceiver files;
  private final TransferConnection connection;
  private final Disk disk;
  private final RowAssignment assignment;
  private final int copies;
  private final Conversion conversion;

  /** The relations of which several sources can hold the same row, by their index in the header. */
  private final Set<Integer> shared = new HashSet<>();

  private final RowHolders holders;
  private Optional<Boolean> hostsSeveralChildren = Optional.empty();
  private Closeable closedTogether = () -> {};
  private Runnable loaded = () -> {};
  private volatile boolean isEnded;
  private int passes;

  /** Receives the row changes. */
  public interface Sink extends DurableRowSink {
    /** Blocks until all changes so far are durable. */
    void keep() throws IOException;
  }

  @FunctionalInterface
  private interface RowAction {
    void row(int relation, boolean comes, WireInput row)
        throws IOException, MalformedFrameException;
  }

  DeltaReceiver(
      FileReceiver files, Disk disk, RowAssignment assignment, int copies, Conversion conversion) {
    this.files = files;
    this.connection = files.coordinator();
    this.disk = disk;
    this.holders = new RowHolders(disk, RowHolders.MEMORY_BYTES_MAX);
    this.assignment = assignment;
    this.copies = copies;
    this.conversion = conversion;
  }

  /** Registers a resource to close together with this receiver. */
  public void closeWith(Closeable other) {
    closedTogether = other;
  }

  /** Registers an action to run once the bulk copy is loaded, while no client waits for it. */
  public void whenLoaded(Runnable action) {
    loaded = action;
  }

  /** Aborts the transfer, because another coordinator has taken over the migration. */
  void end() throws IOException {
    isEnded = true;
    connection.close();
  }

  /**
   * Returns whether the node can get more rows than any source node has: it has several sources, or
   * a split gives it several copies of the same rows. Only such a node must fit into its quota, so
   * that a protocol that is full can still migrate.
   */
  public boolean accumulatesRows() throws IOException {
    return copies > 1 || hostsSeveralChildren();
  }

  private boolean hostsSeveralChildren() throws IOException {
    ShardRange own = assignment.kept().shards();
    if (copies == 0 || own.size() == 1) {
      return false;
    }
    if (hostsSeveralChildren.isEmpty()) {
      try (SnapshotFile source = SnapshotFile.open(disk, ReceivedFile.name(0, 0))) {
        hostsSeveralChildren = Optional.of(source.owner().shards().count() < own.count());
      }
    }
    return hostsSeveralChildren.get();
  }

  /**
   * Fails the migration because the node's rows exceed a quota, and returns the exception to throw.
   *
   * @param exceededQuota describes the quota
   */
  public IOException refuseAsFull(String exceededQuota) throws IOException {
    if (hostsSeveralChildren()) {
      return refuse(
          ("the data of its %d new shards does not fit: %s. Each new shard gets a copy of every"
                  + " table without `sharded by`, such as the replies stored for idempotency keys;"
                  + " raise the limit, or wait until those rows expire")
              .formatted(assignment.kept().shards().size(), exceededQuota));
    }
    return refuse(
        "the data of %d nodes does not fit into one: %s; allow more pods, raise the limit, or delete data"
            .formatted(copies, exceededQuota));
  }

  /** Fails the migration before its cutover, and returns the exception to throw. */
  public IOException refuse(String reason) throws IOException {
    // The transfer protocol ends a message at the first line break.
    connection.writeLine(TransferProtocol.FAILED + reason.replaceAll("\\s*\\R\\s*", " "));
    return new IOException(reason);
  }

  /**
   * Reports that the node has loaded its rows, and applies deltas until it is told to start.
   *
   * @param lifeMillis the start time of the node's incarnation, which must be later than those of
   *     the source nodes
   * @throws IOException if the node must not start, because the migration was aborted or the
   *     coordinator is gone
   */
  public void await(long lifeMillis, Sink to) throws IOException {
    loaded.run();
    try {
      receiveDeltas(lifeMillis, to);
    } catch (IOException gone) {
      throw isEnded
          ? new IOException(
              "another coordinator has taken over the migration; the node must restart")
          : gone;
    } finally {
      holders.close();
    }
  }

  private void receiveDeltas(long lifeMillis, Sink to) throws IOException {
    connection.setReadTimeout(SILENCE_MILLIS_MAX);
    try {
      findSharedRelations();
      trackHolders();
      trackOrigins((relation, comes, row) -> {});
    } catch (MalformedFrameException failed) {
      throw refuse(String.valueOf(failed.getMessage()));
    } catch (IOException failed) {
      throw refuse(
          "cannot index the rows to merge: "
              + Causes.describe(failed)
              + "; check the free space of the node's volume");
    }
    // Deleting large files takes too long for the cutover. Later refusals still need this answer.
    var _ = hostsSeveralChildren();
    deleteFiles();
    connection.writeLine(TransferProtocol.LOADED);
    String line = connection.readLine();
    while (line.equals(TransferProtocol.CHANGES)) {
      try {
        follow(lifeMillis, to);
      } catch (IOException | MalformedFrameException | UncheckedIOException failed) {
        connection.writeLine(TransferProtocol.FAILED + Causes.describe(failed));
        throw new IOException(Causes.describe(failed), failed);
      }
      connection.writeLine(TransferProtocol.KEPT);
      deleteFiles();
      line = connection.readLine();
    }
    if (!line.equals(TransferProtocol.GO_ON)) {
      throw new IOException("the coordinator ended the migration without releasing this node");
    }
    RestoreReceiver.release(disk);
    connection.writeLine(TransferProtocol.RUNS);
  }

  private void follow(long lifeMillis, Sink to) throws IOException, MalformedFrameException {
    passes++;
    for (int copy = 0; copy < copies; copy++) {
      String name = ReceivedFile.name(passes, copy);
      var _ = files.receive(disk, name);
      try (SnapshotFile changes = SnapshotFile.open(disk, name)) {
        if (changes.lifeMillis() >= lifeMillis) {
          throw new IOException(
              changes.owner().node()
                  + " has restarted since the bulk copy; the copy must be repeated");
        }
      }
    }
    trackHolders();
    merge(to);
    trackOrigins(to);
    to.keep();
  }

  private void deleteFiles() throws IOException {
    for (int copy = 0; copy < copies; copy++) {
      disk.delete(ReceivedFile.name(passes, copy));
    }
  }

  /**
   * Applies the latest pass to the relations with a many-to-one conversion. A row is present for as
   * long as any source row becomes it.
   */
  private void trackOrigins(DurableRowSink to) throws IOException, MalformedFrameException {
    for (int copy = 0; copy < copies; copy++) {
      try (SnapshotFile rows = SnapshotFile.open(disk, ReceivedFile.name(passes, copy))) {
        RowFilter filter = filter(rows);
        List<Shard> shards = filter.descendants();
        boolean hasAny = filter.hasManyToOne();
        while (hasAny && rows.next()) {
          for (Shard shard : filter.isManyToOne(rows) ? shards : List.<Shard>of()) {
            int number = filter.number(rows, shard);
            if (number != RowFilter.NONE
                && holders.setOrigin(copy, rows.number(), number, rows.bytes(), rows.comes())) {
              WireInput row = filter.bytes(rows);
              if (holders.countOrigin(number, row, rows.comes())) {
                to.row(number, rows.comes(), row);
              }
            }
          }
        }
      }
    }
  }

  private RowFilter filter(SnapshotFile rows) throws IOException {
    KeyShards keyShards = new KeyShards(assignment.kept().shards().count());
    return new RowFilter(assignment, rows.owner(), conversion, keyShards);
  }

  private void read(int copy, RowAction to) throws IOException, MalformedFrameException {
    try (SnapshotFile rows = SnapshotFile.open(disk, ReceivedFile.name(passes, copy))) {
      RowFilter filter = filter(rows);
      List<Shard> shards = filter.descendants();
      while (rows.next()) {
        for (Shard shard : shards) {
          int number = filter.number(rows, shard);
          if (number != RowFilter.NONE && !filter.isManyToOne(rows)) {
            to.row(number, rows.comes(), filter.bytes(rows));
          }
        }
      }
    }
  }

  /** Sources with shards hold disjoint rows. The parts and partitions of other plans may not. */
  private void findSharedRelations() throws IOException {
    Set<Integer> seen = new HashSet<>();
    for (int copy = 0; copy < copies; copy++) {
      try (SnapshotFile rows = SnapshotFile.open(disk, ReceivedFile.name(0, copy))) {
        if (!rows.owner().sharding().isSharded()) {
          for (int relation : filter(rows).targets()) {
            if (!seen.add(relation)) {
              shared.add(relation);
            }
          }
        }
      }
    }
  }

  private boolean isShared(int number) {
    return !shared.isEmpty() && shared.contains(assignment.kept().owner().relationOf(number));
  }

  /** Records which sources hold the rows of the latest pass. */
  private void trackHolders() throws IOException, MalformedFrameException {
    for (int copy = 0; copy < copies && !shared.isEmpty(); copy++) {
      int source = copy;
      read(
          copy,
          (relation, comes, row) -> {
            if (isShared(relation)) {
              holders.set(source, relation, row, comes);
            }
          });
    }
  }

  /**
   * Applies the latest pass. A row is deleted only if no source node still has it. Where sources
   * share rows, all deletions come first, so that a key never has two rows, except in a local
   * watermark.
   */
  private void merge(DurableRowSink to) throws IOException, MalformedFrameException {
    boolean deletesFirst = !shared.isEmpty();
    for (int copy = 0; copy < copies && deletesFirst; copy++) {
      read(
          copy,
          (relation, comes, row) -> {
            if (!comes && !(isShared(relation) && holders.isHeld(copies, relation, row))) {
              to.row(relation, false, row);
            }
          });
    }
    for (int copy = 0; copy < copies; copy++) {
      read(
          copy,
          (relation, comes, row) -> {
            if (comes || !deletesFirst) {
              to.row(relation, comes, row);
            }
          });
    }
  }

  @Override
  public void close() throws IOException {
    try (Closeable _ = closedTogether;
        files) {
      connection.close();
    }
  }
}

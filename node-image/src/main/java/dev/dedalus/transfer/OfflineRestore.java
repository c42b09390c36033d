package dev.dedalus.transfer;

import dev.dedalus.admin.backup.FaultTolerance;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.TransferRoute;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.storage.StorageFile;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.SegmentHeader;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;

/**
 * Writes the WALs from which the nodes of a plan resume with the durable state of the same or
 * another plan ({@link RowAssignment}).
 */
public final class OfflineRestore {
  private final StoredState rows;
  private final Placement placement;
  private final String plan;
  private final Conversion conversion;

  /**
   * Prepares a restore of stored state into the nodes of a plan.
   *
   * @param plan the plan's nodes hash, which covers what its nodes run
   * @param conversion what happens to the rows. If it clones a replica, all replicas must be at one
   *     position.
   */
  public OfflineRestore(StoredState rows, Placement placement, String plan, Conversion conversion) {
    this.rows = rows;
    this.placement = placement;
    this.plan = plan;
    this.conversion = conversion;
  }

  /**
   * Writes the WALs of all nodes. A node that the source omits gets the record of a loss instead.
   *
   * @param nodes the parent of the nodes' WAL directories, which must not exist yet
   * @throws IOException if the rows are corrupt or do not fit the program, or a write fails
   */
  public void write(Path nodes) throws IOException {
    new FaultTolerance(placement).requireRecoverable(rows.omitted());
    List<NodeValue> all = placement.nodes().stream().map(PhysicalNode::logical).distinct().toList();
    SortedMap<String, ShardHost> targets = Backup.hosts(placement);
    if (conversion.cloned().isPresent()) {
      write(
          TransferRoute.cloning(conversion.cloned().get(), rows.nodes(), rows.omitted(), targets),
          nodes);
      return;
    }
    List<NodeValue> logged = targets.values().stream().map(ShardHost::logical).toList();
    for (Map.Entry<String, ShardHost> source : rows.nodes().entrySet()) {
      NodeValue logical = source.getValue().logical();
      if (!all.contains(logical)) {
        rows.read(source.getKey(), found -> requireDiscarded(logical, found.owner()));
      } else if (!logged.contains(logical)) {
        rows.read(source.getKey(), found -> requireNoRows(logical, found));
      }
    }
    for (Map.Entry<String, ShardHost> target : targets.entrySet()) {
      if (rows.omitted().contains(target.getValue().logical())) {
        try (Disk disk = DirectoryDisk.take(nodes.resolve(target.getKey()))) {
          StorageFile.writeOmitted(disk);
        }
      }
    }
    targets.values().removeIf(target -> rows.omitted().contains(target.logical()));
    List<TransferRoute> routes =
        conversion.addsReplicas()
            ? TransferRoute.resizing(rows.nodes(), targets)
            : TransferRoute.between(rows.nodes(), targets);
    for (TransferRoute route : routes) {
      write(route, nodes);
    }
  }

  private void write(TransferRoute route, Path nodes) throws IOException {
    SequencedMap<RowAssignment, InitialWal> logs = new LinkedHashMap<>();
    try {
      for (PhysicalNode node : placement.nodes()) {
        if (route.targets().containsKey(node.name())) {
          RowAssignment fixed = new RowAssignment(placement, node, plan);
          RowAssignment assignment = conversion.addsReplicas() ? fixed.allowingResize() : fixed;
          logs.put(assignment, new InitialWal(nodes.resolve(node.name()), assignment.kept()));
        }
      }
      SnapshotImport snapshots = new SnapshotImport(logs, conversion);
      for (String source : route.sources().keySet()) {
        rows.read(source, snapshots::add);
      }
      snapshots.finish();
    } finally {
      for (InitialWal log : logs.values()) {
        log.close();
      }
    }
  }

  /** Checks the source of a logical node that has no WAL any more. */
  private void requireNoRows(NodeValue node, SnapshotFile source) throws IOException {
    while (source.next()) {
      if (!isDiscarded(node, source.relation())) {
        throw SnapshotImport.notDurable(source.relation());
      }
    }
  }

  private boolean isDiscarded(NodeValue node, SegmentHeader.DurableRelation relation) {
    return Gate.stores(relation.name())
        || conversion.discard().contains(DurableSchema.name(node.component(), relation.name()));
  }

  private void requireDiscarded(NodeValue node, SegmentHeader header) throws IOException {
    for (SegmentHeader.DurableRelation relation : header.relations()) {
      if (!isDiscarded(node, relation)) {
        throw new IOException(
            "the source has rows of " + node + ", but this program has no such node");
      }
    }
  }
}

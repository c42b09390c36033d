package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The durable state in the WALs of stopped nodes. A node without a WAL counts as one that has never
 * started, and has its {@code init} rows. The caller must first rule out that it has lost its WAL.
 * Reading a node at a logged gate first {@linkplain OfflineReplay drains} that gate.
 */
public final class StoppedNodeState implements SnapshotSource, StoredState {
  private final Plan plan;
  private final Path folder;
  private final SortedMap<String, ShardHost> nodes = new TreeMap<>();
  private final Set<PhysicalNode> drained = new HashSet<>();

  /**
   * Finds the WALs of a plan's nodes.
   *
   * @param folder the parent of the nodes' WAL directories
   */
  public StoppedNodeState(Plan plan, Path folder) {
    this.plan = plan;
    this.folder = folder;
    List<String> present =
        Backup.nodes(plan).stream()
            .filter(node -> Files.exists(folder.resolve(node.name())))
            .map(PhysicalNode::component)
            .toList();
    nodes.putAll(Backup.hosts(plan.placement()));
    nodes.values().removeIf(host -> !present.contains(host.logical().component()));
  }

  @Override
  public SortedMap<String, ShardHost> nodes() {
    return Collections.unmodifiableSortedMap(nodes);
  }

  @Override
  public Set<NodeValue> omitted() {
    return Set.of();
  }

  @Override
  public long size(String node) throws IOException {
    return copy(node, OutputStream.nullOutputStream());
  }

  @Override
  public void write(String node, OutputStream to) throws IOException {
    var _ = copy(node, to);
  }

  /** Writes a snapshot of a node's WAL, and returns its size in bytes. */
  private long copy(String node, OutputStream to) throws IOException {
    PhysicalNode physical =
        plan.placement().nodes().stream()
            .filter(one -> one.name().equals(node))
            .findFirst()
            .orElseThrow();
    drainGate(physical);
    try (StoppedWal wal = StoppedWal.open(plan, folder, physical);
        Disk.DiskFile copy = wal.initial().copy()) {
      copy.copyTo(to);
      return copy.size();
    }
  }

  private synchronized void drainGate(PhysicalNode node) throws IOException {
    Optional<Gate> gate =
        KeptRelations.loggingGateAt(plan.placement(), plan.placement().part(node.part()));
    if (gate.isPresent()) {
      PhysicalNode upstream =
          new PhysicalNode(gate.get().from(), node.component(), node.instance(), 0);
      if (!drained.contains(upstream)) {
        new OfflineReplay(plan, folder, gate.get()).drain(upstream);
        drained.add(upstream);
      }
    }
  }

  @Override
  public void read(String node, Reader reader) throws IOException {
    Path copied = Files.createTempFile(folder, node, ".copy");
    try {
      try (OutputStream file = Files.newOutputStream(copied)) {
        write(node, file);
      }
      try (SnapshotFile rows = SnapshotFile.open(copied)) {
        reader.read(rows);
      }
    } finally {
      Files.delete(copied);
    }
  }
}

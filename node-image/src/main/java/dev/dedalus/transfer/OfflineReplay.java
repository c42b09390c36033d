package dev.dedalus.transfer;

import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.engine.BatchReplay;
import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.gate.JointCoordinator;
import dev.dedalus.gate.JointPartition;
import dev.dedalus.gate.KeyedDownstream;
import dev.dedalus.gate.KeyedUpstream;
import dev.dedalus.gate.OutboxMismatchException;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.value.Row;
import dev.dedalus.wal.ChangeBuffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Drains a logged or joint gate whose nodes are stopped, as their next start would: each partition
 * replays the steps that it lacks, and then the upstream node empties its outbox. An interruption
 * leaves the WALs as a crash during that start would.
 */
final class OfflineReplay {
  private final Plan plan;
  private final Path folder;
  private final Gate gate;

  /**
   * Prepares to drain a gate.
   *
   * @param folder the parent of the nodes' WAL directories
   */
  OfflineReplay(Plan plan, Path folder, Gate gate) {
    this.plan = plan;
    this.folder = folder;
    this.gate = gate;
  }

  /**
   * Drains the gate of one logical node.
   *
   * @throws IOException if a WAL cannot be read or written, or they do not belong together
   */
  void drain(PhysicalNode upstream) throws IOException {
    List<PhysicalNode> partitions = plan.placement().across(gate, upstream);
    List<List<Row>> streams = new ArrayList<>();
    partitions.forEach(_ -> streams.add(new ArrayList<>()));
    try (StoppedWal wal = StoppedWal.open(plan, folder, upstream)) {
      ChangeBuffer changes = new ChangeBuffer();
      StoredGateRows stored = read(wal, changes);
      if (gate.isJoint()) {
        commitPrepared(partitions, stored);
        return;
      }
      KeyedUpstream end =
          new KeyedUpstream(
              plan.placement(),
              gate,
              stored.rows(),
              stored,
              (partition, row) -> streams.get(partition).add(row),
              Long.MAX_VALUE);
      end.resend();
      for (PhysicalNode partition : partitions) {
        int index = partition.partition();
        replay(partition, streams.get(index), row -> end.received(index, row));
      }
      if (end.tryDrain() && !changes.isEmpty()) {
        wal.log().write(changes, wal.log().lifeMillis());
      }
    }
  }

  private void replay(PhysicalNode node, List<Row> outbox, Consumer<Row> feedback)
      throws IOException {
    try (StoppedWal wal = StoppedWal.open(plan, folder, node)) {
      ChangeBuffer changes = new ChangeBuffer();
      wal.log().allowOverflow(changes);
      StoredGateRows stored = read(wal, changes);
      KeyedDownstream<Void> end =
          new KeyedDownstream<>(
              plan.placement(), gate, node.partition(), stored.rows(), stored, feedback);
      outbox.forEach(end::received);
      if (end.mustReplay()) {
        Plan loaded = SecretFiles.load(plan, System.getenv());
        wal.log().requireInputs(ExternalInputs.of(loaded.program()));
        var _ =
            BatchReplay.run(
                loaded.placement(), node, wal.schema(), wal.log()::replay, end, changes);
        wal.log().write(changes, wal.log().lifeMillis());
      }
      end.acknowledge();
    } catch (OutboxMismatchException lost) {
      throw mismatch(node, lost);
    }
  }

  private void commitPrepared(List<PhysicalNode> partitions, StoredGateRows ofCoordinator)
      throws IOException {
    List<Row> lastCommits = new ArrayList<>();
    new JointCoordinator(
            plan.placement(),
            gate,
            ofCoordinator.rows(),
            ofCoordinator,
            (_, row) -> lastCommits.add(row),
            () -> 0)
        .recover();
    for (PhysicalNode node : partitions) {
      try (StoppedWal wal = StoppedWal.open(plan, folder, node)) {
        ChangeBuffer changes = new ChangeBuffer();
        wal.log().allowOverflow(changes);
        StoredGateRows stored = read(wal, changes);
        JointPartition<Void> end =
            new JointPartition<>(
                plan.placement(),
                gate,
                node.partition(),
                stored.rows(),
                stored,
                _ -> true,
                _ -> {});
        end.received(lastCommits.get(node.partition()));
        if (end.mustReplay()) {
          wal.log().prepared().commit(end.nextNumber(), changes);
          end.replay(stored);
          wal.log().write(changes, wal.log().lifeMillis());
        }
      } catch (OutboxMismatchException lost) {
        throw mismatch(node, lost);
      }
    }
  }

  private static IOException mismatch(PhysicalNode node, OutboxMismatchException lost) {
    return new IOException(
        "the WALs of %s do not belong together; restore a backup. %s: %s"
            .formatted(node.logical(), node.name(), lost.getMessage()),
        lost);
  }

  private static StoredGateRows read(StoppedWal wal, ChangeBuffer changes) throws IOException {
    StoredGateRows stored = new StoredGateRows(wal.schema(), changes);
    wal.log().replay(stored.before((_, _, _) -> {}));
    return stored;
  }
}

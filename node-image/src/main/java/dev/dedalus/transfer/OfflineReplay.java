package dev.dedalus.transfer;

import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.engine.BatchReplay;
import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.gate.KeyedDownstream;
import dev.dedalus.gate.KeyedUpstream;
import dev.dedalus.gate.MissingSteps;
import dev.dedalus.gate.OutboxMismatchException;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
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
      KeyedUpstream end =
          new KeyedUpstream(
              plan.placement(),
              gate,
              stored.rows(),
              stored,
              (partition, row) -> streams.get(partition).add(row),
              Long.MAX_VALUE,
              () -> 0);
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
              plan.placement(),
              gate,
              node.partition(),
              stored.rows(),
              stored,
              wal.log().prepared()::has,
              feedback);
      outbox.forEach(end::received);
      MissingSteps missing = end.missing().orElse(null);
      if (missing != null) {
        Placement placement = missing.prepared().isPresent() ? plan.placement() : withInputs(wal);
        new BatchReplay(placement, node, wal.schema(), changes)
            .apply(missing, wal.log()::replay, wal.log().prepared());
        var _ = end.replayed(stored);
        wal.log().write(changes, wal.log().lifeMillis());
      }
      end.acknowledge();
    } catch (OutboxMismatchException lost) {
      throw mismatch(node, lost);
    }
  }

  /** Rules that run must have the external inputs with which the WAL was written. */
  private Placement withInputs(StoppedWal wal) throws IOException {
    Plan loaded = SecretFiles.load(plan, System.getenv());
    wal.log().requireInputs(ExternalInputs.of(loaded.program()));
    return loaded.placement();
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

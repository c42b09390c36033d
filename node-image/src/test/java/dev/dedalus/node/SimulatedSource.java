package dev.dedalus.node;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.transfer.PausableNode;
import dev.dedalus.transfer.SimulatedDataNetwork;
import dev.dedalus.transfer.SimulatedPort;
import dev.dedalus.transfer.SimulatedScheduler;
import dev.dedalus.transfer.SimulatedScheduler.SimulatedProcess;
import dev.dedalus.transfer.SnapshotServer;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs the {@link SnapshotServer} of a running node, for as long as the node has power. */
final class SimulatedSource implements PausableNode {
  private final SimulatedScheduler scheduler;
  private final SimulatedPort port;
  private final SimulatedDataNetwork network;
  private final SimulatedPlan plan;
  private final PhysicalNode node;
  private final MemoryWal wal;
  private final Consumer<MigrationEvents.Event> events;
  private final SplittableRandom random;
  private SimulatedProcess process;
  private Set<MemoryWal.ShardRow> rowsAtLastCut = Set.of();
  private int restarts;
  private boolean serving;

  SimulatedSource(
      SimulatedScheduler scheduler,
      SimulatedPort port,
      SimulatedDataNetwork network,
      SimulatedPlan plan,
      PhysicalNode node,
      Consumer<MigrationEvents.Event> events,
      SplittableRandom random) {
    this.scheduler = scheduler;
    this.port = port;
    this.network = network;
    this.plan = plan;
    this.node = node;
    this.wal = plan.log(node);
    this.events = events;
    this.random = random;
    this.process = scheduler.process();
    supervise();
  }

  PhysicalNode node() {
    return node;
  }

  SimulatedPort port() {
    return port;
  }

  /** Returns the rows at the latest pause, from a model that does not use the copy. */
  Set<MemoryWal.ShardRow> rowsAtLastCut() {
    return rowsAtLastCut;
  }

  /** Ends the server if the node has lost power, and starts it if the node is up. */
  void supervise() {
    if (wal.disk().hasFailed()) {
      plan.restart(node);
    }
    if (serving && (plan.isDown(node) || wal.restarts() != restarts)) {
      serving = false;
      process.kill(random.nextBoolean());
      events.accept(MigrationEvents.Event.OLD_NODE_FAILS);
    }
    if (!serving && !plan.isDown(node)) {
      serving = true;
      restarts = wal.restarts();
      process = scheduler.process();
      var listener = port.listen(process);
      var sessions = process.singleThread();
      var direct = network.of("source-" + node.name(), process);
      process.start(() -> SnapshotServer.serve(listener, this, direct, sessions));
    }
  }

  @Override
  public CompletableFuture<Copy> pause(Extent extent) {
    Set<MemoryWal.ShardRow> rows = wal.shardRows();
    if (extent == Extent.CHANGES && !rowsAtLastCut.containsAll(rows)) {
      events.accept(MigrationEvents.Event.DELTA_INSERTS);
    }
    if (extent == Extent.CHANGES && !rows.containsAll(rowsAtLastCut)) {
      events.accept(MigrationEvents.Event.DELTA_DELETES);
    }
    rowsAtLastCut = rows;
    return wal.pause(extent);
  }

  @Override
  public Optional<String> unready() {
    return plan.isReady(node) ? Optional.empty() : Optional.of("is not ready");
  }

  @Override
  public void resume() {
    if (serving) {
      wal.resume();
    }
  }

  @Override
  public void endCopies() {
    // A server that has lost power cannot clean up while its thread unwinds.
    if (serving) {
      wal.endCopies();
    }
  }
}

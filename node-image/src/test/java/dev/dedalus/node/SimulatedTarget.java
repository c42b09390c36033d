package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageEnvironment;
import dev.dedalus.storage.StorageRole;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.transfer.RestoreDirectory;
import dev.dedalus.transfer.RestoreReceiver;
import dev.dedalus.transfer.RowAssignment;
import dev.dedalus.transfer.SimulatedDataNetwork;
import dev.dedalus.transfer.SimulatedPort;
import dev.dedalus.transfer.SimulatedScheduler;
import dev.dedalus.transfer.SimulatedScheduler.SimulatedProcess;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.RecordedRows;
import dev.dedalus.wal.SimulatedDisk;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A node of the new plan, from the start of its process to its first step. It makes the calls of
 * {@link NodeStartup} and {@link RestorePhase}, and is restarted if it exits or loses power.
 */
final class SimulatedTarget implements RestoreDirectory, StorageEnvironment {
  /** The ID of every simulated migration. */
  static final String ID = "a0b1c2d3e4f5";

  private static final long START_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final SimulatedScheduler scheduler;
  private final Placement placement;
  private final PhysicalNode node;
  private final BooleanSupplier committed;
  private final LongSupplier nowMillis;
  private final SplittableRandom random;
  private final SimulatedDisk disk;
  private final SimulatedPort port;
  private final SimulatedDataNetwork network;
  private SimulatedProcess process;
  private Optional<RecordedRows> loaded = Optional.empty();
  private boolean exited;

  SimulatedTarget(
      SimulatedScheduler scheduler,
      SimulatedDataNetwork network,
      Placement placement,
      PhysicalNode node,
      BooleanSupplier committed,
      LongSupplier nowMillis,
      SplittableRandom random) {
    this.scheduler = scheduler;
    this.network = network;
    this.placement = placement;
    this.node = node;
    this.committed = committed;
    this.nowMillis = nowMillis;
    this.random = random;
    this.disk = new SimulatedDisk(512, random.nextLong());
    this.port = new SimulatedPort(scheduler);
    this.process = start();
  }

  PhysicalNode node() {
    return node;
  }

  SimulatedDisk disk() {
    return disk;
  }

  SimulatedPort port() {
    return port;
  }

  /** Returns what the node has passed to its engine, once it is about to run its first step. */
  Optional<RecordedRows> loaded() {
    return loaded;
  }

  /** Restarts the process if it has exited or lost power, and returns whether it lost power. */
  boolean supervise() {
    boolean failed = disk.hasFailed();
    if (failed || exited) {
      process.kill(failed && random.nextBoolean());
      if (failed) {
        disk.restart();
      }
      exited = false;
      loaded = Optional.empty();
      process = start();
    }
    return failed;
  }

  private SimulatedProcess start() {
    SimulatedProcess started = scheduler.process();
    started.start(this::run);
    return started;
  }

  private void run() throws IOException {
    scheduler.sleep(random.nextInt(4) * START_NANOS_MAX / 4);
    Optional<DeltaReceiver> deltas = restore();
    NodeStorage storage =
        new NodeStorage(disk, StorageRole.of(placement, node, 1), random, line -> {});
    // The WAL is never closed. It starts no thread, because the deltas fit into one segment.
    NodeWal wal = NodeWal.open(storage, this, placement, node, "", line -> {});
    assertEquals(Optional.empty(), storage.status().loss(), node.name());
    deltas.ifPresent(wal::follow);
    var _ = wal.begin(nowMillis.getAsLong());
    RecordedRows rows = new RecordedRows();
    try {
      wal.restore(rows);
      loaded = Optional.of(rows);
    } catch (IOException aborted) {
      if (deltas.isEmpty()) {
        throw aborted;
      }
      exited = true;
    }
  }

  private Optional<DeltaReceiver> restore() throws IOException {
    // The record of the commit may reach a node late, or never.
    if (committed.getAsBoolean() && random.nextBoolean()) {
      RestoreReceiver.complete(this);
    } else if (RestoreReceiver.isAwaited(this, false)) {
      RowAssignment assignment = new RowAssignment(placement, node, "");
      RestoreReceiver receiver =
          new RestoreReceiver(
              port.listen(process),
              this,
              assignment,
              ID,
              network.of(node.name(), process),
              process);
      Optional<DeltaReceiver> deltas = receiver.await();
      if (deltas.isPresent()) {
        deltas.get().closeWith(receiver);
        return deltas;
      }
      receiver.close();
    }
    return Optional.empty();
  }

  @Override
  public Disk lock() {
    return disk;
  }

  @Override
  public Disk share() {
    return disk;
  }

  @Override
  public boolean hasStarted() {
    return false;
  }

  @Override
  public boolean isRestored() {
    return true;
  }

  @Override
  public void awaitAcceptance(StorageStatus lost) {
    throw new AssertionError(node.name() + " reports a loss: " + lost.message());
  }
}

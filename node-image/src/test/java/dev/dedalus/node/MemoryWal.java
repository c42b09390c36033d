package dev.dedalus.node;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cutover.Fence;
import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.transfer.PausableNode;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.DurableStateModel;
import dev.dedalus.wal.RecordedRows;
import dev.dedalus.wal.SimulatedDisk;
import dev.dedalus.wal.WalSettings;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** The WAL of a node on an in-memory disk that can lose power. */
final class MemoryWal implements DurabilityBarrier, PausableNode {
  private static final long FILE_BYTES = 256 * 1024;

  private final WalSchema kept;
  private final SimulatedDisk disk;
  private final ChangeBuffer changes = new ChangeBuffer();
  private WriteAheadLog log;
  private final DurableStateModel stands = new DurableStateModel();
  private byte[] written = {};
  private long lifeMillis;
  private Optional<RecordedRows> loaded = Optional.empty();
  private Fence fence;
  private boolean forgetsFences;
  private int restarts;
  private volatile boolean paused;

  MemoryWal(Placement placement, PhysicalNode node, SimulatedDisk disk) throws IOException {
    this.kept = WalSchema.of(placement, node, "");
    this.disk = disk;
    this.log = open();
    this.fence = Fence.on(disk);
    log.restore(stands::take);
    begin();
  }

  /** The rows of {@code init} are written with the first step. */
  private void begin() {
    if (log.isNew()) {
      kept.begin(changes::add);
    }
  }

  private WriteAheadLog open() throws IOException {
    return new WriteAheadLog(
        disk,
        kept.owner(),
        new WalSettings(
            FILE_BYTES,
            because -> {
              throw because;
            },
            Runnable::run,
            line -> assertTrue(line.contains("torn write"), line)));
  }

  SimulatedDisk disk() {
    return disk;
  }

  /** When the latest life began that the log knows of; 0: none. */
  long lifeMillis() {
    return Math.max(0, log.lifeMillis());
  }

  /** The power is back: the log has what it had when something left the node last, or more. */
  void restart() throws IOException {
    disk.restart();
    restarts++;
    paused = false;
    changes.clear();
    log = open();
    fence = forgetsFences ? Fence.inMemory() : Fence.on(disk);
    DurableStateModel found = new DurableStateModel();
    log.restore(found::take);
    if (!found.equals(stands)) {
      try {
        stands.take(written);
      } catch (MalformedFrameException wrong) {
        throw new AssertionError(wrong);
      }
      assertEquals(stands, found, kept.owner().node());
    }
    written = new byte[0];
    begin();
  }

  /** Returns the fence of the current incarnation. */
  Fence fence() {
    return fence;
  }

  /** Makes the mistake of not reading the fence after a restart. */
  void forgetFences() {
    forgetsFences = true;
  }

  /** Returns how often the power has come back. */
  int restarts() {
    return restarts;
  }

  /** Returns whether the current incarnation has written to the WAL. */
  boolean hasWritten() {
    return lifeMillis <= log.lifeMillis();
  }

  @Override
  public boolean isPaused() {
    return paused;
  }

  /** A durable row of one shard. */
  record ShardRow(Shard shard, Fact fact) {
    @Override
    public String toString() {
      return shard.count() == 1 ? fact.toString() : shard.index() + ":" + fact;
    }
  }

  /** Returns the durable rows as text, according to the model. */
  SortedSet<String> rows() {
    return shardRows().stream().map(ShardRow::toString).collect(toCollection(TreeSet::new));
  }

  /** Returns the durable rows of all hosted shards, according to the model. */
  Set<ShardRow> shardRows() {
    Set<ShardRow> rows = new LinkedHashSet<>();
    try {
      stands.handOut((number, comes, row) -> {
        LoggedRelation relation = kept.relations().get(kept.relationOf(number));
        Fact fact = new Fact(relation.relation().name(), relation.rows().read(row));
        rows.add(new ShardRow(kept.shardOf(number), fact));
      });
    } catch (MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
    return rows;
  }

  /** Starts the first incarnation with a migration's rows and deltas, which must match the disk. */
  void startWith(RecordedRows rows) throws IOException {
    DurableStateModel inMemory = new DurableStateModel();
    rows.replay(inMemory::take);
    assertEquals(stands, inMemory, kept.owner().node());
    loaded = Optional.of(rows);
  }

  @Override
  public CompletableFuture<Copy> pause(Extent extent) {
    paused = true;
    try {
      return CompletableFuture.completedFuture(
          new Copy(extent == Extent.ALL ? log.copy() : log.changes()));
    } catch (IOException wrong) {
      return CompletableFuture.failedFuture(wrong);
    }
  }

  @Override
  public void resume() {
    paused = false;
  }

  @Override
  public void endCopies() {
    log.endCopies();
  }

  /** Hands out what the log has. */
  void restore(DurableRowSink to) throws IOException {
    if (loaded.isPresent()) {
      loaded.get().replay(to);
      loaded = Optional.empty();
      return;
    }
    log.restore(to);
    if (log.isNew()) {
      kept.begin(to);
    }
  }

  @Override
  public void startLife(long startMillis) {
    lifeMillis = startMillis;
  }

  @Override
  public Optional<WalSchema> schema() {
    return Optional.of(kept);
  }

  @Override
  public Optional<ChangeBuffer> changes() {
    return Optional.of(changes);
  }

  @Override
  public void endPass(MessageSender sender) {
    try {
      if (!changes.isEmpty() || lifeMillis > log.lifeMillis()) {
        written = DurableStateModel.copy(changes);
        log.write(changes, lifeMillis);
        stands.take(written);
      }
    } catch (IOException | MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
    sender.flush();
  }
}

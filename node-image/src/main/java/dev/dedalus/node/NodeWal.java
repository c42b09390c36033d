package dev.dedalus.node;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageEnvironment;
import dev.dedalus.timer.Clock;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.transfer.PausableNode;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.DurableRowSource;
import dev.dedalus.wal.PreparedFile;
import dev.dedalus.wal.SegmentHeader;
import dev.dedalus.wal.SnapshotFile;
import dev.dedalus.wal.WalCounters;
import dev.dedalus.wal.WalSettings;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Connects a node's step loop to its WAL. The {@link WalWriter} appends the changes of passes, as
 * {@link GroupCommit} directs. Another thread writes snapshots and copies.
 */
public final class NodeWal implements DurabilityBarrier, PausableNode {
  private static final int CLOSE_SECONDS_MAX = 2;
  private static final int WRITES_SECONDS_MAX = 10;

  private final ExecutorService writerThread = daemonThread("log");
  private final WalWriter writer = new WalWriter(writerThread, Clock.SYSTEM);
  private final ExecutorService others = daemonThread("snapshots");
  private final GroupCommit commit = new GroupCommit(this::startWrite);
  private final ChangeBuffer changes = commit.changes();
  private final WalSchema kept;
  private final Optional<NodeStorage> storage;
  private final boolean isNew;
  private final WriteAheadLog log;
  private Executor loop = Runnable::run;
  private Runnable resumed = () -> {};
  private Consumer<Throwable> failed = reason -> {};
  private final DiskSpaceWait space;
  private Optional<DeltaReceiver> late = Optional.empty();
  private boolean standing;
  private Optional<Runnable> wanted = Optional.empty();
  private boolean broken;
  private LongConsumer durable = offset -> {};

  private interface Opener {
    WriteAheadLog open(SegmentHeader header, WalSettings settings) throws IOException;
  }

  private NodeWal(
      Optional<NodeStorage> storage, Opener opener, WalSchema kept, Consumer<String> say)
      throws IOException {
    this.kept = kept;
    this.storage = storage;
    this.space = new DiskSpaceWait(storage, say);
    this.log =
        opener.open(kept.owner(), new WalSettings(WalSettings.FILE_BYTES, space, others, say));
    this.isNew = log.isNew();
    log.allowOverflow(changes);
    space.ended();
  }

  /**
   * Opens the WAL of a node whose directory cannot have been lost, such as a temporary one.
   *
   * @param plan the plan's nodes hash, which covers what its nodes run
   * @param say receives log messages
   * @throws IOException if another process has locked the WAL, or it cannot be read or written
   */
  public static NodeWal open(
      Path folder, Placement placement, PhysicalNode node, String plan, Consumer<String> say)
      throws IOException {
    return new NodeWal(
        Optional.empty(),
        (header, settings) -> new WriteAheadLog(DirectoryDisk.await(folder), header, settings),
        WalSchema.of(placement, node, plan),
        say);
  }

  /** Opens the WAL of a node, or a blank one after a loss. May block until a decision is made. */
  static NodeWal open(
      NodeStorage storage,
      StorageEnvironment environment,
      Placement placement,
      PhysicalNode node,
      String plan,
      Consumer<String> say)
      throws IOException {
    return new NodeWal(
        Optional.of(storage),
        (header, settings) -> storage.open(header, settings, environment),
        WalSchema.of(placement, node, plan),
        say);
  }

  /** Returns the node's directory, if losses are tracked. */
  Optional<NodeStorage> storage() {
    return storage;
  }

  /** Reports the durable offset now, and on the node's thread after each write of a pass. */
  void reportOffsets(LongConsumer to) {
    durable = to;
    to.accept(log.offset());
  }

  /**
   * Starts an incarnation that is later than all earlier ones, and makes it durable so that no
   * later process reuses it. For a new WAL, the same write stores the {@code init} rows. Later
   * incarnations start from the durable state instead.
   *
   * @param nowMillis the wall-clock time
   * @return the incarnation's start time in milliseconds
   */
  public long begin(long nowMillis) throws IOException {
    long lifeMillis = Math.max(nowMillis, log.lifeMillis() + 1);
    if (isNew) {
      kept.begin(changes::add);
    }
    log.write(changes, lifeMillis);
    commit.startWrittenLife(lifeMillis);
    return lifeMillis;
  }

  /** Returns whether the node's thread waits for the disk, which a restart would not cure. */
  boolean blocksNode() {
    return writer.blocksCaller();
  }

  /** Returns the writer thread. */
  Thread thread() {
    return CompletableFuture.supplyAsync(Thread::currentThread, writer).join();
  }

  /** Connects the WAL to the node's event loop and its callbacks. */
  void attach(Executor to, Runnable resume, Consumer<Throwable> fail) {
    loop = to;
    resumed = resume;
    failed = fail;
  }

  /** Makes the node apply the deltas of a live migration before it starts. */
  void follow(DeltaReceiver rows) {
    late = Optional.of(rows);
  }

  /** Returns the live migration of which the node is a target, if any. */
  Optional<DeltaReceiver> migration() {
    return late;
  }

  /** Passes the node's initial rows to a sink. Blocks until the cutover in a live migration. */
  void restore(DurableRowSink to) throws IOException {
    log.restore(to);
    if (isNew) {
      kept.begin(to);
    }
    if (late.isPresent()) {
      new DeltaApplier(log, to).await(late.get());
    }
  }

  /**
   * Waits until the writer thread has nothing left to write. Called on the node's thread.
   *
   * @return false if that took too long, for example because the disk is full
   */
  boolean awaitWrites() {
    return CompletableFuture.supplyAsync(() -> !broken, writer)
        .completeOnTimeout(false, WRITES_SECONDS_MAX, TimeUnit.SECONDS)
        .join();
  }

  /**
   * Discards the changes that have not been written, and passes the durable rows to a sink. {@link
   * #awaitWrites} must have succeeded.
   */
  void replay(DurableRowSink to) throws IOException {
    changes.clear();
    log.replay(to);
  }

  WriteAheadLog log() {
    return log;
  }

  /** Returns the rows that are durable now, while the node keeps running. Thread-safe. */
  CompletableFuture<SnapshotFile> snapshot() {
    record Started(CompletableFuture<SnapshotFile> rows) {}
    return betweenPasses(() -> new Started(log.snapshot())).thenCompose(Started::rows);
  }

  /** Writes rows that do not come from a step, and clears the buffer. Thread-safe. */
  CompletableFuture<?> append(ChangeBuffer rows) {
    return betweenPasses(() -> writeOutsidePass(rows));
  }

  /**
   * Durably replaces all rows by the {@code init} rows. Blocks the node's thread. Unless the call
   * throws an exception, the caller must start a new incarnation before the next pass.
   *
   * @param current the node's durable rows
   * @throws IOException if the WAL is unchanged, or if it is broken and the node exits
   */
  void clear(DurableRowSource current) throws IOException {
    writeBlocking(deletions -> {
      // The current rows reflect the passes that overlapped the last write.
      changes.moveTo(deletions);
      current.handOut((relation, comes, row) -> deletions.add(relation, false, row));
      kept.begin(deletions::add);
    });
  }

  /** Produces changes that do not come from a pass. */
  interface ChangeSource {
    void addTo(ChangeBuffer changes) throws IOException;
  }

  /** Makes changes durable between two passes, like {@link #clear}. */
  void writeBlocking(ChangeSource source) throws IOException {
    if (standing || !awaitWrites()) {
      throw new IOException("its WAL is being copied, or a write is stalled");
    }
    ChangeBuffer rows = new ChangeBuffer();
    log.allowOverflow(rows);
    source.addTo(rows);
    try {
      var _ = onWriter(() -> writeOutsidePass(rows)).join();
    } catch (CompletionException failure) {
      throw new IOException("it cannot write to its disk", failure);
    }
  }

  private ChangeBuffer writeOutsidePass(ChangeBuffer rows) throws IOException {
    if (!rows.isEmpty()) {
      log.write(rows, log.lifeMillis());
    }
    return rows;
  }

  /** Goes through the node's thread, so that a task never overlaps a {@link #replay}. */
  private <T> CompletableFuture<T> betweenPasses(Callable<T> task) {
    return CompletableFuture.completedFuture(task).thenComposeAsync(this::onWriter, loop);
  }

  /** Runs a task on the writer thread. If the task fails, the node must exit. */
  private <T> CompletableFuture<T> onWriter(Callable<T> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    writer.execute(() -> {
      try {
        if (broken) {
          throw new IOException("an earlier write to the WAL has failed");
        }
        result.complete(task.call());
      } catch (Exception | Error reason) {
        fail(reason);
        result.completeExceptionally(reason);
      }
    });
    return result;
  }

  WalCounters counters() {
    return log.counters();
  }

  @Override
  public long recoveredBytesMax() {
    return log.recoveredBytesMax();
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
  public Optional<String> waitsFor() {
    return space.waitsFor();
  }

  @Override
  public boolean isWriting() {
    return commit.isWriting() || standing;
  }

  @Override
  public boolean isPaused() {
    return standing;
  }

  @Override
  public boolean tryOverlap(MessageSender sender) {
    return !standing && commit.tryOverlap(sender);
  }

  @Override
  public boolean hasOverlapped() {
    return commit.hasOverlapped();
  }

  @Override
  public void startLife(long startMillis) {
    commit.startLife(startMillis);
  }

  @Override
  public void endPass(MessageSender sender) {
    commit.endPass(sender);
  }

  private void startWrite(ChangeBuffer rows, long life, Runnable whenDurable) {
    writer.write(
        rows.size(),
        () -> !broken && log.fitsInSegment(rows),
        () -> write(() -> log.write(rows, life), whenDurable));
  }

  @Override
  public void prepare(MessageSender sender, long number) {
    commit.endPassWith(
        (rows, _, whenDurable) ->
            writer.execute(() -> write(() -> log.prepare(rows, number), whenDurable)),
        sender);
  }

  @Override
  public Optional<PreparedFile> prepared() {
    return Optional.of(log.prepared());
  }

  private interface Write {
    void run() throws IOException;
  }

  private void write(Write write, Runnable whenDurable) {
    try {
      write.run();
      space.ended();
    } catch (IOException | RuntimeException | Error reason) {
      fail(reason);
      return;
    }
    long offset = log.offset();
    loop.execute(() -> {
      durable.accept(offset);
      whenDurable.run();
      written();
    });
  }

  /**
   * Called when no write is in flight. Resumes passes, or starts the copy if the node is paused.
   */
  private void written() {
    if (standing) {
      wanted.ifPresent(writer::execute);
      wanted = Optional.empty();
    } else {
      resumed.run();
    }
  }

  @Override
  public CompletableFuture<Copy> pause(Extent rows) {
    if (storage.flatMap(own -> own.status().loss()).isPresent()) {
      // A node that starts from the copy would take the incomplete state for an intact one.
      return CompletableFuture.failedFuture(
          new IOException("it has lost its disk, and has not recovered its data"));
    }
    return pauseEvenIfRecovering(rows);
  }

  @Override
  public CompletableFuture<Copy> pauseEvenIfRecovering(Extent rows) {
    CompletableFuture<Copy> copy = new CompletableFuture<>();
    loop.execute(() -> {
      standing = true;
      wanted = Optional.of(() -> copy(copy, rows));
      if (!commit.isWriting()) {
        written();
      }
    });
    return copy;
  }

  private void copy(CompletableFuture<Copy> copy, Extent rows) {
    try {
      copy.complete(new Copy(rows == Extent.ALL ? log.copy() : log.changes()));
    } catch (IOException | RuntimeException | Error reason) {
      copy.completeExceptionally(reason);
      fail(reason);
    }
  }

  @Override
  public void resume() {
    loop.execute(() -> {
      standing = false;
      if (!commit.isWriting()) {
        written();
      }
    });
  }

  @Override
  public void endCopies() {
    log.endCopies();
  }

  private void fail(Throwable reason) {
    broken = true;
    loop.execute(() -> failed.accept(reason));
  }

  @Override
  public void rest() {
    if (!commit.isWriting()) {
      writer.execute(this::writeRest);
    }
  }

  /** Writes the idle marker, unless an earlier write has failed. */
  private void writeRest() {
    try {
      if (!broken) {
        log.rest();
      }
    } catch (IOException reason) {
      fail(reason);
    }
  }

  /** Waits up to two seconds for a write in progress, and unlocks the directory. */
  @Override
  public void close() {
    space.close();
    writer.execute(this::writeRest);
    writerThread.shutdown();
    try {
      if (!writerThread.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
        var _ = writerThread.shutdownNow();
      }
    } catch (InterruptedException again) {
      Thread.currentThread().interrupt();
    }
    var _ = others.shutdownNow();
    storage.ifPresent(NodeStorage::close);
    try {
      log.close();
    } catch (IOException ignored) {
      // Every change that a sent message depends on has already been fsynced.
    }
  }

  /** Waits until no thread of this closed WAL can touch the directory any more. */
  void awaitClosed() {
    writerThread.close();
    others.close();
  }

  private static ExecutorService daemonThread(String name) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
  }
}

package dev.dedalus.wal;

import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.wal.BlockFormat.Kind;
import io.netty.buffer.ByteBuf;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The write-ahead log (WAL) that holds a node's durable state (docs/internals/wal.md). One thread
 * writes the WAL. Another thread compacts complete segments into snapshots.
 */
public final class WriteAheadLog implements Closeable {

  private final Disk disk;
  private final SegmentHeader header;
  private final WalSettings settings;
  private final WalCounters counters = new WalCounters();
  private final WalRecovery recovery;
  private final Optional<WalRecovery.Found> found;
  private final CompactionScheduler snapshots;
  private final PreallocatedSegment preallocated;
  private final DurableSize durableSize = new DurableSize();
  private final AtomicBoolean reclaiming = new AtomicBoolean();
  private final AtomicLong overflows = new AtomicLong();
  private volatile boolean stalled;
  private ActiveSegment active;
  private volatile long lifeMillis;
  private boolean marked;
  private boolean hasUnrecordedInputs;

  /**
   * Opens the WAL in a directory, or creates one if the directory has none.
   *
   * @param header identifies the node that must own the WAL. The WAL retains the recorded external
   *     inputs that this header lacks.
   * @throws UnreadableWalException if the WAL is corrupt, or has another owner or other external
   *     inputs; no file has been changed
   */
  public WriteAheadLog(Disk disk, SegmentHeader header, WalSettings settings) throws IOException {
    this(disk, header, settings, WalFloor.NONE);
  }

  /** Opens the WAL, and treats one that contains less than the floor as damaged. */
  public WriteAheadLog(Disk disk, SegmentHeader header, WalSettings settings, WalFloor floor)
      throws IOException {
    this.disk = disk;
    this.settings = settings;
    this.recovery = new WalRecovery(disk, settings.say());
    this.found = recovery.find();
    ExternalInputs recorded = found.map(one -> one.owner().inputs()).orElse(header.inputs());
    this.header = header.withInputs(header.inputs().orElse(recorded));
    this.hasUnrecordedInputs = !this.header.inputs().equals(recorded);
    this.preallocated = new PreallocatedSegment(disk, settings.fileBytes());
    this.snapshots =
        new CompactionScheduler(
            disk,
            preallocated,
            settings,
            durableSize,
            found.map(WalRecovery.Found::last).orElse(1L));
    this.lifeMillis = found.map(WalRecovery.Found::lifeMillis).orElse(Long.MIN_VALUE);
    if (found.isPresent()) {
      require(found.get().owner());
      floor.require(disk, found.get());
      SegmentTail.rewrite(disk, found.get().last(), found.get().end());
      // The previous process may have renamed a file without completing the directory's fsync.
      disk.force();
    }
    snapshots.clean(found.flatMap(WalRecovery.Found::snapshot));
    this.active = tail();
  }

  private void require(SegmentHeader before) throws UnreadableWalException {
    if (!before.withInputs(header.inputs()).equals(header)) {
      throw new UnreadableWalException(
          "%s contains the WAL of %s, but this node is %s"
              .formatted(disk, before.describe(), header.describe()));
    }
    requireInputs(header.inputs(), before.inputs());
  }

  /** Requires that rules with these external inputs may continue from this WAL. */
  public void requireInputs(ExternalInputs own) throws UnreadableWalException {
    requireInputs(own, header.inputs());
  }

  private void requireInputs(ExternalInputs own, ExternalInputs recorded)
      throws UnreadableWalException {
    Optional<String> mismatch = own.mismatch(recorded, "the WAL in " + disk + " was written with");
    if (mismatch.isPresent()) {
      throw new UnreadableWalException(mismatch.get());
    }
  }

  /** Only a new segment gets a new header. A full disk must not prevent a start. */
  private void recordInputs() throws IOException {
    hasUnrecordedInputs = false;
    try {
      preallocated.prepare();
    } catch (IOException noRoom) {
      return;
    }
    continueIn(active.next(header.write(lifeMillis), 0));
  }

  private ActiveSegment tail() throws IOException {
    if (found.isEmpty()) {
      return ActiveSegment.begin(
          disk, preallocated, this::awaitSpace, 1, header.write(lifeMillis), 0);
    }
    WalRecovery.Found before = found.get();
    if (before.unmarked().isPresent()) {
      SegmentTail.markContinued(disk, before.last() - 1, before.unmarked().get());
    }
    if (!before.isFull()) {
      return ActiveSegment.of(disk, preallocated, this::awaitSpace, before.last(), before.end());
    }
    ActiveSegment next =
        ActiveSegment.begin(
            disk, preallocated, this::awaitSpace, before.last() + 1, header.write(lifeMillis), 0);
    SegmentTail.markContinued(disk, before.last(), before.end());
    return next;
  }

  private void awaitSpace(IOException because) throws IOException {
    stalled = true;
    reclaim(snapshots::diskFull);
    settings.room().await(because);
  }

  /** Submits a task that frees space, unless one is already waiting or running. */
  private void reclaim(Runnable task) {
    if (reclaiming.compareAndSet(false, true)) {
      submit(() -> {
        try {
          task.run();
        } finally {
          reclaiming.set(false);
        }
      });
    }
  }

  private void submit(Runnable task) {
    try {
      settings.others().execute(task);
    } catch (RejectedExecutionException closed) {
      // The WAL is closing, and the next process frees the space.
    }
  }

  /**
   * Measures the disk, and starts a compaction that a restart or a lack of space has delayed. Any
   * thread may call this method.
   */
  public Disk.Space checkSpace() throws IOException {
    Disk.Space space = disk.space();
    if (snapshots.isRetryDue(space.freeBytes())) {
      reclaim(snapshots::compactIfDue);
    }
    return space;
  }

  /** Returns whether a write or a compaction lacks space. Any thread may call this method. */
  public boolean isShortOfSpace() {
    return stalled || snapshots.isShortOfSpace();
  }

  /** Returns the size of a snapshot of the current state. Any thread may call this method. */
  public long durableBytes() {
    return durableSize.bytes();
  }

  /**
   * Returns a number that increases with every block. Once the WAL is open or a write has returned,
   * no crash can make the number smaller again.
   */
  public long offset() {
    return active.offset();
  }

  /** Returns whether the WAL was opened from a snapshot of restored rows. */
  public boolean hasFirstSnapshot() {
    return found.flatMap(WalRecovery.Found::snapshot).equals(Optional.of(1L));
  }

  /** Returns whether the WAL had never held a row when opened, not even one from {@code init}. */
  public boolean isNew() {
    return !found.map(WalRecovery.Found::hadRows).orElse(false);
  }

  /**
   * Returns the start time of the latest incarnation in milliseconds, or {@code Long.MIN_VALUE} if
   * there has been none.
   */
  public long lifeMillis() {
    return lifeMillis;
  }

  /** Returns the greatest encoded size that the rows reach during {@link #restore}. */
  public long recoveredBytesMax() {
    return recovery.rowBytesMax();
  }

  /** Replays the recovered snapshot and segments into a sink. */
  public void restore(DurableRowSink to) throws IOException {
    if (found.isPresent()) {
      long[] bytes = {0};
      DurableRowSink counting =
          (relation, comes, row) -> {
            bytes[0] += (comes ? 1L : -1L) * (ChangeCursor.HEAD + row.left());
            to.row(relation, comes, row);
          };
      snapshots.withoutDeletions(hasDeleted -> {
        if (hasDeleted) {
          replay(counting);
        } else {
          recovery.restore(found.get(), counting);
        }
      });
      durableSize.recovered(bytes[0]);
    }
  }

  /**
   * Replays everything that is durable now into a sink. No write may be in progress.
   *
   * @throws UnreadableWalException if the files no longer contain all that was written
   */
  public void replay(DurableRowSink to) throws IOException {
    snapshots.withoutDeletions(_ -> {
      WalRecovery current = new WalRecovery(disk, settings.say());
      Optional<WalRecovery.Found> intact =
          current
              .find()
              .filter(
                  now -> now.last() == active.log() && now.end().position() == active.position());
      if (intact.isEmpty()) {
        throw new UnreadableWalException(
            disk + " no longer contains the last block that this process wrote");
      }
      current.restore(intact.get(), to);
    });
  }

  /** Starts a bulk load of initial rows. The WAL must not contain any rows yet. */
  public InitialSnapshot begin() throws IOException {
    return new InitialSnapshot(disk, header.write(lifeMillis));
  }

  /** Returns the counters, which any thread may read. */
  public WalCounters counters() {
    return counters;
  }

  /**
   * Lets a buffer stream large changes to this WAL's directory. The thread that fills the buffer
   * writes them, and they become part of the WAL only in {@link #write}.
   */
  public void allowOverflow(ChangeBuffer changes) {
    allowOverflow(changes, Math.min(settings.fileBytes(), MemoryBudget.PROCESS.changeBytes()));
  }

  void allowOverflow(ChangeBuffer changes, long heldBytesMax) {
    changes.overflowTo(this::newOverflow, heldBytesMax, this::awaitSpace);
  }

  private OverflowSegment newOverflow() {
    return new OverflowSegment(
        disk, WalFileNames.overflow(overflows.incrementAndGet()), header.write(lifeMillis));
  }

  /** Durably stores changes as the {@link PreparedFile}, and clears the buffer. */
  public void prepare(ChangeBuffer changes, long number) throws IOException {
    OverflowSegment file = Objects.requireNonNullElseGet(changes.takeOverflow(), this::newOverflow);
    appendWhenThereIsSpace(file, changes.block(), Kind.CHANGES);
    appendWhenThereIsSpace(file, PreparedFile.end(number), Kind.END);
    file.finish();
    file.renameTo(WalFileNames.PREPARED);
    counters.forces.increment();
    stalled = false;
    changes.clear();
  }

  /** Returns the file that {@link #prepare} writes. */
  public PreparedFile prepared() {
    return new PreparedFile(disk);
  }

  /**
   * Appends changes atomically, fsyncs them, and clears the buffer.
   *
   * @param life the start time in milliseconds of the incarnation that made the changes
   * @throws IOException if the changes may not be durable; the node must stop
   */
  public void write(ChangeBuffer changes, long life) throws IOException {
    if (hasUnrecordedInputs) {
      recordInputs();
    }
    long before = System.nanoTime();
    if (life > lifeMillis) {
      lifeMillis = life;
      changes.life(life);
    }
    OverflowSegment overflow = changes.takeOverflow();
    if (overflow == null) {
      writeBlock(changes);
    } else if (overflow.changeBytes() + changes.size() <= settings.fileBytes()) {
      writeSpilledBlock(overflow, changes);
    } else {
      writeSegment(overflow, changes);
    }
    if (stalled) {
      stalled = false;
    }
    if (changes.hasPrepared()) {
      disk.delete(WalFileNames.PREPARED);
    }
    counters.forces.increment();
    changes.clear();
    long nanos = System.nanoTime() - before;
    counters.nanos.add(nanos);
    counters.latency.add(nanos);
    marked = false;
  }

  /** Returns whether writing these changes needs no new segment, and so never waits for space. */
  public boolean fitsInSegment(ChangeBuffer changes) {
    return active.fits((long) changes.size() + BlockFormat.SECTOR);
  }

  private void writeBlock(ChangeBuffer changes) throws IOException {
    long bytes = changes.block().writerIndex();
    if (!active.fits(bytes)) {
      continueIn(active.next(header.write(lifeMillis), bytes));
    }
    active.write(changes.block());
    counters.bytes.add(changes.block().readableBytes());
    durableSize.changed(changes.growthBytes());
  }

  /** A copy costs less than a segment of its own, which needs about ten fsyncs. */
  private void writeSpilledBlock(OverflowSegment spilled, ChangeBuffer changes) throws IOException {
    long bytes = spilled.changeBytes() + changes.block().writerIndex();
    if (!active.fits(bytes)) {
      continueIn(active.next(header.write(lifeMillis), bytes));
    }
    active.write(spilled, changes.block());
    spilled.discard();
    counters.bytes.add(BlockFormat.sectors(bytes));
    durableSize.changed(changes.growthBytes());
  }

  private void writeSegment(OverflowSegment overflow, ChangeBuffer changes) throws IOException {
    appendWhenThereIsSpace(overflow, changes.block(), Kind.CHANGES);
    appendWhenThereIsSpace(overflow, BlockWriter.first(new byte[0]), Kind.END);
    overflow.finish();
    ActiveSegment next = active.nextAfter(overflow, header.write(lifeMillis));
    counters.bytes.add(overflow.end().size());
    durableSize.segmentStarted(next.log() - 1);
    durableSize.changed(changes.growthBytes());
    continueIn(next);
  }

  private void appendWhenThereIsSpace(OverflowSegment overflow, ByteBuf block, Kind kind)
      throws IOException {
    while (true) {
      try {
        overflow.append(block, kind);
        return;
      } catch (IOException full) {
        awaitSpace(full);
      }
    }
  }

  private void continueIn(ActiveSegment segment) {
    active = segment;
    long number = segment.log();
    durableSize.segmentStarted(number);
    settings.others().execute(() -> snapshots.segmentStarted(number));
  }

  /**
   * Copies the current durable state in the background. Writes may continue meanwhile.
   *
   * @return a future file with all rows, which the caller must close. If the disk is full, the
   *     future fails and the WAL remains usable.
   * @throws IOException if the state of the WAL is unknown; the node must stop
   */
  public CompletableFuture<Disk.DiskFile> copy() throws IOException {
    return copy(snapshots::before);
  }

  /** Like {@link #copy}, but returns the rows, and has no effect on {@link #changes}. */
  public CompletableFuture<SnapshotFile> snapshot() throws IOException {
    return copy(snapshots::rowsBefore);
  }

  /**
   * Copies the changes since the last copy or the last call of this method, in the background.
   * Clients wait for the last delta of a migration, so this starts no segment and needs no fsync.
   *
   * @return a future file with each row that was inserted or deleted, except most rows that were
   *     both. The future fails if the changes exceed 1 GiB or the disk's space, or if {@link
   *     #endCopies} was called; the WAL remains usable.
   */
  public CompletableFuture<Disk.DiskFile> changes() {
    BlockAddress end = active.end();
    HeaderBlock first = header.write(lifeMillis);
    CompletableFuture<Disk.DiskFile> changes = new CompletableFuture<>();
    settings
        .others()
        .execute(() -> {
          try {
            changes.complete(snapshots.changes(end, first));
          } catch (IOException | RuntimeException failed) {
            changes.completeExceptionally(failed);
          }
        });
    return changes;
  }

  /** Frees the segments that are retained for {@link #changes}. Any thread may call this method. */
  public void endCopies() {
    submit(snapshots::endCopies);
  }

  /** Produces a copy from the segments before {@code next}. */
  private interface Copying<T> {
    T make(long next) throws IOException;
  }

  private <T> CompletableFuture<T> copy(Copying<T> copying) throws IOException {
    HeaderBlock first = header.write(lifeMillis);
    try {
      preallocated.prepare();
    } catch (IOException noRoom) {
      return CompletableFuture.failedFuture(noRoom);
    }
    active = active.next(first, 0);
    marked = false;
    long next = active.log();
    durableSize.segmentStarted(next);
    CompletableFuture<T> copy = new CompletableFuture<>();
    settings
        .others()
        .execute(() -> {
          try {
            copy.complete(copying.make(next));
            // Preallocate now, so that the next copy does not have to wait for it.
            preallocated.prepare();
          } catch (IOException | RuntimeException failed) {
            copy.completeExceptionally(failed);
          }
        });
    return copy;
  }

  /**
   * Appends an empty block when the node is idle. Recovery can then distinguish corruption of the
   * preceding block from a torn write.
   */
  public void rest() throws IOException {
    if (!marked && active.fits(BlockFormat.SECTOR)) {
      active.write(BlockWriter.first(new byte[0]));
      marked = true;
    }
  }

  @Override
  public void close() throws IOException {
    active.close();
    disk.close();
  }
}

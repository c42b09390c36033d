package dev.dedalus.wal;

import dev.dedalus.admin.failure.Causes;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.Optional;

/**
 * Starts compactions so that the number of segments stays bounded, and retains segments for the
 * deltas of a copy. Two snapshots are kept, unless the older one and its segments take space that
 * is needed. Used by the WAL's background thread, except where a method says otherwise.
 */
final class CompactionScheduler {
  /** The maximum size of the segments that are retained only to compute a delta for a copy. */
  private static final long RETAINED_BYTES_MAX = 1L << 30;

  /** The number of segments that must still fit on the disk while a compaction runs. */
  private static final int SEGMENTS_RESERVED = 2;

  /** The older snapshot's segments may be as large as the newer snapshot plus this many. */
  private static final int OLDER_SEGMENTS_MAX = 4;

  /**
   * Each compaction rewrites the snapshot, with rows that are about to be deleted, such as log
   * entries. So a disk with ample space collects up to this many segments for one compaction.
   */
  private static final int BATCH_SEGMENTS_MAX = 3;

  /** A batch of this many times the snapshot's size is enough to make that cost negligible. */
  private static final int BATCH_SNAPSHOTS = 16;

  /** A disk has ample space if this many more segments fit. */
  private static final int AMPLE_SEGMENTS = 32;

  private static final String CHANGES = WalFileNames.NEW + "changes";
  private static final String NO_COPY = "no copy is in progress";
  private static final long NONE = Long.MAX_VALUE;

  private final Disk disk;
  private final PreallocatedSegment preallocated;
  private final WalSettings settings;
  private final DurableSize durableSize;
  private final Compaction compaction;

  /** The segment that was active when the current task was submitted. */
  private long active;

  /** The first segment that the last copy does not wholly include, while a delta may follow. */
  private long retainedFrom = NONE;

  /** The first block that the last copy does not include. */
  private BlockAddress uncopied = BlockAddress.startOf(NONE);

  /** The rows that the last copy and its deltas may have given to their receiver. */
  private OlderRows copied = OlderRows.unknown();

  private String whyNotRetained = NO_COPY;
  private boolean hasDeleted;

  /** The free space at the last failure. A retry is pointless until there is more. */
  private volatile long retryAboveFreeBytes = -1;

  private volatile boolean shortOfSpace;

  /**
   * Creates the scheduler of a WAL that has just been opened.
   *
   * @param active the number of the last segment
   */
  CompactionScheduler(
      Disk disk,
      PreallocatedSegment preallocated,
      WalSettings settings,
      DurableSize durableSize,
      long active) {
    this.disk = disk;
    this.preallocated = preallocated;
    this.settings = settings;
    this.durableSize = durableSize;
    this.compaction = new Compaction(disk);
    this.active = active;
  }

  /**
   * Deletes corrupt snapshots, and incomplete files that an earlier process left behind.
   *
   * @param whole the number of the newest intact snapshot
   */
  void clean(Optional<Long> whole) throws IOException {
    for (long number : WalFileNames.numbers(disk, WalFileNames.SNAPSHOT)) {
      if (number > whole.orElse(0L)) {
        disk.delete(WalFileNames.snapshot(number));
      }
    }
    for (String name : disk.names()) {
      if (WalFileNames.isIncomplete(name)) {
        disk.delete(name);
      }
    }
  }

  /** Handles the start of a segment. */
  void segmentStarted(long number) {
    active = number;
    // A small compaction ends long before the next segment is needed, and frees a segment to reuse.
    boolean compactsFirst = durableSize.bytes() <= settings.fileBytes();
    if (compactsFirst) {
      compactIfDue();
    }
    try {
      if (!shortOfSpace) {
        preallocated.prepare();
      }
    } catch (IOException full) {
      // The compaction may free space, and the writer reports a full disk when it needs a segment.
    }
    if (!compactsFirst) {
      compactIfDue();
    }
  }

  /**
   * Writes a snapshot if the segments since the last snapshot are large enough, and deletes the
   * files that become redundant. A failure is logged.
   */
  void compactIfDue() {
    long free = 0;
    try {
      free = disk.space().freeBytes();
      retryAboveFreeBytes = Long.MAX_VALUE;
      limitRetention();
      if (retainedFrom != NONE) {
        // A delta needs these segments, and a request for it would wait behind the compaction.
        return;
      }
      long bytes = segmentBytes(newest().orElse(1L), active);
      if (bytes > 0 && (shortOfSpace || bytes >= dueBytes())) {
        compact();
      }
    } catch (IOException failed) {
      retryAboveFreeBytes = free + settings.fileBytes();
      settings.say().accept("cannot compact the WAL: " + Causes.describe(failed));
    }
  }

  private long dueBytes() throws IOException {
    long snapshot = snapshotBytes();
    long batch = Math.min(BATCH_SNAPSHOTS * snapshot, BATCH_SEGMENTS_MAX * settings.fileBytes());
    return Math.max(snapshot / 2, hasAmpleSpace() ? batch : 0);
  }

  private boolean hasAmpleSpace() throws IOException {
    return disk.space().freeBytes() >= AMPLE_SEGMENTS * settings.fileBytes();
  }

  /** Handles a writer that has no space for its next segment. */
  void diskFull() {
    if (retainedFrom != NONE) {
      stopRetaining("the node's disk is full");
    }
    try {
      deleteOlderSnapshot();
      if (retryAboveFreeBytes == Long.MAX_VALUE || isRetryDue(disk.space().freeBytes())) {
        compactIfDue();
      }
    } catch (IOException failed) {
      // The writer has reported the full disk, and calls again.
    }
  }

  /**
   * Returns whether a compaction may be due although no segment has started: after a restart, or
   * because space has become available since a failure. Any thread may call this method.
   */
  boolean isRetryDue(long freeBytes) {
    return freeBytes > retryAboveFreeBytes;
  }

  /** Returns whether a compaction that lacks space has not finished. Any thread may call this. */
  boolean isShortOfSpace() {
    return shortOfSpace;
  }

  /** Writes the snapshot of all complete segments, in several rounds if space is short. */
  private void compact() throws IOException {
    for (long first = newest().orElse(1L); first < active; ) {
      long next = active;
      if (!makeSpaceFor(next)) {
        do {
          next = first + Math.ceilDiv(next - first, 2);
        } while (next > first + 1 && !hasSpaceFor(next));
        shortOfSpace = next < active;
      }
      writeSnapshot(next);
      first = next;
    }
    shortOfSpace = false;
  }

  private void writeSnapshot(long next) throws IOException {
    Optional<Long> older = newest();
    long first = older.orElse(1L);
    long bytes;
    try {
      bytes = compaction.run(older, first, next, header(next));
    } catch (IOException failed) {
      shortOfSpace = !hasSpaceFor(next);
      throw failed;
    }
    durableSize.snapshotWritten(next, bytes);
    deleteBefore(first, !shortOfSpace);
    if (segmentBytes(first, next) > bytes + OLDER_SEGMENTS_MAX * settings.fileBytes()) {
      deleteOlderSnapshot();
    }
  }

  /**
   * Returns whether the segments before {@code next} can be compacted in the worst case, in which
   * both their sorted copies and the new snapshot contain all of their bytes.
   */
  private boolean hasSpaceFor(long next) throws IOException {
    long needed = snapshotBytes() + 2 * segmentBytes(newest().orElse(1L), next);
    return disk.space().freeBytes() >= needed + SEGMENTS_RESERVED * settings.fileBytes();
  }

  /** Like {@link #hasSpaceFor}, but gives up the older snapshot if necessary. */
  private boolean makeSpaceFor(long next) throws IOException {
    if (!hasSpaceFor(next)) {
      deleteOlderSnapshot();
    }
    return hasSpaceFor(next);
  }

  /** Deletes everything that precedes the newest snapshot, provided that this one is intact. */
  private void deleteOlderSnapshot() throws IOException {
    preallocated.releaseReserve();
    Optional<Long> newest = newest();
    if (newest.isEmpty() || WalFileNames.numbers(disk, WalFileNames.LOG).first() >= newest.get()) {
      return;
    }
    try (SortedRowReader rows = new SortedRowReader(disk, WalFileNames.snapshot(newest.get()), 0)) {
      while (rows.next()) {
        // Reading validates the checksums.
      }
    }
    disk.force();
    deleteBefore(newest.get(), false);
  }

  /**
   * Opens the snapshot of all segments before a given one, and writes it first if necessary.
   *
   * @param next the segment's number; no snapshot may have a higher number
   */
  Disk.DiskFile before(long next) throws IOException {
    active = next;
    retainedFrom = NONE;
    compact();
    copied = compaction.rowsOf(Optional.of(next));
    retainedFrom = next;
    uncopied = BlockAddress.startOf(next);
    return disk.open(WalFileNames.snapshot(next));
  }

  /** Like {@link #before}, but leaves the segments that a copy in progress retains as they are. */
  SnapshotFile rowsBefore(long next) throws IOException {
    active = next;
    compact();
    return SnapshotFile.open(disk, WalFileNames.snapshot(next));
  }

  /**
   * Opens a file with the changes since the last copy or the last call of this method.
   *
   * @param end the first block that the file does not include
   * @throws IOException if too much has changed, or if there is no copy
   */
  Disk.DiskFile changes(BlockAddress end, HeaderBlock header) throws IOException {
    if (retainedFrom == NONE) {
      throw new IOException(whyNotRetained);
    }
    compaction.changes(copied, uncopied, end, header, CHANGES);
    retainedFrom = end.log();
    uncopied = end;
    return disk.open(CHANGES);
  }

  /** Stops retaining segments for deltas, and frees them. */
  void endCopies() {
    retainedFrom = NONE;
    whyNotRetained = NO_COPY;
    copied = OlderRows.unknown();
    try {
      disk.delete(CHANGES);
    } catch (IOException failed) {
      settings.say().accept("cannot delete " + CHANGES + ": " + Causes.describe(failed));
    }
    compactIfDue();
  }

  /** Stops retaining segments while there is still enough space to compact them. */
  private void limitRetention() throws IOException {
    if (retainedFrom == NONE) {
      return;
    }
    if (segmentBytes(retainedFrom, active) > RETAINED_BYTES_MAX) {
      stopRetaining("they exceed 1 GiB");
    } else if (!makeSpaceFor(active)) {
      stopRetaining("the node's disk is nearly full");
    }
  }

  private void stopRetaining(String because) {
    retainedFrom = NONE;
    whyNotRetained =
        "the changes since the last copy were not retained, because "
            + because
            + "; retry with fewer writes or with more disk space";
    settings.say().accept(whyNotRetained);
  }

  private Optional<Long> newest() throws IOException {
    NavigableSet<Long> snapshots = WalFileNames.numbers(disk, WalFileNames.SNAPSHOT);
    return snapshots.isEmpty() ? Optional.empty() : Optional.of(snapshots.last());
  }

  /** Returns a segment's header block, which its snapshot repeats. */
  private HeaderBlock header(long segment) throws IOException {
    String name = WalFileNames.log(segment);
    try (BlockReader blocks = new BlockReader(disk, name, BlockFormat.SECTOR)) {
      if (!blocks.next()) {
        throw UnreadableWalException.damaged(disk, name, 0, "its header block is corrupt");
      }
      return HeaderBlock.copyOf(blocks);
    }
  }

  private long snapshotBytes() throws IOException {
    Optional<Long> newest = newest();
    return newest.isPresent() ? disk.size(WalFileNames.snapshot(newest.get())) : 0;
  }

  private long segmentBytes(long first, long next) throws IOException {
    long bytes = 0;
    for (long log : WalFileNames.numbers(disk, WalFileNames.LOG)) {
      bytes += log >= first && log < next ? disk.size(WalFileNames.log(log)) : 0;
    }
    return bytes;
  }

  /** Reads files of the WAL. */
  interface Reading {
    /**
     * Reads the files.
     *
     * @param hasDeleted whether files may have been deleted since the WAL was opened
     */
    void run(boolean hasDeleted) throws IOException;
  }

  /** Runs a reader on the calling thread, and deletes no snapshot or segment meanwhile. */
  synchronized void withoutDeletions(Reading reading) throws IOException {
    reading.run(hasDeleted);
  }

  private synchronized void deleteBefore(long number, boolean recycle) throws IOException {
    hasDeleted = true;
    for (long old : WalFileNames.numbers(disk, WalFileNames.SNAPSHOT).headSet(number)) {
      disk.delete(WalFileNames.snapshot(old));
    }
    long needed = Math.min(number, retainedFrom);
    for (long old : WalFileNames.numbers(disk, WalFileNames.LOG).headSet(needed)) {
      if (recycle) {
        preallocated.recycle(WalFileNames.log(old), hasAmpleSpace() ? BATCH_SEGMENTS_MAX : 1);
      } else {
        disk.delete(WalFileNames.log(old));
      }
    }
  }
}

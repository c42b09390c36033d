package dev.dedalus.wal;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.wal.BlockFormat.Kind;
import dev.dedalus.wal.UnreadableWalException.Reason;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Scans a WAL directory for the newest intact snapshot, the segments after it, and the end of the
 * last segment. Every block is validated before any row is returned.
 */
final class WalRecovery {
  private static final int WINDOW_BYTES = 256 * 1024;

  private final Disk disk;
  private final Consumer<String> say;
  private Optional<SegmentHeader> owner = Optional.empty();
  private long lifeMillis = Long.MIN_VALUE;
  private boolean hadRows;
  private long rowBytes;
  private long rowBytesMax;

  /**
   * Prepares the recovery of a directory.
   *
   * @param say receives log messages
   */
  WalRecovery(Disk disk, Consumer<String> say) {
    this.disk = disk;
    this.say = say;
  }

  /**
   * The result of a scan.
   *
   * @param snapshot the number of the snapshot to load
   * @param first the first segment to replay
   * @param last the last segment to replay
   * @param end the position of the next block in the last segment
   * @param isFull whether the last segment has an end block
   * @param unmarked the end of the segment before the last, if it does not record its successor
   * @param lifeMillis the start time of the node's latest incarnation
   * @param hadRows whether the WAL has ever contained a row
   */
  record Found(
      Optional<Long> snapshot,
      long first,
      long last,
      End end,
      boolean isFull,
      Optional<End> unmarked,
      SegmentHeader owner,
      long lifeMillis,
      boolean hadRows) {}

  /**
   * The end of a segment's intact blocks.
   *
   * @param number the sequence number of the next block
   * @param lastBlock the offset of the last intact block
   * @param position the offset of the next block
   */
  record End(long id, long number, long lastBlock, long position, long size) {}

  /**
   * Validates the snapshot and the segments that recovery needs.
   *
   * @return empty if the directory contains no WAL
   * @throws UnreadableWalException if a segment is missing or corrupt
   */
  Optional<Found> find() throws IOException {
    NavigableSet<Long> logs = WalFileNames.numbers(disk, WalFileNames.LOG);
    Optional<Long> snapshot = snapshot();
    if (logs.isEmpty() && snapshot.isEmpty()) {
      return Optional.empty();
    }
    long first = snapshot.orElse(1L);
    long last = logs.isEmpty() ? first : Math.max(first, logs.last());
    End end = new End(0, 0, 0, 0, 0);
    Optional<End> unmarked = Optional.empty();
    boolean isFull = false;
    boolean continues = false;
    for (long number = first; number <= last; number++) {
      String name = WalFileNames.log(number);
      // A running node may have created the segment since the directory was listed.
      if (!logs.contains(number) && !disk.names().contains(name)) {
        throw new UnreadableWalException(
            number == last ? Reason.TRUNCATED : Reason.CORRUPT, disk + "/" + name + " is missing");
      }
      unmarked = isFull && !continues ? Optional.of(end) : Optional.empty();
      try (BlockReader blocks = new BlockReader(disk, name, WINDOW_BYTES)) {
        isFull = read(blocks);
        continues = isFull && blocks.body().left() > 0;
        if (continues) {
          last = Math.max(last, number + 1);
        } else if (!isFull) {
          requireEnd(blocks, name, number < last);
        }
        end = endOf(blocks);
      }
    }
    return Optional.of(
        new Found(
            snapshot,
            first,
            last,
            end,
            isFull,
            unmarked,
            owner.orElseThrow(),
            lifeMillis,
            hadRows || snapshot.isPresent()));
  }

  /** Returns the greatest encoded size that the rows reach in the files that were validated. */
  long rowBytesMax() {
    return rowBytesMax;
  }

  private static End endOf(BlockReader blocks) {
    return new End(
        blocks.id(), blocks.number(), blocks.blockPosition(), blocks.position(), blocks.size());
  }

  /** Returns the newest intact snapshot, skipping corrupt ones. */
  private Optional<Long> snapshot() throws IOException {
    NavigableSet<Long> snapshots = WalFileNames.numbers(disk, WalFileNames.SNAPSHOT);
    for (long number : snapshots.descendingSet()) {
      String name = WalFileNames.snapshot(number);
      try (BlockReader blocks = new BlockReader(disk, name, WINDOW_BYTES)) {
        if (read(blocks)) {
          return Optional.of(number);
        }
        rowBytes = 0;
        if (number == 1) {
          throw UnreadableWalException.damaged(
              disk, name, blocks.position(), "no segment contains these restored rows");
        }
        say.accept(
            "%s/%s is corrupt at byte %d; recovering from the previous snapshot and segments"
                .formatted(disk, name, blocks.position()));
      }
    }
    return Optional.empty();
  }

  /** Reads a file's intact blocks, and returns whether they include the end block. */
  private boolean read(BlockReader blocks) throws IOException {
    if (!blocks.next()) {
      return false;
    }
    SegmentHeader.FirstBlock stated = SegmentHeader.FirstBlock.read(blocks.body());
    owner = Optional.of(stated.owner());
    lifeMillis = Math.max(lifeMillis, stated.lifeMillis());
    while (blocks.next()) {
      if (blocks.kind() == Kind.END) {
        return true;
      }
      ChangeCursor rows = new ChangeCursor(blocks.body());
      while (rows.next()) {
        if (rows.isLife()) {
          lifeMillis = Math.max(lifeMillis, rows.lifeMillis());
        } else {
          hadRows = true;
          rowBytes += rows.comes() ? rows.row().left() : -rows.row().left();
          rowBytesMax = Math.max(rowBytesMax, rowBytes);
        }
      }
    }
    return false;
  }

  /**
   * Distinguishes a torn write from corruption in a segment that has no end block. Each block is
   * fsynced before the next one is written, so only the last block of the last segment can be torn.
   * No message that depends on a torn block has been sent, so the block can be ignored.
   */
  private void requireEnd(BlockReader blocks, String name, boolean hasNext) throws IOException {
    OptionalLong later = blocks.number() == 0 ? OptionalLong.empty() : blocks.later();
    if (later.isEmpty() && blocks.isTruncated()) {
      throw new UnreadableWalException(
          hasNext ? Reason.CORRUPT : Reason.TRUNCATED,
          "%s/%s is truncated: it has %d bytes, and ends within or before the block at byte %d"
              .formatted(disk, name, blocks.size(), blocks.position()));
    }
    if (blocks.number() == 0) {
      throw UnreadableWalException.damaged(disk, name, 0, "its header block is invalid");
    }
    if (hasNext || later.isPresent()) {
      throw UnreadableWalException.damaged(
          disk,
          name,
          blocks.position(),
          later.isPresent()
              ? "the block is invalid, but a valid block follows at byte " + later.getAsLong()
              : "the block is invalid, but later segments exist");
    }
    if (blocks.hasRemains()) {
      say.accept(
          "ignoring a torn write at byte %d of %s/%s; no message depended on it"
              .formatted(blocks.position(), disk, name));
    }
  }

  /** Replays the snapshot and then the segments into a sink. */
  void restore(Found found, DurableRowSink to) throws IOException {
    try {
      if (found.snapshot().isPresent()) {
        restore(WalFileNames.snapshot(found.snapshot().get()), to);
      }
      for (long number = found.first(); number <= found.last(); number++) {
        restore(WalFileNames.log(number), to);
      }
    } catch (MalformedFrameException wrong) {
      throw new UnreadableWalException(
          disk + " has rows that do not fit the program: " + wrong.getMessage());
    }
  }

  private void restore(String name, DurableRowSink to) throws IOException, MalformedFrameException {
    try (BlockReader blocks = new BlockReader(disk, name, WINDOW_BYTES)) {
      while (blocks.next()) {
        if (blocks.kind() == Kind.CHANGES) {
          new ChangeCursor(blocks.body()).forEach(to);
        }
      }
    }
  }
}

package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import dev.dedalus.process.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes to a node's durable rows, encoded as the body of a block (docs/internals/wal.md). Each
 * change consists of the relation's number with a bit that marks a deletion (2 bytes), the length
 * of the row (4 bytes), and the row.
 *
 * <p>The changes of one step can exceed the heap, because rows share their values there. A buffer
 * that is {@linkplain WriteAheadLog#allowOverflow allowed to overflow} therefore streams them to
 * the disk.
 */
public final class ChangeBuffer {
  /** The bit that marks a deletion. */
  static final int GOES = 1 << 15;

  /** The reserved relation number that records an incarnation's start time in milliseconds. */
  static final int LIFE = GOES - 1;

  private static final int FIRST_BYTES = 16 * 1024;

  /** The share of each of a node's two buffers in its memory budget. */
  private static final long BYTES_KEPT =
      Math.min(WalSettings.FILE_BYTES, MemoryBudget.PROCESS.changeBytes() * 3 / 2);

  /** The size of the blocks in an overflow segment, after its first. */
  private static final int OVERFLOW_BLOCK_BYTES = 256 * 1024;

  /** While the disk is full, a buffer grows to this multiple of its limit, and then waits. */
  private static final int FULL_DISK_FACTOR = 4;

  private ByteBuf block = room();
  private int lengthAt;
  private int sign;
  private long growthBytes;
  private long heldBytesMax = Long.MAX_VALUE;
  private @Nullable DiskFullHandler whenFull;
  private @Nullable Supplier<OverflowSegment> overflowSegments;

  /** Holds the changes that precede those in {@link #block}. */
  private @Nullable OverflowSegment overflow;

  /** Whether the disk has refused a block, so that the further changes stay in memory. */
  private boolean overflowFailed;

  /** Whether it has the changes of the {@link PreparedFile}. */
  private boolean hasPrepared;

  private static ByteBuf room() {
    return Unpooled.buffer(FIRST_BYTES).writeZero(BlockFormat.HEAD);
  }

  /**
   * Starts an insertion, or a deletion if {@code comes} is false. The caller writes the row to the
   * returned buffer and then calls {@link #end}.
   */
  public ByteBuf begin(int relation, boolean comes) {
    int at = block.writerIndex();
    ChangeCursor.writeHead(block.ensureWritable(ChangeCursor.HEAD).array(), at, relation, comes, 0);
    sign = relation == LIFE ? 0 : comes ? 1 : -1;
    lengthAt = at + Short.BYTES;
    return block.writerIndex(at + ChangeCursor.HEAD);
  }

  /** Completes the change that {@link #begin} started. */
  public void end() {
    int length = block.writerIndex() - lengthAt - Integer.BYTES;
    block.setIntLE(lengthAt, length);
    count(sign, length);
  }

  private void count(int direction, int length) {
    growthBytes += (long) direction * (ChangeCursor.HEAD + length);
    if (heldBytes() > heldBytesMax || (overflow != null && overflowSegments != null)) {
      writeOverflow();
    }
  }

  /** Streams the changes to a new segment whenever they exceed a size. */
  void overflowTo(Supplier<OverflowSegment> segments, long bytes, DiskFullHandler handler) {
    overflowSegments = segments;
    heldBytesMax = bytes;
    whenFull = handler;
  }

  private void writeOverflow() {
    if (overflow == null) {
      overflow = Objects.requireNonNull(overflowSegments).get();
    }
    OverflowSegment segment = overflow;
    while (heldBytes()
        >= (overflowFailed
            ? FULL_DISK_FACTOR * heldBytesMax
            : Math.min(OVERFLOW_BLOCK_BYTES, heldBytesMax))) {
      try {
        segment.append(block, BlockFormat.Kind.CHANGES);
        block.writerIndex(BlockFormat.HEAD);
        overflowFailed = false;
      } catch (IOException full) {
        if (overflowFailed) {
          awaitSpace(full);
        }
        overflowFailed = true;
      }
    }
  }

  private void awaitSpace(IOException full) {
    try {
      Objects.requireNonNull(whenFull).await(full);
    } catch (IOException closed) {
      throw new UncheckedIOException(closed);
    }
  }

  /** Removes and returns the segment with the changes that precede those in {@link #block}. */
  @Nullable OverflowSegment takeOverflow() {
    OverflowSegment taken = overflow;
    overflow = null;
    return taken;
  }

  /** Appends the insertion or deletion of a row that is already in the wire encoding. */
  public void add(int relation, boolean comes, WireInput row) {
    add(relation, comes, row.array(), row.position(), row.left());
  }

  /**
   * Appends the change of the row in a range of an array, with fewer checks than {@link #begin}.
   */
  public void add(int relation, boolean comes, byte[] row, int from, int length) {
    int at = block.writerIndex();
    byte[] bytes = block.ensureWritable(ChangeCursor.HEAD + length).array();
    ChangeCursor.writeHead(bytes, at, relation, comes, length);
    System.arraycopy(row, from, bytes, at + ChangeCursor.HEAD, length);
    block.writerIndex(at + ChangeCursor.HEAD + length);
    count(comes ? 1 : -1, length);
  }

  /** Records the start of an incarnation, which must be later than all earlier ones. */
  public void life(long startMillis) {
    begin(LIFE, true).writeLongLE(startMillis);
    end();
  }

  void markPrepared() {
    hasPrepared = true;
  }

  boolean hasPrepared() {
    return hasPrepared;
  }

  /** Returns whether the buffer contains no changes. */
  public boolean isEmpty() {
    return heldBytes() == 0 && overflow == null;
  }

  /** Returns the size in bytes of the changes, or the greatest int once they have overflowed. */
  public int size() {
    return overflow == null ? heldBytes() : Integer.MAX_VALUE;
  }

  private int heldBytes() {
    return block.writerIndex() - BlockFormat.HEAD;
  }

  /** Returns the size of the insertions minus the size of the deletions. */
  long growthBytes() {
    return growthBytes;
  }

  /** Returns the changes in memory, preceded by space for a block header. */
  ByteBuf block() {
    return block;
  }

  /** Moves all changes to an empty buffer, without copying them. */
  public void moveTo(ChangeBuffer empty) {
    ByteBuf unused = empty.block;
    empty.block = block;
    empty.growthBytes = growthBytes;

    empty.overflowFailed = overflowFailed;
    empty.hasPrepared = hasPrepared;
    empty.overflow = takeOverflow();
    block = unused;
    clear();
  }

  /** Removes all changes, and releases the buffer if it has grown large. */
  public void clear() {
    growthBytes = 0;
    hasPrepared = false;

    overflowFailed = false;
    OverflowSegment uncommitted = takeOverflow();
    if (uncommitted != null) {
      uncommitted.discard();
    }
    clearBlock();
  }

  private void clearBlock() {
    if (block.capacity() > BYTES_KEPT) {
      block = room();
    } else {
      block.writerIndex(BlockFormat.HEAD);
    }
  }
}

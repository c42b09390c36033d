package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Changes to a node's durable rows, encoded as the body of a block (docs/internals/wal.md). Each
 * change consists of the relation's number with a bit that marks a deletion (2 bytes), the length
 * of the row (4 bytes), and the row.
 */
public final class ChangeBuffer {
  /** The bit that marks a deletion. */
  static final int GOES = 1 << 15;

  /** The reserved relation number that records an incarnation's start time in milliseconds. */
  static final int LIFE = GOES - 1;

  private static final int FIRST_BYTES = 16 * 1024;
  private static final int BYTES_KEPT = 1024 * 1024;

  private ByteBuf block = room();
  private int lengthAt;
  private int sign;
  private long growthBytes;

  private static ByteBuf room() {
    return Unpooled.buffer(FIRST_BYTES).writeZero(BlockFormat.HEAD);
  }

  /**
   * Starts an insertion, or a deletion if {@code comes} is false. The caller writes the row to the
   * returned buffer and then calls {@link #end}.
   */
  public ByteBuf begin(int relation, boolean comes) {
    block.writeShortLE(comes ? relation : relation | GOES);
    sign = relation == LIFE ? 0 : comes ? 1 : -1;
    lengthAt = block.writerIndex();
    block.writeIntLE(0);
    return block;
  }

  /** Completes the change that {@link #begin} started. */
  public void end() {
    int length = block.writerIndex() - lengthAt - Integer.BYTES;
    block.setIntLE(lengthAt, length);
    growthBytes += (long) sign * (ChangeCursor.HEAD + length);
  }

  /** Appends the insertion or deletion of a row that is already in the wire encoding. */
  public void add(int relation, boolean comes, WireInput row) {
    begin(relation, comes).writeBytes(row.array(), row.position(), row.left());
    end();
  }

  /** Records the start of an incarnation, which must be later than all earlier ones. */
  public void life(long startMillis) {
    begin(LIFE, true).writeLongLE(startMillis);
    end();
  }

  /** Returns whether the buffer contains no changes. */
  public boolean isEmpty() {
    return size() == 0;
  }

  /** Returns the total size of the changes in bytes. */
  public int size() {
    return block.writerIndex() - BlockFormat.HEAD;
  }

  /** Returns the size of the insertions minus the size of the deletions. */
  long growthBytes() {
    return growthBytes;
  }

  /** Returns the changes, preceded by space for a block header. */
  ByteBuf block() {
    return block;
  }

  /** Moves all changes to an empty buffer, without copying them. */
  public void moveTo(ChangeBuffer empty) {
    ByteBuf unused = empty.block;
    empty.block = block;
    empty.growthBytes = growthBytes;
    block = unused;
    growthBytes = 0;
  }

  /** Removes all changes, and releases the buffer if it has grown large. */
  public void clear() {
    growthBytes = 0;
    if (block.capacity() > BYTES_KEPT) {
      block = room();
    } else {
      block.writerIndex(BlockFormat.HEAD);
    }
  }
}

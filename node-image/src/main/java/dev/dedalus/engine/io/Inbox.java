package dev.dedalus.engine.io;

import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RowSink;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Queues decoded messages, in order of arrival, until a step consumes them. The first cell of an
 * entry has the relation in its lower half, and the size of the message in its upper half.
 */
public final class Inbox implements RowSink {
  private final WireRowCodec[] columns;
  private final @Nullable HeadSink[] heads;
  private final int[][] handles;
  private final LeafCodec codec;
  private final BlobPool blobs;
  private final RowQueue queue = new RowQueue();
  private int count;
  private long bytes;

  /** The number of cells at the head of the queue whose blobs are already retained. */
  private int heldCells;

  private int beginCells;
  private int beginCount;
  private long beginBytes;

  /**
   * Creates an empty inbox.
   *
   * @param columns the codec of each relation, by its number
   * @param heads the sink of each relation, or null if no rule reads it
   */
  Inbox(WireRowCodec[] columns, @Nullable HeadSink[] heads, LeafCodec codec) {
    this.columns = columns;
    this.heads = heads;
    this.codec = codec;
    this.blobs = codec.blobs();
    this.handles = new int[columns.length][];
    for (int i = 0; i < columns.length; i++) {
      handles[i] = columns[i].handles();
    }
  }

  @Override
  public void begin() {
    beginCells = queue.tail - queue.head;
    beginCount = count;
    beginBytes = bytes;
  }

  @Override
  public void read(int shard, int relation, WireInput in, boolean isNew)
      throws MalformedFrameException {
    int width = columns[relation].width();
    queue.reserve(width + 1);
    int start = in.position();
    long pooled = blobs.usedBytes();
    columns[relation].read(in, queue.cells, queue.tail + 1);
    if (isNew && heads[relation] != null) {
      // A shared value takes no space yet, and the elements of a set take more than their encoding.
      long values = Math.max(in.position() - start, blobs.usedBytes() - pooled);
      keep(relation, width, values + Long.BYTES * (width + 1L));
    }
  }

  /** Queues a message that the node sends to itself. It has no size, so it never pauses a peer. */
  void add(int relation, long[] row, int from) {
    int width = columns[relation].width();
    if (heads[relation] != null) {
      queue.reserve(width + 1);
      System.arraycopy(row, from, queue.cells, queue.tail + 1, width);
      keep(relation, width, 0);
    }
  }

  private void keep(int relation, int width, long size) {
    queue.cells[queue.tail] = size << Integer.SIZE | relation;
    bytes += size;

    queue.tail += width + 1;
    count++;
  }

  @Override
  public void drop() {
    queue.tail = queue.head + beginCells;
    count = beginCount;
    bytes = beginBytes;
  }

  @Override
  public void end() {
    beginCells = queue.tail - queue.head;
  }

  private void releaseBlobs(int relation, int from) {
    for (int column : handles[relation]) {
      blobs.release((int) queue.cells[from + column]);
    }
  }

  /** Returns the number of queued messages. */
  public int size() {
    return count;
  }

  /** Returns the size of the queued messages. */
  public long bytes() {
    return bytes;
  }

  /** Returns how many of the oldest messages it takes to reach a size, or the number of all. */
  public int sizeWithin(long bytesMax) {
    if (bytes <= bytesMax) {
      return count;
    }
    int messages = 0;
    long sum = 0;
    for (int at = queue.head; sum < bytesMax; messages++) {
      sum += queue.cells[at] >>> Integer.SIZE;
      at += columns[(int) queue.cells[at]].width() + 1;
    }
    return messages;
  }

  /** A condition on a queued message, whose leaves begin at an offset of the cells. */
  interface Condition {
    boolean holds(int relation, long[] cells, int from);
  }

  /** Returns whether a condition holds for one of the oldest messages. */
  boolean anyMatch(int most, Condition condition) {
    int at = queue.head;
    for (int i = Math.min(most, count); i > 0; i--) {
      int relation = (int) queue.cells[at];
      if (condition.holds(relation, queue.cells, at + 1)) {
        return true;
      }
      at += columns[relation].width() + 1;
    }
    return false;
  }

  LeafCodec codec() {
    return codec;
  }

  /**
   * Feeds the oldest messages to the next tick.
   *
   * @param counts incremented for each message, by relation number
   */
  void take(int most, long[] counts) {
    int taken = Math.clamp(most, 0, count);
    long[] cells = queue.cells;
    int at = queue.head;
    int heldEnd = at + heldCells;
    for (int i = 0; i < taken; i++) {
      int relation = (int) cells[at];
      Objects.requireNonNull(heads[relation]).derive(cells, at + 1);
      if (at < heldEnd) {
        releaseBlobs(relation, at + 1);
      }
      counts[relation]++;
      bytes -= cells[at] >>> Integer.SIZE;
      at += columns[relation].width() + 1;
    }
    queue.head = at;
    heldCells = Math.max(0, heldEnd - at);
    count -= taken;
    if (count == 0) {
      queue.clear();
    }
  }

  /** Retains the blobs of the queued messages. Call this before the blob pool is swept. */
  public void retainBlobs() {
    for (int at = queue.head + heldCells; at < queue.tail; ) {
      int relation = (int) queue.cells[at];
      for (int column : handles[relation]) {
        blobs.retain((int) queue.cells[at + 1 + column]);
      }
      at += columns[relation].width() + 1;
    }
    heldCells = queue.tail - queue.head;
  }
}

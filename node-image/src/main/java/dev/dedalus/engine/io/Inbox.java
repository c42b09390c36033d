package dev.dedalus.engine.io;

import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RowSink;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Queues decoded messages, in order of arrival, until a step consumes them. */
public final class Inbox implements RowSink {
  private final WireRowCodec[] columns;
  private final @Nullable HeadSink[] heads;
  private final int[][] handles;
  private final BlobPool blobs;
  private final RowQueue queue = new RowQueue();
  private int count;

  /** The number of cells at the head of the queue whose blobs are already retained. */
  private int heldCells;

  private int beginCells;
  private int beginCount;

  /**
   * Creates an empty inbox.
   *
   * @param columns the codec of each relation, by its number
   * @param heads the sink of each relation, or null if no rule reads it
   */
  Inbox(WireRowCodec[] columns, @Nullable HeadSink[] heads, BlobPool blobs) {
    this.columns = columns;
    this.heads = heads;
    this.blobs = blobs;
    this.handles = new int[columns.length][];
    for (int i = 0; i < columns.length; i++) {
      handles[i] = columns[i].handles();
    }
  }

  @Override
  public void begin() {
    beginCells = queue.tail - queue.head;
    beginCount = count;
  }

  @Override
  public void read(int shard, int relation, WireInput in, boolean isNew)
      throws MalformedFrameException {
    int width = columns[relation].width();
    queue.reserve(width + 1);
    columns[relation].read(in, queue.cells, queue.tail + 1);
    if (isNew && heads[relation] != null) {
      keep(relation, width);
    }
  }

  /** Queues a message that the node sends to itself. */
  void add(int relation, long[] row, int from) {
    int width = columns[relation].width();
    if (heads[relation] != null) {
      queue.reserve(width + 1);
      System.arraycopy(row, from, queue.cells, queue.tail + 1, width);
      keep(relation, width);
    }
  }

  private void keep(int relation, int width) {
    queue.cells[queue.tail] = relation;

    queue.tail += width + 1;
    count++;
  }

  @Override
  public void drop() {
    queue.tail = queue.head + beginCells;
    count = beginCount;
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

package dev.dedalus.engine;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RowSink;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Messages that have arrived and wait for a step, in their order: for each its relation, its row.
 */
final class Inbox implements RowSink {
  private final WireColumns[] columns;
  private final @Nullable Head[] heads;
  private final int[][] handles;
  private final Texts texts;
  private final RowQueue queue = new RowQueue();
  private int count;

  /** So many of the first cells have outlasted a step, and are counted as uses of their texts. */
  private int heldCells;

  private int beginCells;
  private int beginCount;

  /**
   * Without messages.
   *
   * @param columns by the relation's number
   * @param heads where its rows go; null: no rule reads them
   */
  Inbox(WireColumns[] columns, @Nullable Head[] heads, Texts texts) {
    this.columns = columns;
    this.heads = heads;
    this.texts = texts;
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
  public void read(int relation, WireInput in, boolean isNew) throws MalformedFrameException {
    int width = columns[relation].width();
    queue.reserve(width + 1);
    columns[relation].read(in, queue.cells, queue.tail + 1);
    if (isNew && heads[relation] != null) {
      keep(relation, width);
    }
  }

  /** A message that the node sends to itself. */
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

  private void leave(int relation, int from) {
    for (int column : handles[relation]) {
      texts.leave((int) queue.cells[from + column]);
    }
  }

  /** How many messages wait. */
  int size() {
    return count;
  }

  /**
   * Hands the first messages to the next tick.
   *
   * @param counts gets one for each, by the relation's number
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
        leave(relation, at + 1);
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

  /** Texts are about to be freed: those of messages that still wait are in use. */
  void hold() {
    for (int at = queue.head + heldCells; at < queue.tail; ) {
      int relation = (int) queue.cells[at];
      for (int column : handles[relation]) {
        texts.use((int) queue.cells[at + 1 + column]);
      }
      at += columns[relation].width() + 1;
    }
    heldCells = queue.tail - queue.head;
  }
}

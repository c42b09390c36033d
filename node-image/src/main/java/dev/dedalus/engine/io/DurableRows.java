package dev.dedalus.engine.io;

import dev.dedalus.engine.operators.CountedRelation;
import dev.dedalus.engine.operators.RegisterRelation;
import dev.dedalus.engine.operators.RetentionListener;
import dev.dedalus.engine.storage.BlobColumns;
import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the changes of one durable relation for the write-ahead log. Recovered rows are already
 * in the log, so retaining them is not logged again. They go straight to their table if the
 * relation is preloaded. Otherwise they are <em>staged</em>, and the first step inserts them.
 *
 * <p>Insertions are logged at the end of the step, so a row that the same step deletes is never
 * logged. A register that changes in every tick therefore costs two changes per step.
 */
final class DurableRows implements RetentionListener {
  private final int number;
  private final WireRowCodec columns;
  private final BlobColumns blobs;
  private final ChangeBuffer changes;
  private final RowBytes encoded = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);
  private final long[] decoded;
  private @Nullable CountedRelation relation;
  private @Nullable RegisterRelation register;
  private @Nullable Table staged;

  /** The table whose insertions wait for the end of the step; null if none may wait. */
  private @Nullable Table deferring;

  private final IntList inserted = new IntList();

  /** One bit for each row number, set while the row's insertion has not been logged. */
  private long[] unlogged = {};

  /**
   * Creates the encoder for one relation.
   *
   * @param number the relation's number in the log
   */
  DurableRows(int number, WireRowCodec columns, BlobPool pool, ChangeBuffer changes) {
    this.blobs = new BlobColumns(pool, columns.handles());
    this.number = number;
    this.columns = columns;
    this.changes = changes;
    this.decoded = new long[columns.width()];
  }

  /** Makes recovered rows go straight to a relation's table. */
  void loadInto(CountedRelation rows) {
    relation = rows;
  }

  /** Makes recovered rows go straight to a register, unless their key has a row. */
  void loadInto(RegisterRelation rows) {
    register = rows;
  }

  /** Applies a recovered insertion or deletion. */
  void start(boolean comes, WireInput row) throws MalformedFrameException {
    if (relation != null) {
      columns.read(row, relation.key(), 0);
      if (comes) {
        relation.load();
      } else {
        relation.unload();
      }
      return;
    }
    columns.read(row, decoded, 0);
    if (register != null && !comes) {
      register.unload(decoded);
    }
    if (comes && (register == null || !register.tryLoad(decoded, 0))) {
      stage(decoded);
    } else if (staged != null) {
      removeIfPresent(staged, decoded, 0);
    }
  }

  private void stage(long[] cells) {
    if (staged == null) {
      staged = new Table(columns.width());
    }
    int added = staged.add(cells, 0);
    if (added >= 0) {
      blobs.retain(staged, added);
    }
  }

  /** Moves the staged rows whose keys have become free into the register. */
  void promoteStaged() {
    Table rows = staged;
    if (register != null && rows != null) {
      for (int row : rows.rows()) {
        if (register.tryLoad(rows.page(row), rows.offset(row))) {
          removeIfPresent(rows, rows.page(row), rows.offset(row));
        }
      }
      staged = rows.size() == 0 ? null : rows;
    }
  }

  /** Releases the space of the staged rows that were deleted again. */
  void compactStaged() {
    Table rows = staged;
    if (rows != null && rows.isSparse()) {
      rows.compact(Integer.MAX_VALUE, (_, _) -> {});
      rows.trim();
    }
  }

  /** Returns the recovered rows that wait for the first step, or null if there are none. */
  @Nullable Table staged() {
    return staged;
  }

  @Override
  public void change(long[] cells, int from, boolean comes) {
    if (staged == null || !comes || !removeIfPresent(staged, cells, from)) {
      write(cells, from, comes);
    }
  }

  /** Defers the insertions of a table, which must be the only source of this relation's changes. */
  void defer(Table table) {
    deferring = table;
  }

  @Override
  public void change(Table table, int row, boolean comes) {
    long[] cells = table.page(row);
    int from = table.offset(row);
    if (deferring == null) {
      change(cells, from, comes);
    } else if (!comes) {
      if (!takeUnlogged(row)) {
        write(cells, from, false);
      }
    } else if (staged == null || !removeIfPresent(staged, cells, from)) {
      markUnlogged(row);
    }
  }

  @Override
  public boolean hasUnloggedRows() {
    return inserted.size > 0;
  }

  private void markUnlogged(int row) {
    int word = row / Long.SIZE;
    if (word >= unlogged.length) {
      unlogged = Arrays.copyOf(unlogged, 2 * word + 1);
    }
    unlogged[word] |= 1L << row;
    inserted.add(row);
  }

  /** A row that changes later could equal a staged one, which must not be logged. */
  @Override
  public boolean isUnlogged(int row) {
    return staged == null && isMarked(row);
  }

  private boolean isMarked(int row) {
    int word = row / Long.SIZE;
    return word < unlogged.length && (unlogged[word] & 1L << row) != 0;
  }

  private boolean takeUnlogged(int row) {
    if (!isMarked(row)) {
      return false;
    }
    unlogged[row / Long.SIZE] &= ~(1L << row);
    return true;
  }

  /** Logs the insertions whose rows have outlived the step. */
  void endStep() {
    Table table = deferring;
    if (table == null || inserted.size == 0) {
      return;
    }
    for (int i = 0; i < inserted.size; i++) {
      if (takeUnlogged(inserted.items[i])) {
        write(table.page(inserted.items[i]), table.offset(inserted.items[i]), true);
      }
    }
    inserted.clear();
    inserted.trim();
  }

  private boolean removeIfPresent(Table rows, long[] cells, int from) {
    int found = rows.find(cells, from);
    if (found != Table.NONE) {
      blobs.release(rows, found);
      rows.remove(found);
    }
    return found != Table.NONE;
  }

  private void write(long[] cells, int from, boolean comes) {
    columns.write(encoded, cells, from);
    changes.add(number, comes, encoded.array(), 0, encoded.size());
    encoded.clear();
  }

  /** Logs the deletion of the staged rows that the first step did not retain. */
  void endStart() {
    Table rows = staged;
    staged = null;
    if (rows != null) {
      for (int row : rows.rows()) {
        write(rows.page(row), rows.offset(row), false);
        blobs.release(rows, row);
      }
    }
  }

  /** Writes one row of a snapshot. */
  void handOut(long[] cells, int from, DurableRowSink to) throws MalformedFrameException {
    RowBytes row = new RowBytes(0);
    columns.write(row, cells, from);
    to.row(number, true, new WireInput(row.array(), 0, row.size()));
  }
}

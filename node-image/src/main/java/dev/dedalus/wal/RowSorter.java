package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.BlockFormat.Kind;
import java.io.IOException;

/**
 * Sorts the changes of segments by row, retaining only the last change of each row. Whenever its
 * memory is full, it passes the sorted changes on as one run.
 */
final class RowSorter {
  private static final int WINDOW_BYTES = 256 * 1024;

  /** Stores the runs, from the oldest to the newest. */
  interface Runs {
    /**
     * Creates the file of the next run.
     *
     * @param rowBytesMax the size of the run's largest change
     */
    BlockWriter create(int rowBytesMax) throws IOException;
  }

  private final Runs runs;
  private final LatestChanges changes;

  /**
   * Creates a sorter.
   *
   * @param changes an empty set, which holds the changes of one run
   */
  RowSorter(LatestChanges changes, Runs runs) {
    this.runs = runs;
    this.changes = changes;
  }

  /** Notes the rows of the snapshot that the segments follow. Call this before {@link #add}. */
  void startAfter(Disk disk, String snapshot) throws IOException {
    read(disk, snapshot, changes::addOlder);
  }

  /** Adds the changes of a complete segment, which must be newer than all added before. */
  void add(Disk disk, String log) throws IOException {
    LatestChanges.Spill spill = this::flush;
    read(disk, log, body -> changes.add(body, spill));
  }

  private interface BodyReader {
    void read(WireInput body) throws IOException;
  }

  private static void read(Disk disk, String log, BodyReader reader) throws IOException {
    try (BlockReader blocks = new BlockReader(disk, log, WINDOW_BYTES)) {
      while (blocks.next()) {
        if (blocks.kind() == Kind.CHANGES) {
          reader.read(blocks.body());
        }
      }
      if (blocks.kind() != Kind.END) {
        throw UnreadableWalException.damaged(disk, log, blocks.position(), "the block is invalid");
      }
    }
  }

  /** Writes the changes in memory as a run. */
  void flush() throws IOException {
    changes.purge();
    byte[] bytes = changes.bytes();
    int[] starts = changes.starts();
    RowOrder.sort(bytes, starts);
    try (BlockWriter out = runs.create(changes.rowBytesMax())) {
      ChangeCursor row = new ChangeCursor(new WireInput(bytes, 0, bytes.length));
      for (int start : starts) {
        row.moveTo(start);
        out.add(row.relation(), row.comes(), row.row());
      }
      out.finish();
    }
    changes.clear();
  }
}

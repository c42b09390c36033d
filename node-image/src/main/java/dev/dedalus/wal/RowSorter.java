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
   * Creates a sorter without changes.
   *
   * @param memoryBytes the memory for the changes of one run
   */
  RowSorter(int memoryBytes, Runs runs) {
    this.runs = runs;
    this.changes = new LatestChanges(memoryBytes);
  }

  /** Adds the changes of a complete segment, which must be newer than all added before. */
  void add(Disk disk, String log) throws IOException {
    try (BlockReader blocks = new BlockReader(disk, log, WINDOW_BYTES)) {
      while (blocks.next()) {
        if (blocks.kind() == Kind.CHANGES) {
          changes.add(blocks.body(), this::flush);
        }
      }
      if (blocks.kind() != Kind.END) {
        throw UnreadableWalException.damaged(disk, log, blocks.position(), "the block is invalid");
      }
    }
  }

  /** Writes the changes in memory as a run. */
  void flush() throws IOException {
    byte[] bytes = changes.bytes();
    int[] starts = changes.starts();
    RowOrder.sort(bytes, starts);
    try (BlockWriter out = runs.create(changes.rowBytesMax())) {
      for (int start : starts) {
        ChangeCursor row = new ChangeCursor(new WireInput(bytes, start, bytes.length));
        row.next();
        out.add(row.relation(), row.comes(), row.row());
      }
      out.finish();
    }
    changes.clear();
  }
}

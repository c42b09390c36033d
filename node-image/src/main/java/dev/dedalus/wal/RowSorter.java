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

  /** Adds the rows of a snapshot to a filter. */
  static void noteRows(Disk disk, String snapshot, OlderRows to) throws IOException {
    read(
        disk,
        snapshot,
        BlockAddress.startOf(0),
        Long.MAX_VALUE,
        body -> LatestChanges.addRows(body, to));
  }

  /** Adds the changes from one block up to another, which must be newer than all added before. */
  void add(Disk disk, BlockAddress from, BlockAddress until) throws IOException {
    LatestChanges.Spill spill = this::flush;
    for (long log = from.log(); log <= until.log(); log++) {
      long end = log == until.log() ? until.position() : Long.MAX_VALUE;
      BlockAddress start = log == from.log() ? from : BlockAddress.startOf(log);
      if (start.position() < end) {
        read(disk, WalFileNames.log(log), start, end, body -> changes.add(body, spill));
      }
    }
  }

  private interface BodyReader {
    void read(WireInput body) throws IOException;
  }

  /** Reads the blocks before the offset {@code end}, or up to the end block if that comes first. */
  private static void read(Disk disk, String log, BlockAddress start, long end, BodyReader reader)
      throws IOException {
    try (BlockReader blocks = new BlockReader(disk, log, WINDOW_BYTES)) {
      if (start.position() > 0 && blocks.next()) {
        blocks.skipTo(start);
      }
      while (blocks.position() < end && blocks.next()) {
        if (blocks.kind() == Kind.CHANGES) {
          reader.read(blocks.body());
        }
      }
      if (blocks.position() != end && blocks.kind() != Kind.END) {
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
      out.finishScratch();
    }
    changes.clear();
  }
}

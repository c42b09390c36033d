package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;

/**
 * Writes the initial rows of a new WAL directly as a snapshot, which avoids writing, sorting and
 * merging them as changes.
 */
public final class InitialSnapshot implements Closeable {
  private static final String MADE = WalFileNames.NEW + "first";

  private final Disk disk;
  private final BlockWriter rows;
  private int lastRelation = -1;
  private byte[] last = {};
  private int lastLength;

  InitialSnapshot(Disk disk, HeaderBlock firstBlock) throws IOException {
    this.disk = disk;
    disk.delete(MADE);
    this.rows = new BlockWriter(disk, MADE, firstBlock);
  }

  /**
   * Appends a row if it sorts after the previous row, by relation and then by bytes.
   *
   * @return whether the row was appended
   */
  public boolean add(int relation, WireInput row) throws IOException {
    int from = row.position();
    int length = row.left();
    if (relation < lastRelation
        || (relation == lastRelation
            && Arrays.compareUnsigned(row.array(), from, from + length, last, 0, lastLength)
                <= 0)) {
      return false;
    }
    rows.add(relation, true, row);
    if (last.length < length) {
      last = new byte[2 * length];
    }
    System.arraycopy(row.array(), from, last, 0, length);
    lastLength = length;
    lastRelation = relation;
    return true;
  }

  /** Makes the rows durable as the WAL's first snapshot. */
  public void finish() throws IOException {
    var _ = rows.finish();
    rows.close();
    disk.rename(MADE, WalFileNames.snapshot(1));
    disk.force();
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}

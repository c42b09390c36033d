package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.BlockFormat.Kind;
import java.io.Closeable;
import java.io.IOException;

/** Reads a file that contains each row once, in sorted order. */
final class SortedRowReader implements Closeable, Comparable<SortedRowReader> {
  static final int WINDOW_BYTES = 128 * 1024;

  private final Disk disk;
  private final String name;
  private final int age;
  private final BlockReader blocks;
  private ChangeCursor rows = new ChangeCursor(new WireInput(new byte[0], 0, 0));

  /**
   * Opens a file.
   *
   * @param age the file's rank in a merge; a newer file has a lower rank
   */
  SortedRowReader(Disk disk, String name, int age) throws IOException {
    this.disk = disk;
    this.name = name;
    this.age = age;
    this.blocks = new BlockReader(disk, name, WINDOW_BYTES);
    requireBlock();
  }

  /** Decodes the header block. Must be called before the first row is read. */
  SegmentHeader.FirstBlock first() throws IOException {
    return SegmentHeader.FirstBlock.read(blocks.body());
  }

  /** Advances to the next row, and returns false if there is none. */
  boolean next() throws IOException {
    while (!rows.next()) {
      requireBlock();
      if (blocks.kind() == Kind.END) {
        return false;
      }
      rows = new ChangeCursor(blocks.body());
    }
    return true;
  }

  private void requireBlock() throws IOException {
    if (!blocks.next()) {
      throw UnreadableWalException.damaged(disk, name, blocks.position(), "the block is invalid");
    }
  }

  /** Returns the current row. */
  ChangeCursor row() {
    return rows;
  }

  /** Orders readers by their current rows. For equal rows, the newer file comes first. */
  @Override
  public int compareTo(SortedRowReader other) {
    int order = rows.compareTo(other.rows);
    return order != 0 ? order : Integer.compare(age, other.age);
  }

  @Override
  public void close() throws IOException {
    blocks.close();
  }
}

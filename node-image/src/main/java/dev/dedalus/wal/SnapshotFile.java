package dev.dedalus.wal;

import dev.dedalus.client.TypeText;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Row;
import io.netty.buffer.Unpooled;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Reads, row by row, a snapshot or delta file that was copied out of a WAL. */
public final class SnapshotFile implements Closeable {
  private final Disk disk;
  private final String name;
  private final SortedRowReader rows;
  private final SegmentHeader.FirstBlock first;
  private final List<RowCodec> codecs;
  private long rowIndex = -1;

  private SnapshotFile(Disk disk, String name, SortedRowReader rows) throws IOException {
    this.disk = disk;
    this.name = name;
    this.rows = rows;
    this.first = rows.first();
    this.codecs =
        first.owner().relations().stream()
            .map(relation ->
                new RowCodec(
                    relation.columns().stream().map(TypeText::parse).toList(),
                    first.owner().instances()))
            .toList();
  }

  /**
   * Opens a file.
   *
   * @throws UnreadableWalException if the file is not a snapshot
   */
  @SuppressWarnings("resource") // an unlocked disk has nothing to close
  public static SnapshotFile open(Path file) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
    return open(DirectoryDisk.look(folder), String.valueOf(file.getFileName()));
  }

  /**
   * Opens a file on a disk. Closing the file does not close the disk.
   *
   * @throws UnreadableWalException if the file is not a snapshot
   */
  public static SnapshotFile open(Disk disk, String name) throws IOException {
    SortedRowReader rows = new SortedRowReader(disk, name, 0);
    try {
      return new SnapshotFile(disk, name, rows);
    } catch (IOException | RuntimeException other) {
      rows.close();
      throw other;
    }
  }

  /** Reads a file that is already open. Closing the result does not close that file. */
  public static SnapshotFile open(Disk.DiskFile file) throws IOException {
    return open(new SingleFileDisk(file), SingleFileDisk.NAME);
  }

  /** Opens the same file again, positioned before its first row. */
  public SnapshotFile reopen() throws IOException {
    return open(disk, name);
  }

  /** Returns the header that identifies the source node and its relations. */
  public SegmentHeader owner() {
    return first.owner();
  }

  /** Returns the start time of the source node's latest incarnation. */
  public long lifeMillis() {
    return first.lifeMillis();
  }

  /**
   * Advances to the next row, and returns false if there is none.
   *
   * @throws UnreadableWalException if the file is corrupt or truncated
   */
  public boolean next() throws IOException {
    rowIndex++;
    return rows.next();
  }

  /** Returns the number of rows that precede the current row in the file. */
  public long rowIndex() {
    return rowIndex;
  }

  /** Returns the relation of the current row. */
  public SegmentHeader.DurableRelation relation() {
    return owner().relations().get(number());
  }

  /** Returns the index of the current row's relation in the header ({@link #owner}). */
  public int number() {
    return owner().relationOf(rows.row().relation());
  }

  /** Returns the index of the current row's shard. */
  public int shard() {
    return owner().shardOf(rows.row().relation());
  }

  /** Returns true if the current row is present, and false if it was deleted. */
  public boolean comes() {
    return rows.row().comes();
  }

  /**
   * Returns a new view of the current row in the wire encoding, valid until the next row is read.
   */
  public WireInput bytes() {
    WireInput row = rows.row().row();
    return new WireInput(row.array(), row.position(), row.position() + row.left());
  }

  /** Decodes the current row. */
  public Row row() throws IOException {
    var bytes = rows.row().row();
    try {
      return codecs
          .get(number())
          .read(Unpooled.wrappedBuffer(bytes.array(), bytes.position(), bytes.left()));
    } catch (MalformedFrameException wrong) {
      throw new UnreadableWalException(
          disk + "/" + name + " contains an invalid row: " + wrong.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}

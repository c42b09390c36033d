package dev.dedalus.transfer;

import dev.dedalus.wal.Disk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * A snapshot or a delta from a source node, which is retained until the WAL becomes usable. It is
 * not fsynced, because no later process reads it.
 */
final class ReceivedFile extends OutputStream {
  /** The prefix of the files' names. */
  static final String PREFIX = "received-";

  private final Disk.DiskFile file;
  private long size;

  ReceivedFile(Disk.DiskFile file) {
    this.file = file;
  }

  /**
   * Returns the name of a file.
   *
   * @param pass 0 for the bulk copy, and then the number of the delta
   * @param copy the number of the source node
   */
  static String name(int pass, int copy) {
    return PREFIX + pass + "-" + copy;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    file.write(ByteBuffer.wrap(bytes, from, length), size);
    size += length;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

package dev.dedalus.wal;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The directory operations that a WAL needs. A power failure may undo any change that has not been
 * fsynced.
 */
public interface Disk extends Closeable {
  /** Returns the names of all files. */
  List<String> names() throws IOException;

  /** Opens a file, and creates it if necessary. */
  DiskFile open(String name) throws IOException;

  /** Returns the size in bytes of an existing file. */
  default long size(String name) throws IOException {
    try (DiskFile file = open(name)) {
      return file.size();
    }
  }

  /** Renames a file, replacing any file that has the new name. */
  void rename(String from, String to) throws IOException;

  /** Deletes a file if it exists. */
  void delete(String name) throws IOException;

  /** Fsyncs the directory, which makes earlier creations, renames and deletions durable. */
  void force() throws IOException;

  /** Measures the space. Any thread may call this method. */
  Space space() throws IOException;

  /**
   * The space of a directory.
   *
   * @param usedBytes the total size of its files
   * @param freeBytes how much more this process can write
   */
  record Space(long usedBytes, long freeBytes) {}

  /** An open file. */
  interface DiskFile extends Closeable {
    /** The size of the chunks in which a file is copied. */
    int PIECE_BYTES = 256 * 1024;

    /** Returns the file's size in bytes. */
    long size() throws IOException;

    /**
     * Reads until the buffer is full or the file ends.
     *
     * @return the number of bytes read
     */
    int read(ByteBuffer to, long at) throws IOException;

    /** Copies the entire file to a stream. */
    default void copyTo(OutputStream to) throws IOException {
      byte[] piece = new byte[PIECE_BYTES];
      long size = size();
      for (long at = 0; at < size; ) {
        int read = read(ByteBuffer.wrap(piece), at);
        to.write(piece, 0, read);
        at += read;
      }
    }

    /** Writes the remaining bytes of a buffer at an offset. */
    void write(ByteBuffer from, long at) throws IOException;

    /** Fsyncs the file, which makes all earlier writes durable. */
    void force() throws IOException;
  }
}

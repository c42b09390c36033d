package dev.dedalus.admin.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Temporary disk space for the files of version 1 nodes. These nodes send a whole file as soon as
 * it is written, and a tunnel may close a stream that waits unread. Thread-safe.
 */
public final class Spool {
  /** The limit in a pod. It fits the 1 GiB of ephemeral storage that some clusters allow. */
  public static final long POD_BYTES_MAX = 768L << 20;

  private final Path directory;
  private final long bytesMax;
  private long usedBytes;

  /**
   * Creates a spool in the directory for temporary files. It never takes more than half of the free
   * space there.
   *
   * @param bytesMax the limit for all files together
   */
  public Spool(long bytesMax) {
    this.directory = Path.of(System.getProperty("java.io.tmpdir"));
    this.bytesMax = bytesMax;
  }

  /** Returns an empty file of which only this process can learn, or empty if there is no space. */
  synchronized Optional<Entry> reserve(long bytes) {
    if (usedBytes + bytes > Math.min(bytesMax, directory.toFile().getUsableSpace() / 2)) {
      return Optional.empty();
    }
    try {
      // The file is unlinked as soon as it is open, so a crash leaves no data behind.
      FileChannel file =
          FileChannel.open(
              Files.createTempFile(directory, "dedalus-", ".spool"),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
      usedBytes += bytes;
      return Optional.of(new Entry(file, bytes));
    } catch (IOException unwritable) {
      return Optional.empty();
    }
  }

  /** A spooled file. Closing it frees its space. */
  final class Entry implements Closeable {
    private final FileChannel file;
    private long bytes;

    private Entry(FileChannel file, long bytes) {
      this.file = file;
      this.bytes = bytes;
    }

    OutputStream out() {
      return Channels.newOutputStream(file);
    }

    void copyTo(OutputStream to) throws IOException {
      Channels.newInputStream(file.position(0)).transferTo(to);
    }

    @Override
    public void close() throws IOException {
      synchronized (Spool.this) {
        usedBytes -= bytes;
        bytes = 0;
      }
      file.close();
    }
  }

  @Override
  public String toString() {
    return directory
        + (bytesMax == Long.MAX_VALUE ? "" : ", limited to " + (bytesMax >> 20) + " MiB");
  }
}

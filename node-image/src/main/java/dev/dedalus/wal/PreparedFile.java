package dev.dedalus.wal;

import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The changes of a partition's latest joint step, beside its WAL
 * (docs/internals/wal.md#prepared-changes). They become part of the WAL only if the coordinator
 * commits the step. The file is a segment whose end block holds the step's number.
 */
public final class PreparedFile {
  private static final int WINDOW_BYTES = 64 * 1024;

  private final Disk disk;

  PreparedFile(Disk disk) {
    this.disk = disk;
  }

  /** Returns the end block of a step. */
  static ByteBuf end(long number) {
    return BlockWriter.first(new byte[0]).writeLongLE(number);
  }

  /**
   * Returns whether the file is intact, and has the changes with this number.
   *
   * @throws UncheckedIOException if the disk cannot be read
   */
  public boolean has(long number) {
    try {
      return read(number, (_, _, _) -> {});
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Adds the changes to a buffer. Writing that buffer then deletes the file.
   *
   * @throws UnreadableWalException unless the file {@link #has} them; discard the buffer
   */
  public void commit(long number, ChangeBuffer to) throws IOException {
    if (!read(number, to::add)) {
      throw new UnreadableWalException(
          "%s/%s lacks the changes of joint step %d"
              .formatted(disk, WalFileNames.PREPARED, number));
    }
    to.markPrepared();
  }

  private boolean read(long number, DurableRowSink to) throws IOException {
    if (!disk.names().contains(WalFileNames.PREPARED)) {
      return false;
    }
    try (BlockReader blocks = new BlockReader(disk, WalFileNames.PREPARED, WINDOW_BYTES)) {
      while (blocks.next()) {
        if (blocks.kind() == BlockFormat.Kind.END) {
          return blocks.body().readLongLe() == number;
        }
        if (blocks.kind() == BlockFormat.Kind.CHANGES) {
          new ChangeCursor(blocks.body()).forEach(to);
        }
      }
      return false;
    } catch (MalformedFrameException damaged) {
      return false;
    }
  }
}

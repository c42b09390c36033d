package dev.dedalus.wal;

import dev.dedalus.wal.BlockFormat.Kind;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A segment for one atomic group of changes that is too large for memory. It is written under a
 * temporary name, so recovery finds all of its blocks or none. One thread uses it at a time.
 *
 * <p>A write that fails has no effect and may be repeated. A failed fsync must not be repeated.
 */
final class OverflowSegment {
  private final Disk disk;
  private final String name;
  private final HeaderBlock header;
  private final long id = ThreadLocalRandom.current().nextLong();
  private Disk.@Nullable DiskFile file;
  private long number;
  private long position;
  private long changeBytes;

  /** Prepares a segment. Its file is created by the first write. */
  OverflowSegment(Disk disk, String name, HeaderBlock header) {
    this.disk = disk;
    this.name = name;
    this.header = header;
  }

  /** Writes an unsealed block, which keeps its length. */
  void append(ByteBuf block, Kind kind) throws IOException {
    if (number == 0) {
      write(header.seal(id));
    }
    int length = block.writerIndex();
    BlockFormat.seal(block, kind, id, number);
    try {
      write(block);
      changeBytes += length - BlockFormat.HEAD;
    } finally {
      block.writerIndex(length);
    }
  }

  private void write(ByteBuf sealed) throws IOException {
    file().write(sealed.nioBuffer(), position);
    position += sealed.readableBytes();
    number++;
  }

  private Disk.DiskFile file() throws IOException {
    if (file == null) {
      file = disk.open(name);
    }
    return file;
  }

  /** Returns the size of the changes that have been appended. */
  long changeBytes() {
    return changeBytes;
  }

  /** Opens the blocks that have been appended. */
  BlockReader read() throws IOException {
    return new BlockReader(disk, name, BlockFormat.SECTOR);
  }

  /** Fsyncs and closes the file, after its end block has been appended. */
  void finish() throws IOException {
    try (Disk.DiskFile complete = file()) {
      complete.force();
    }
  }

  /** Makes the finished file a segment of the WAL. Its changes are then durable. */
  void commitAs(long log) throws IOException {
    renameTo(WalFileNames.log(log));
  }

  /** Durably gives the finished file its name. */
  void renameTo(String permanent) throws IOException {
    disk.rename(name, permanent);
    disk.force();
  }

  /** Returns the end of the finished file. */
  WalRecovery.End end() {
    return new WalRecovery.End(id, number, position - BlockFormat.SECTOR, position, position);
  }

  /** Deletes a file that will not become a segment. */
  void discard() {
    try {
      if (file != null) {
        file.close();
      }
      disk.delete(name);
    } catch (IOException failed) {
      // Recovery ignores the file, and the next start deletes it.
    }
  }
}

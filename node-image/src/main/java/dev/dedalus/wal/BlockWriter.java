package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.BlockFormat.Kind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Writes a snapshot or an intermediate file of a compaction. Nothing depends on such a file until
 * it is complete. It is still fsynced every few megabytes, because on a throttled disk the WAL's
 * fsyncs would otherwise wait while the entire file is flushed.
 */
final class BlockWriter implements Closeable {
  /** The number of written bytes after which the file is fsynced. */
  static final int UNSYNCED_BYTES_MAX = 4 * 1024 * 1024;

  private static final int BLOCK_BYTES = 64 * 1024;

  private final Disk.DiskFile file;
  private final long id = ThreadLocalRandom.current().nextLong();
  private final ChangeBuffer changes = new ChangeBuffer();
  private long number;
  private long position;
  private long syncedPosition;

  /** Creates a file and writes its header block. */
  BlockWriter(Disk disk, String name, HeaderBlock header) throws IOException {
    file = disk.open(name);
    try {
      append(header.seal(id));
    } catch (IOException failed) {
      file.close();
      throw failed;
    }
  }

  /** Returns an unsealed block with this body. */
  static ByteBuf first(byte[] body) {
    return Unpooled.buffer().writeZero(BlockFormat.HEAD).writeBytes(body);
  }

  /** Appends a change. */
  void add(int relation, boolean comes, WireInput row) throws IOException {
    row.write(changes.begin(relation, comes));
    changes.end();
    if (changes.size() >= BLOCK_BYTES) {
      writeChanges();
    }
  }

  private void writeChanges() throws IOException {
    write(changes.block(), Kind.CHANGES);
    changes.clear();
    if (position - syncedPosition >= UNSYNCED_BYTES_MAX) {
      file.force();
      syncedPosition = position;
    }
  }

  private void write(ByteBuf block, Kind kind) throws IOException {
    BlockFormat.seal(block, kind, id, number);
    append(block);
  }

  private void append(ByteBuf block) throws IOException {
    number++;
    file.write(block.nioBuffer(), position);
    position += block.readableBytes();
  }

  /**
   * Writes the end block and fsyncs the file.
   *
   * @return the file's size in bytes
   */
  long finish() throws IOException {
    long bytes = finishScratch();
    file.force();
    return bytes;
  }

  /** Like {@link #finish}, without the fsync, for a file that no later process reads. */
  long finishScratch() throws IOException {
    if (!changes.isEmpty()) {
      writeChanges();
    }
    write(changes.block(), Kind.END);
    return position;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

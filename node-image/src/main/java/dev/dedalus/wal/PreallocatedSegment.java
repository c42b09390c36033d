package dev.dedalus.wal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A segment whose bytes are already allocated on disk, because overwriting and fsyncing costs half
 * as much as appending.
 */
final class PreallocatedSegment {
  /**
   * The size of a write of zeros. Linux sizes the folios of its page cache by the write that
   * creates them, and every later write and fsync of a block walks that block's whole folio.
   */
  private static final int PIECE_BYTES = 32 * 1024;

  private static final int FIRST_PART = 16;

  private final Disk disk;
  private final long bytesMax;
  private long bytesNext;

  /** The number of obsolete segments that wait to become the preallocated file. */
  private int reserved;

  /**
   * Creates the allocator for a directory. The first segment is small, so that a node starts
   * quickly, and each later segment is twice as large up to the maximum.
   *
   * @param bytesMax the maximum size of a segment, unless a single block needs more
   */
  PreallocatedSegment(Disk disk, long bytesMax) {
    this.disk = disk;
    this.bytesMax = bytesMax;
    this.bytesNext = bytesMax / FIRST_PART;
  }

  /** Ensures that a preallocated file exists. */
  synchronized void prepare() throws IOException {
    if (disk.names().contains(WalFileNames.SPARE)) {
      return;
    }
    if (reserved > 0) {
      disk.rename(WalFileNames.reserve(--reserved), WalFileNames.SPARE);
    } else {
      fill(bytesNext);
      bytesNext = Math.min(bytesMax, 2 * bytesNext);
    }
  }

  /**
   * Ensures that a preallocated file of at least this size exists.
   *
   * @return the file's size in bytes
   */
  synchronized long prepare(long bytes) throws IOException {
    prepare();
    long size = disk.size(WalFileNames.SPARE);
    if (size >= bytes) {
      return size;
    }
    fill(bytes);
    return bytes;
  }

  /**
   * Reuses an obsolete segment of the usual size as a preallocated file, or deletes it.
   *
   * @param filesMax the limit on the preallocated files
   */
  synchronized void recycle(String name, int filesMax) throws IOException {
    boolean hasSpare = disk.names().contains(WalFileNames.SPARE);
    if (disk.size(name) != bytesMax || (hasSpare && 1 + reserved >= filesMax)) {
      disk.delete(name);
    } else if (hasSpare) {
      disk.rename(name, WalFileNames.reserve(reserved));
      reserved++;
    } else {
      disk.rename(name, WalFileNames.SPARE);
    }
  }

  /** Deletes all preallocated files except the next one. */
  synchronized void releaseReserve() throws IOException {
    while (reserved > 0) {
      disk.delete(WalFileNames.reserve(--reserved));
    }
  }

  private void fill(long bytes) throws IOException {
    String name = WalFileNames.NEW + WalFileNames.SPARE;
    try (Disk.DiskFile file = disk.open(name)) {
      byte[] zeros = new byte[(int) Math.min(PIECE_BYTES, bytes)];
      for (long at = 0; at < bytes; at += PIECE_BYTES) {
        file.write(ByteBuffer.wrap(zeros, 0, (int) Math.min(PIECE_BYTES, bytes - at)), at);
      }
      file.force();
    } catch (IOException noRoom) {
      disk.delete(name);
      throw noRoom;
    }
    disk.rename(name, WalFileNames.SPARE);
  }
}

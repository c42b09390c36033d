package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.BlockFormat.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalLong;

/** Reads the blocks of a file in order, up to the first block that is not intact. */
final class BlockReader implements Closeable {
  private final Disk disk;
  private final String name;
  private final Disk.DiskFile file;
  private final long size;
  private final int windowBytes;
  private byte[] window = {};
  private long windowAt;
  private int windowEnd;
  private long id;
  private int version;
  private long number;
  private long position;
  private long blockPosition;
  private long unpaddedBytes;
  private Kind found = Kind.FILE;
  private Kind kind = Kind.FILE;
  private WireInput body = new WireInput(window, 0, 0);

  /**
   * Opens a file, positioned before its first block.
   *
   * @param windowBytes the size of the read buffer
   */
  BlockReader(Disk disk, String name, int windowBytes) throws IOException {
    this.disk = disk;
    this.name = name;
    this.file = disk.open(name);
    this.size = file.size();
    this.windowBytes = windowBytes;
  }

  /**
   * Advances to the next block.
   *
   * @return whether an intact block follows; if not, the position does not change
   * @throws UnreadableWalException if a later version wrote the block
   */
  boolean next() throws IOException {
    int at = block(position, number, number);
    if (at < 0) {
      return false;
    }
    ByteBuffer head = at(at);
    kind = found;
    version = head.getShort(at + 4);
    id = head.getLong(at + 8);
    int length = head.getInt(at + 24);
    body = new WireInput(window, at + BlockFormat.HEAD, at + BlockFormat.HEAD + length);
    number++;
    blockPosition = position;
    unpaddedBytes += BlockFormat.HEAD + length;
    position += BlockFormat.sectors(BlockFormat.HEAD + length);
    return true;
  }

  /**
   * Returns the window offset of the block at file offset {@code from}, or -1 unless the block is
   * intact and its sequence number is between {@code least} and {@code most}.
   */
  private int block(long from, long least, long most) throws IOException {
    int at = load(from, BlockFormat.HEAD);
    if (at < 0) {
      return -1;
    }
    ByteBuffer head = at(at);
    long stated = head.getLong(at + 16);
    int length = head.getInt(at + 24);
    if (head.getInt(at) != BlockFormat.MAGIC
        || stated < least
        || stated > most
        || (stated > 0 && head.getLong(at + 8) != id)
        || length < 0
        || length > size - from - BlockFormat.HEAD) {
      return -1;
    }
    int whole = load(from, BlockFormat.HEAD + length);
    if (whole < 0) {
      return -1;
    }
    ByteBuffer block = at(whole).limit(whole + BlockFormat.HEAD + length);
    if (BlockFormat.checksum(block) != BlockFormat.statedChecksum(block)) {
      return -1;
    }
    int stored = block.getShort(whole + 4);
    Kind known = Kind.of(block.getShort(whole + 6));
    if (stored < BlockFormat.UNSHARDED_VERSION || stored > BlockFormat.VERSION || known == null) {
      throw new UnreadableWalException(
          "%s/%s has format %d; this version reads formats up to %d"
              .formatted(disk, name, stored, BlockFormat.VERSION));
    }
    found = known;
    return whole;
  }

  private ByteBuffer at(int position) {
    return ByteBuffer.wrap(window).order(ByteOrder.LITTLE_ENDIAN).position(position);
  }

  /** Loads a range of the file and returns its window offset, or -1 if the file is too short. */
  private int load(long from, int length) throws IOException {
    if (length > size - from) {
      return -1;
    }
    if (from < windowAt || from + length > windowAt + windowEnd) {
      int bytes = (int) Math.min(size - from, Math.max(length, windowBytes));
      if (window.length < bytes) {
        window = new byte[bytes];
      }
      windowAt = from;
      windowEnd = file.read(ByteBuffer.wrap(window, 0, bytes), from);
      if (windowEnd < length) {
        return -1;
      }
    }
    return (int) (from - windowAt);
  }

  /** Skips to a later block of a segment. The header block must have been read. */
  void skipTo(BlockAddress block) {
    number = block.number();
    position = block.position();
  }

  /** Returns the type of the current block. */
  Kind kind() {
    return kind;
  }

  /** Returns the format version of the current block. */
  int version() {
    return version;
  }

  /** Returns the body of the current block. */
  WireInput body() {
    return body;
  }

  /** Returns the file's random id. */
  long id() {
    return id;
  }

  /** Returns the sequence number of the next block. */
  long number() {
    return number;
  }

  /** Returns the file offset of the next block. */
  long position() {
    return position;
  }

  /** Returns the file offset of the current block. */
  long blockPosition() {
    return blockPosition;
  }

  long size() {
    return size;
  }

  /** Returns whether a block of this file was at least partly written at the current position. */
  boolean hasRemains() throws IOException {
    int at = load(position, BlockFormat.HEAD);
    return at >= 0 && at(at).getInt(at) == BlockFormat.MAGIC && at(at).getLong(at + 8) == id;
  }

  /**
   * Returns whether the file ends before the block at the current position does. A segment always
   * has room for one more sector, and it has its full size before its first block is written.
   */
  boolean isTruncated() throws IOException {
    if (position + BlockFormat.SECTOR > size) {
      return !isSizedWithoutPadding();
    }
    int at = load(position, BlockFormat.HEAD);
    if (at < 0) {
      return true;
    }
    ByteBuffer head = at(at);
    return head.getInt(at) == BlockFormat.MAGIC
        && (number == 0 || head.getLong(at + 8) == id)
        && head.getLong(at + 16) == number
        && head.getInt(at + 24) > size - position - BlockFormat.HEAD;
  }

  /**
   * Returns whether the segment has the size that the first three releases gave it for a single
   * large block. They allowed two sectors for the padding and the end block, which can be too
   * little.
   */
  private boolean isSizedWithoutPadding() {
    return number == 2 && size == unpaddedBytes + 2 * BlockFormat.SECTOR;
  }

  /** Returns the offset of the first intact block of this file after an unreadable one, if any. */
  OptionalLong later() throws IOException {
    for (long at = position + BlockFormat.SECTOR; at < size; at += BlockFormat.SECTOR) {
      if (block(at, Math.max(1, number), Long.MAX_VALUE) >= 0) {
        return OptionalLong.of(at);
      }
    }
    return OptionalLong.empty();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

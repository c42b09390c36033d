package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.BlockFormat.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Reads the blocks of a file in order, up to the first block that is not intact. A large block of
 * changes is validated as a whole, and then returned in pieces of whole changes. The position
 * passes it with the last piece.
 */
final class BlockReader implements Closeable {
  /** The largest body that is held in memory, unless a single change is larger. */
  static final int PIECE_BYTES = 1280 * 1024;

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

  /** The range of the file with the part of the current body that has not been returned. */
  private long unreadAt;

  private long bodyEnd;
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
    if (unreadAt == bodyEnd && !enterBlock()) {
      return false;
    }
    int length =
        kind == Kind.CHANGES && bodyEnd - unreadAt > PIECE_BYTES
            ? pieceLength()
            : (int) (bodyEnd - unreadAt);
    int at = reload(length);
    body = new WireInput(window, at, at + length);
    unreadAt += length;
    if (unreadAt == bodyEnd) {
      number++;
      position = BlockFormat.sectors(bodyEnd);
    }
    return true;
  }

  /** Returns the length of the next changes that fit in a piece, or of the first one. */
  private int pieceLength() throws IOException {
    int at = reload(PIECE_BYTES);
    int length = 0;
    while (length + ChangeCursor.HEAD <= PIECE_BYTES) {
      long next =
          length
              + Integer.toUnsignedLong(ChangeCursor.length(window, at + length))
              + ChangeCursor.HEAD;
      if (next > bodyEnd - unreadAt) {
        throw UnreadableWalException.damaged(disk, name, position, "a change exceeds its block");
      }
      if (next > PIECE_BYTES && length > 0) {
        break;
      }
      length = (int) next;
    }
    return length;
  }

  private int reload(int length) throws IOException {
    int at = load(unreadAt, length);
    if (at < 0) {
      throw UnreadableWalException.damaged(disk, name, position, "the file has become shorter");
    }
    return at;
  }

  private boolean enterBlock() throws IOException {
    int at = block(position, number, number);
    if (at < 0) {
      return false;
    }
    ByteBuffer head = at(at);
    kind = found;
    version = head.getShort(at + 4);
    id = head.getLong(at + 8);
    int length = head.getInt(at + 24);
    unreadAt = position + BlockFormat.HEAD;
    bodyEnd = unreadAt + length;
    blockPosition = position;
    unpaddedBytes += BlockFormat.HEAD + length;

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
    int whole = hasValidChecksum(from, length) ? load(from, BlockFormat.HEAD) : -1;
    if (whole < 0) {
      return -1;
    }
    ByteBuffer block = at(whole);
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

  private boolean hasValidChecksum(long from, int length) throws IOException {
    int at = load(from, BlockFormat.HEAD + Math.min(length, PIECE_BYTES));
    if (at < 0) {
      return false;
    }
    int stated = BlockFormat.statedChecksum(at(at));
    CRC32C sum = new CRC32C();
    sum.update(window, at, BlockFormat.CHECKSUM);
    for (long done = 0; done < length; done += PIECE_BYTES) {
      int bytes = (int) Math.min(length - done, PIECE_BYTES);
      at = load(from + BlockFormat.HEAD + done, bytes);
      if (at < 0) {
        return false;
      }
      sum.update(window, at, bytes);
    }
    return (int) sum.getValue() == stated;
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

  /** Returns the body of the current block, or its current piece. */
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

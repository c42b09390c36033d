package dev.dedalus.wal;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The format of WAL files (docs/internals/wal.md): blocks that start at multiples of 512 bytes,
 * each with a 32-byte header.
 */
final class BlockFormat {
  /** The version of all blocks, except the header blocks of a plan with several shards. */
  static final int UNSHARDED_VERSION = 1;

  /**
   * The latest format version, in which a relation number also identifies a shard. Only the header
   * block of a file has it, which is enough for earlier releases to refuse the file.
   */
  static final int VERSION = 2;

  /** The alignment of blocks, and the smallest unit that a disk writes atomically. */
  static final int SECTOR = 512;

  /** The size of a block's header in bytes. */
  static final int HEAD = 32;

  /** The ASCII characters {@code DLOG}, read as a little-endian integer. */
  static final int MAGIC = 0x474f4c44;

  /** The offset of the checksum in a header. */
  static final int CHECKSUM = 28;

  /** The type of a block. */
  enum Kind {
    /** The first block of a file. */
    FILE(0),
    /** An atomic group of changes: recovery applies all of them or none. */
    CHANGES(1),
    /** The last block of a complete file. */
    END(2);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    /** Returns the kind with this number, or null if the number is unknown. */
    static @Nullable Kind of(int number) {
      return switch (number) {
        case 0 -> FILE;
        case 1 -> CHANGES;
        case 2 -> END;
        default -> null;
      };
    }
  }

  private BlockFormat() {}

  /**
   * Fills in the header of a block and pads the block to whole sectors. The buffer must contain
   * space for the header, followed by the body.
   *
   * @param file the file's random id
   * @param number the block's sequence number in its file, from 0
   */
  static void seal(ByteBuf block, Kind kind, long file, long number) {
    seal(block, kind, UNSHARDED_VERSION, file, number);
  }

  /** Seals a block that has a specific format version. */
  static void seal(ByteBuf block, Kind kind, int version, long file, long number) {
    int end = block.writerIndex();
    describe(block, kind, version, file, number, end - HEAD);
    block.setIntLE(CHECKSUM, checksum(block.nioBuffer(0, end)));
    block.writeZero((int) (sectors(end) - end));
  }

  /** Fills in a header, except for its checksum. */
  static void describe(
      ByteBuf block, Kind kind, int version, long file, long number, int bodyBytes) {
    block.setIntLE(0, MAGIC);
    block.setShortLE(4, version);
    block.setShortLE(6, kind.number);
    block.setLongLE(8, file);
    block.setLongLE(16, number);
    block.setIntLE(24, bodyBytes);
  }

  /** Computes the CRC32C of the header and the body, excluding the checksum field. */
  static int checksum(ByteBuffer block) {
    CRC32C sum = new CRC32C();
    sum.update(block.slice(block.position(), CHECKSUM));
    sum.update(block.slice(block.position() + HEAD, block.remaining() - HEAD));
    return (int) sum.getValue();
  }

  /** Returns the checksum that is stored in a header. */
  static int statedChecksum(ByteBuffer head) {
    return head.getInt(head.position() + CHECKSUM);
  }

  /** Rounds a number of bytes up to a multiple of the sector size. */
  static long sectors(long bytes) {
    return (bytes + SECTOR - 1) / SECTOR * SECTOR;
  }
}

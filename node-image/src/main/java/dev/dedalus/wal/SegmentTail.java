package dev.dedalus.wal;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Overwrites the last block of a segment in place. */
final class SegmentTail {
  private SegmentTail() {}

  /**
   * Makes the last block that recovery has read durable.
   *
   * <p>The block may exist only in the page cache, because the previous process crashed before its
   * fsync or the fsync failed. After a failure, Linux marks the pages clean, so another fsync alone
   * would not write them. A later block would then be durable behind a gap. All earlier blocks are
   * durable, because each was fsynced before the next one was written.
   *
   * @throws IOException if the block has left the cache since recovery read it; the next start
   *     treats it as torn
   */
  static void rewrite(Disk disk, long log, WalRecovery.End end) throws IOException {
    String name = WalFileNames.log(log);
    try (Disk.DiskFile file = disk.open(name)) {
      if (!tryRewrite(file, end)) {
        throw new IOException(
            "the last block of " + disk + "/" + name + " changed while the node was reading it");
      }

      file.force();
    }
  }

  /**
   * Records in a segment's end block that the next segment exists, so that recovery can tell a
   * deleted segment from a crash before its creation. The block is a single sector, so a crash
   * leaves either version of it.
   *
   * @param end the position after the end block
   */
  static void markContinued(Disk disk, long log, WalRecovery.End end) throws IOException {
    ByteBuf block = BlockWriter.first(new byte[] {1});
    BlockFormat.seal(block, BlockFormat.Kind.END, end.id(), end.number() - 1);
    try (Disk.DiskFile file = disk.open(WalFileNames.log(log))) {
      file.write(block.nioBuffer(), end.lastBlock());
      file.force();
    }
  }

  /** Writes back what it reads, piece by piece, and returns whether that was the intact block. */
  private static boolean tryRewrite(Disk.DiskFile file, WalRecovery.End end) throws IOException {
    ByteBuffer piece =
        ByteBuffer.allocate(
                (int) Math.min(end.position() - end.lastBlock(), BlockReader.PIECE_BYTES))
            .order(ByteOrder.LITTLE_ENDIAN);
    CRC32C sum = new CRC32C();
    int stated = 0;
    long unchecked = 0;
    for (long at = end.lastBlock(); at < end.position(); at += piece.capacity()) {
      piece.clear().limit((int) Math.min(piece.capacity(), end.position() - at));
      int read = file.read(piece, at);
      piece.flip();
      int from = 0;
      if (at == end.lastBlock()) {
        if (read < BlockFormat.HEAD || piece.getLong(8) != end.id()) {
          return false;
        }
        stated = BlockFormat.statedChecksum(piece);
        unchecked = Integer.toUnsignedLong(piece.getInt(24));
        sum.update(piece.array(), 0, BlockFormat.CHECKSUM);
        from = BlockFormat.HEAD;
      }
      int bytes = (int) Math.min(unchecked, read - from);
      sum.update(piece.array(), from, bytes);
      unchecked -= bytes;
      file.write(piece, at);
    }
    return unchecked == 0 && (int) sum.getValue() == stated;
  }
}

package dev.dedalus.wal;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/** The first block of a file. Its version is the format version that a reader of the file needs. */
final class HeaderBlock {
  /** The header of a file that needs no description, such as a sorted run of a compaction. */
  static final HeaderBlock EMPTY = new HeaderBlock(BlockFormat.UNSHARDED_VERSION, new byte[0]);

  private final int version;
  private final byte[] body;

  HeaderBlock(int version, byte[] body) {
    this.version = version;
    this.body = body.clone();
  }

  /** Copies the current block of a reader. */
  static HeaderBlock copyOf(BlockReader blocks) {
    int from = blocks.body().position();
    return new HeaderBlock(
        blocks.version(),
        Arrays.copyOfRange(blocks.body().array(), from, from + blocks.body().left()));
  }

  /** Returns the size of the body in bytes. */
  int length() {
    return body.length;
  }

  /** Returns the complete block for the file with this random id. */
  ByteBuf seal(long file) {
    ByteBuf block = BlockWriter.first(body);
    BlockFormat.seal(block, BlockFormat.Kind.FILE, version, file, 0);
    return block;
  }
}

package dev.dedalus.wal;

import dev.dedalus.frame.WireInput;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** A small file beside the WAL, with a checksum, that is replaced atomically. */
public final class MetadataFile {
  private static final int WINDOW_BYTES = 4096;

  private MetadataFile() {}

  /**
   * Returns the content of a file, or empty if the file does not exist.
   *
   * @throws UnreadableWalException if the file is corrupt
   */
  public static Optional<byte[]> read(Disk disk, String name) throws IOException {
    if (!disk.names().contains(name)) {
      return Optional.empty();
    }
    try (BlockReader blocks = new BlockReader(disk, name, WINDOW_BYTES)) {
      if (!blocks.next()) {
        throw UnreadableWalException.damaged(disk, name, 0, "the block is invalid");
      }
      WireInput body = blocks.body();
      return Optional.of(
          Arrays.copyOfRange(body.array(), body.position(), body.position() + body.left()));
    }
  }

  /** Replaces a file. The new content is durable when this method returns. */
  public static void write(Disk disk, String name, byte[] content) throws IOException {
    String incomplete = WalFileNames.NEW + name;
    disk.delete(incomplete);
    try (BlockWriter blocks =
        new BlockWriter(
            disk, incomplete, new HeaderBlock(BlockFormat.UNSHARDED_VERSION, content))) {
      var _ = blocks.finish();
    }
    disk.rename(incomplete, name);
    disk.force();
  }
}

package dev.dedalus.cli.bulk;

import dev.dedalus.encoding.Json;
import dev.dedalus.value.Sha256;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.OwnerOnly;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Stores the {@link Progress} of one command, which holds its lock. Two slots are written in turn,
 * so a crash leaves one intact. Each is a line with a checksum, a sequence number and JSON.
 */
final class ProgressFile implements Closeable {
  static final int SLOT_BYTES = 64 * 1024;
  private static final int CHECKSUM_BYTES = 8;

  private final Path path;
  private final FileChannel channel;
  private long sequence;

  private ProgressFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  /** Opens or creates the file. Only its owner can read it, because it names a session. */
  static ProgressFile open(Path path) throws IOException {
    if (Files.notExists(path)) {
      OwnerOnly.createFile(path);
      try (Disk directory = DirectoryDisk.look(path.resolveSibling("."))) {
        directory.force();
      }
    }
    FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      channel.close();
      throw new IOException("another command is using " + path);
    }
    return new ProgressFile(path, channel);
  }

  /** Returns the latest progress, or empty if the file is new. */
  Optional<Progress> read() throws IOException {
    Optional<Progress> latest = Optional.empty();
    for (long slot = 0; slot < 2; slot++) {
      byte[] bytes =
          Channels.newInputStream(channel.position(slot * SLOT_BYTES)).readNBytes(SLOT_BYTES);
      String[] words =
          new String(bytes, StandardCharsets.UTF_8).lines().findFirst().orElse("").split(" ", 3);
      if (words.length == 3
          && words[0].equals(Sha256.hex(words[1] + " " + words[2], CHECKSUM_BYTES))
          && Long.parseLong(words[1]) >= sequence) {
        sequence = Long.parseLong(words[1]) + 1;
        latest = Optional.of(Json.MAPPER.readValue(words[2], Progress.class));
      }
    }
    if (channel.size() > 0
        && latest
            .filter(one -> one.version() >= 1 && one.version() <= Progress.VERSION)
            .isEmpty()) {
      throw new IOException(path + " is corrupt, or no progress file of this release");
    }
    return latest;
  }

  /** Makes a progress durable. */
  void write(Progress progress) throws IOException {
    String text = sequence + " " + Json.MAPPER.writeValueAsString(progress);
    byte[] line =
        (Sha256.hex(text, CHECKSUM_BYTES) + " " + text + "\n").getBytes(StandardCharsets.UTF_8);
    if (line.length > SLOT_BYTES) {
      throw new IOException("the names of the replies do not fit " + path);
    }
    Channels.newOutputStream(channel.position(sequence++ % 2 * SLOT_BYTES)).write(line);
    channel.force(false);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

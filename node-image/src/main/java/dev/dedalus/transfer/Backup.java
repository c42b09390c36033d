package dev.dedalus.transfer;

import dev.dedalus.admin.backup.BackupDestination;
import dev.dedalus.admin.backup.DurableNodes;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SortedMap;

/** Backups to local files. */
public final class Backup {
  private Backup() {}

  /** Returns the nodes with a WAL. */
  public static List<PhysicalNode> nodes(Plan plan) {
    return plan.placement().nodes().stream()
        .filter(node -> WalSchema.isLogged(plan.placement(), node))
        .toList();
  }

  /** Returns the logical node and shards of each node with a WAL, by physical name. */
  public static SortedMap<String, ShardHost> hosts(Placement placement) {
    return DurableNodes.of(placement);
  }

  /** Returns a destination that replaces a file atomically once the backup is complete. */
  public static BackupDestination to(Path file) {
    return manifest -> {
      // Named after the backup, so that two commands with the same destination do not share a file.
      Path part = file.resolveSibling(file.getFileName() + "." + manifest.id() + ".part");
      return new PendingFile(
          file, part, FileChannel.open(OwnerOnly.createFile(part), StandardOpenOption.WRITE));
    };
  }

  private record PendingFile(Path file, Path part, FileChannel channel)
      implements BackupDestination.Pending {
    @Override
    public OutputStream out() {
      return Channels.newOutputStream(channel);
    }

    @Override
    public BackupDestination.Stored commit() throws IOException {
      channel.force(true);
      long bytes = channel.size();
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      try (Disk directory = DirectoryDisk.look(file.resolveSibling("."))) {
        directory.force();
      }
      return new BackupDestination.Stored(file.toString(), bytes);
    }

    @Override
    public void close() throws IOException {
      try (channel) {
        Files.deleteIfExists(part);
      }
    }
  }
}

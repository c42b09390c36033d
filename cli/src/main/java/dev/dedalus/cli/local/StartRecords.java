package dev.dedalus.cli.local;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/**
 * Records which nodes of one generation have had a WAL, so that a node can tell a lost directory
 * from its first start. The records are in a directory beside the nodes' parent directory, with the
 * suffix {@code .records}.
 */
public final class StartRecords {
  private final Path directory;

  /**
   * Refers to the records of a generation, which need not exist.
   *
   * @param nodes the parent of the nodes' directories
   */
  public StartRecords(Path nodes) {
    Path absolute = nodes.toAbsolutePath();
    this.directory = absolute.resolveSibling(absolute.getFileName() + ".records");
  }

  /** The directory that the nodes read. */
  public Path directory() {
    return directory;
  }

  /** Whether the directory exists. An earlier release did not create it. */
  public boolean exist() {
    return Files.isDirectory(directory);
  }

  /** Whether a node has had a WAL. */
  public boolean hasStarted(String node) {
    return Files.exists(directory.resolve(StorageRecords.started(node)));
  }

  /** Creates the directory, and durably records nodes whose first fsync has completed. */
  public void add(Collection<String> nodes) throws IOException {
    if (exist() && nodes.stream().allMatch(this::hasStarted)) {
      return;
    }
    try (Disk disk = DirectoryDisk.await(directory)) {
      for (String node : nodes) {
        disk.open(StorageRecords.started(node)).close();
      }
      disk.force();
    }
  }

  /** Records that an administrator has accepted a loss. All nodes read that. */
  public void accept(String lossId) throws IOException {
    try (Disk disk = DirectoryDisk.await(directory)) {
      disk.open(StorageRecords.accepted(lossId)).close();
      disk.force();
    }
  }
}

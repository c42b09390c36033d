package dev.dedalus.transfer;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.storage.StorageFile;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.WriteAheadLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** The locked WAL of a stopped node. A node that has never started gets its {@code init} rows. */
record StoppedWal(WalSchema schema, Disk disk, InitialWal initial) implements Closeable {
  /**
   * Opens the WAL of a node.
   *
   * @param folder the parent of the nodes' WAL directories
   */
  static StoppedWal open(Plan plan, Path folder, PhysicalNode node) throws IOException {
    WalSchema schema =
        WalSchema.of(plan.placement(), node, plan.nodesHash()).withInputs(ExternalInputs.NONE);
    Disk disk = DirectoryDisk.take(folder.resolve(node.name()));
    try {
      return new StoppedWal(schema, disk, new InitialWal(disk, schema, StorageFile.floor(disk)));
    } catch (IOException | RuntimeException failed) {
      disk.close();
      throw failed;
    }
  }

  WriteAheadLog log() throws IOException {
    return initial.finished();
  }

  @Override
  public void close() throws IOException {
    try (disk) {
      initial.close();
    }
  }
}

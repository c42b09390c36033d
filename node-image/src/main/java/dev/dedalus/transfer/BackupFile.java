package dev.dedalus.transfer;

import dev.dedalus.admin.backup.BackupArchive;
import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SnapshotFile;
import dev.dedalus.wal.UnreadableWalException;
import dev.dedalus.wal.WalSummary;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.zip.ZipException;

/** A {@link BackupArchive} whose rows can be read. */
public final class BackupFile implements SnapshotSource, StoredState, Closeable {
  private final BackupArchive archive;

  private BackupFile(BackupArchive archive) {
    this.archive = archive;
  }

  /**
   * Opens a backup.
   *
   * @throws IOException if the file is unreadable or not a backup; the message names the file
   */
  public static BackupFile open(Path file) throws IOException {
    return open(file, file.toString());
  }

  /** Opens a downloaded backup, to which messages refer by another name. */
  public static BackupFile open(Path file, String name) throws IOException {
    return new BackupFile(BackupArchive.open(file, name));
  }

  /** Returns the underlying archive, which has the backup's plan. */
  public BackupArchive archive() {
    return archive;
  }

  /** Returns the backup's manifest. */
  public BackupManifest contents() {
    return archive.contents();
  }

  @Override
  public SortedMap<String, ShardHost> nodes() {
    return archive.nodes();
  }

  @Override
  public Set<NodeValue> omitted() {
    return archive.omitted();
  }

  @Override
  public long size(String node) throws IOException {
    return archive.size(node);
  }

  @Override
  public void write(String node, OutputStream to) throws IOException {
    archive.write(node, to);
  }

  @Override
  public void read(String node, Reader reader) throws IOException {
    Path unpacked = Files.createTempFile("dedalus-" + node, ".snapshot");
    try {
      // Writing into the temporary file retains its owner-only permissions; replacing it would not.
      try (InputStream packed = archive.read(node);
          OutputStream to = Files.newOutputStream(unpacked)) {
        packed.transferTo(to);
      }
      try (SnapshotFile rows = SnapshotFile.open(unpacked)) {
        reader.read(rows);
      }
    } catch (UnreadableWalException | ZipException damaged) {
      throw UnreadableWalException.of(archive.describe(node), damaged);
    } finally {
      Files.delete(unpacked);
    }
  }

  /**
   * Reads all rows of a node into memory.
   *
   * @throws UnreadableWalException if the node's snapshot is corrupt
   */
  public WalSummary log(String node) throws IOException {
    List<WalSummary> found = new ArrayList<>();
    read(node, rows -> found.add(WalSummary.read(rows)));
    return found.getFirst();
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }
}

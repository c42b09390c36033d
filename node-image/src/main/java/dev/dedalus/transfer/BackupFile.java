package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.wal.SnapshotFile;
import dev.dedalus.wal.UnreadableWalException;
import dev.dedalus.wal.WalSummary;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A backup: a ZIP file with the {@link BackupManifest}, the active plan, and a snapshot of each
 * node that has durable state (docs/backups.md).
 */
public final class BackupFile implements SnapshotSource, StoredState, Closeable {
  /** The name of the manifest's ZIP entry. */
  static final String CONTENTS = "backup.json";

  /** The name of the plan's ZIP entry. */
  static final String PLAN = "plan.json";

  private static final String NODES = "nodes/";

  private final Path file;
  private final ZipFile zip;
  private final BackupManifest manifest;

  private BackupFile(Path file, ZipFile zip) throws IOException {
    this.file = file;
    this.zip = zip;
    try (InputStream stated = entry(CONTENTS)) {
      this.manifest = BackupManifest.read(stated.readAllBytes());
    }
  }

  /**
   * Opens a backup.
   *
   * @throws IOException if the file is unreadable or not a backup; the message names the file
   */
  @SuppressWarnings("resource") // the file is closed with the backup
  public static BackupFile open(Path file) throws IOException {
    ZipFile zip;
    try {
      zip = new ZipFile(file.toFile());
    } catch (NoSuchFileException absent) {
      throw new IOException("there is no file " + file, absent);
    } catch (ZipException other) {
      throw new IOException(
          file + " is not a backup, or is incomplete: " + other.getMessage(), other);
    }
    try {
      return new BackupFile(file, zip);
    } catch (IOException other) {
      zip.close();
      throw new IOException(file + " cannot be used: " + other.getMessage(), other);
    }
  }

  /** Returns the name of the ZIP entry with a node's snapshot. */
  static String snapshot(String node) {
    return NODES + node;
  }

  private InputStream entry(String name) throws IOException {
    ZipEntry entry = zip.getEntry(name);
    if (entry == null) {
      throw new IOException("the entry " + name + " is missing");
    }
    return zip.getInputStream(entry);
  }

  /** Returns the backup's manifest. */
  public BackupManifest contents() {
    return manifest;
  }

  @Override
  public SortedMap<String, ShardHost> nodes() {
    return manifest.nodes();
  }

  @Override
  public long size(String node) throws IOException {
    ZipEntry entry = zip.getEntry(snapshot(node));
    if (entry == null) {
      throw new IOException(file + " is incomplete: the entry " + snapshot(node) + " is missing");
    }
    return entry.getSize();
  }

  @Override
  public void write(String node, OutputStream to) throws IOException {
    try (InputStream packed = entry(snapshot(node))) {
      packed.transferTo(to);
    } catch (ZipException damaged) {
      throw UnreadableWalException.of(file + ", " + snapshot(node), damaged);
    }
  }

  @Override
  public void read(String node, Reader reader) throws IOException {
    Path unpacked = Files.createTempFile("dedalus-" + node, ".snapshot");
    try {
      // Writing into the temporary file retains its owner-only permissions; replacing it would not.
      try (InputStream packed = entry(snapshot(node));
          OutputStream to = Files.newOutputStream(unpacked)) {
        packed.transferTo(to);
      }
      try (SnapshotFile rows = SnapshotFile.open(unpacked)) {
        reader.read(rows);
      }
    } catch (UnreadableWalException | ZipException damaged) {
      throw UnreadableWalException.of(file + ", " + snapshot(node), damaged);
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
    zip.close();
  }
}

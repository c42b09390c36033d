package dev.dedalus.admin.backup;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.admin.plan.RecordedProgram;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Plan;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Value.NodeValue;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A backup: a ZIP file with the {@link BackupManifest}, the active plan, and a snapshot of each
 * copied node (docs/operate/backups.md).
 */
public final class BackupArchive implements SnapshotSource, Closeable {
  static final String MANIFEST = "backup.json";
  static final String PLAN = "plan.json";

  private static final int MANIFEST_BYTES_MAX = 16 << 20;

  private final String name;
  private final ZipFile zip;
  private final BackupManifest manifest;

  private BackupArchive(String name, ZipFile zip) throws IOException {
    this.name = name;
    this.zip = zip;
    ZipEntry entry = entry(MANIFEST);
    try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
      byte[] bytes = in.readNBytes(MANIFEST_BYTES_MAX);
      // ZipFile does not check this. Snapshots have checksums of their own.
      if (in.getChecksum().getValue() != entry.getCrc()) {
        throw new IOException("the entry " + MANIFEST + " is corrupt");
      }
      this.manifest = BackupManifest.read(bytes);
    }
  }

  /**
   * Opens a backup.
   *
   * @param name the path or URL by which messages refer to the backup
   * @throws IOException if the file is unreadable or not a backup
   */
  @SuppressWarnings("resource") // the file is closed with the backup
  public static BackupArchive open(Path file, String name) throws IOException {
    ZipFile zip;
    try {
      zip = new ZipFile(file.toFile());
    } catch (NoSuchFileException absent) {
      throw new IOException("there is no file " + name, absent);
    } catch (ZipException other) {
      throw new IOException(
          name + " is not a backup, or is incomplete: " + other.getMessage(), other);
    }
    try {
      return new BackupArchive(name, zip);
    } catch (IOException other) {
      zip.close();
      throw new IOException(name + " cannot be used: " + Causes.describe(other), other);
    }
  }

  /** Returns the name of the ZIP entry with a node's snapshot. */
  static String snapshot(String node) {
    return "nodes/" + node;
  }

  /** Names a node's snapshot, for messages. */
  public String describe(String node) {
    return name + ", " + snapshot(node);
  }

  private ZipEntry entry(String entryName) throws IOException {
    ZipEntry entry = zip.getEntry(entryName);
    if (entry == null) {
      throw new IOException("the entry " + entryName + " is missing");
    }
    return entry;
  }

  /** Returns the plan that was running when the backup was taken. */
  public Plan plan() throws IOException {
    try (InputStream in = openPlan()) {
      return PlanFile.read(in, name + ", " + PLAN);
    }
  }

  /** Returns the program of that plan. */
  public RecordedProgram program() throws IOException {
    try (InputStream in = openPlan()) {
      return new RecordedProgram(PlanFile.text(in, name + ", " + PLAN));
    }
  }

  /**
   * Returns the conversion with which a program restores this backup.
   *
   * @throws IOException if the program cannot continue from it
   */
  public Conversion conversionTo(CheckedProgram next, Collection<String> accepted)
      throws IOException {
    RecordedProgram recorded = program();
    if (manifest.lostQuorum().filter(loss -> loss.unapplied() > 0).isPresent()
        && !recorded.logsBefore(next).isEmpty()) {
      throw new IOException(
          name
              + " is from survivors with unapplied log entries, which the lost servers may have"
              + " acknowledged; restore it with the same program, parameters and library revision, and change them"
              + " afterwards. For an earlier revision, see docs/operate/backups.md#restore-with-the-backups-own-plan");
    }
    return recorded.conversionTo(next, accepted);
  }

  private InputStream openPlan() throws IOException {
    return new BufferedInputStream(zip.getInputStream(entry(PLAN)));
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
  public Set<NodeValue> omitted() {
    return manifest.omittedLogicalNodes();
  }

  @Override
  public long size(String node) throws IOException {
    ZipEntry entry = zip.getEntry(snapshot(node));
    if (entry == null) {
      throw new IOException(name + " is incomplete: the entry " + snapshot(node) + " is missing");
    }
    return entry.getSize();
  }

  /** Opens a node's snapshot. Reading throws {@link ZipException} if the entry is corrupt. */
  public InputStream read(String node) throws IOException {
    return zip.getInputStream(entry(snapshot(node)));
  }

  @Override
  public void write(String node, OutputStream to) throws IOException {
    try (InputStream snapshot = read(node)) {
      snapshot.transferTo(to);
    } catch (ZipException | EOFException corrupt) {
      throw new IOException(describe(node) + " is corrupt: " + corrupt.getMessage(), corrupt);
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}

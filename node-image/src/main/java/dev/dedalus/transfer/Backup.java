package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.OwnerOnly;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Takes a backup of a running protocol by writing a {@link ConsistentSnapshot} to a file. */
public final class Backup {
  /** The size of a backup id in bytes. The id is written in hexadecimal. */
  static final int ID_BYTES = 6;

  /**
   * The result of a backup.
   *
   * @param bytes the size of the file
   * @param stoodMillis how long the nodes were paused
   */
  public record Taken(BackupManifest contents, long bytes, long stoodMillis) {}

  private Backup() {}

  /** Returns the nodes that a backup includes, which are those with a WAL. */
  public static List<PhysicalNode> nodes(Plan plan) {
    return plan.placement().nodes().stream()
        .filter(node -> WalSchema.isLogged(plan.placement(), node))
        .toList();
  }

  /** Returns the logical node and shards of each node with a WAL, by physical name. */
  public static SortedMap<String, ShardHost> hosts(Placement placement) {
    SortedMap<String, ShardHost> hosts = new TreeMap<>();
    for (PhysicalNode node : placement.nodes()) {
      if (WalSchema.isLogged(placement, node)) {
        hosts.put(node.name(), ShardHost.of(placement, node));
      }
    }
    return hosts;
  }

  /**
   * Takes a backup.
   *
   * @param protocol the protocol's name
   * @param endpoints the state transfer port of each of the {@link #nodes}, by name
   * @param file the destination, which is replaced atomically once the backup is complete
   * @throws IOException if a node cannot be copied, or the file cannot be written
   */
  public static Taken take(String protocol, Plan plan, Map<String, Endpoint> endpoints, Path file)
      throws IOException {
    SortedMap<String, ShardHost> names = hosts(plan.placement());
    try (ConsistentSnapshot copies = ConsistentSnapshot.copy(names, endpoints)) {
      BackupManifest manifest =
          new BackupManifest(
              newId(), Instant.now(), protocol, ShardScheme.of(plan.placement()), names);
      return new Taken(manifest, write(manifest, plan, copies, file), copies.pauseMillis());
    }
  }

  /** Returns a random id that starts with a letter, so that YAML does not parse it as a number. */
  private static String newId() {
    byte[] id = new byte[ID_BYTES];
    new SecureRandom().nextBytes(id);
    id[0] = (byte) ((id[0] & 0x0f) | 0xb0);
    return HexFormat.of().formatHex(id);
  }

  private static long write(BackupManifest manifest, Plan plan, SnapshotSource copies, Path file)
      throws IOException {
    // Named after the backup, so that two commands with the same destination do not share a file.
    Path part = file.resolveSibling(file.getFileName() + "." + manifest.id() + ".part");
    try {
      try (FileChannel channel =
              FileChannel.open(OwnerOnly.createFile(part), StandardOpenOption.WRITE);
          OutputStream bytes = new BufferedOutputStream(Channels.newOutputStream(channel));
          ZipOutputStream zip = new ZipOutputStream(bytes)) {
        zip.setLevel(Deflater.BEST_SPEED);
        add(zip, BackupFile.CONTENTS, manifest.write());
        add(zip, BackupFile.PLAN, PlanJson.write(plan).getBytes(StandardCharsets.UTF_8));
        for (String node : copies.nodes().keySet()) {
          zip.putNextEntry(new ZipEntry(BackupFile.snapshot(node)));
          var _ = copies.size(node);
          copies.write(node, zip);
          zip.closeEntry();
        }
        zip.finish();
        bytes.flush();
        channel.force(true);
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      try (Disk directory = DirectoryDisk.look(file.resolveSibling("."))) {
        directory.force();
      }
      return Files.size(file);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private static void add(ZipOutputStream zip, String name, byte[] bytes) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(bytes);
    zip.closeEntry();
  }
}

package dev.dedalus.cli.local;

import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.storage.DeploymentMark;
import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The files of one run: the plan, the addresses, the identity, the state transfer secret and the
 * logs.
 */
final class RunDirectory {
  private static final String PREFIX = "dedalus-run-";

  /** The processes of both plans of a migration connect to each other, so they share it. */
  private static final TransferSecret SECRET = TransferSecret.random();

  private final Path root;

  private RunDirectory(Path root) {
    this.root = root;
  }

  /** Makes a new directory, which only its owner can enter, in the temporary directory. */
  static RunDirectory create(String planJson) throws IOException {
    RunDirectory directory = new RunDirectory(Files.createTempDirectory(PREFIX));
    Files.writeString(directory.plan(), planJson, StandardCharsets.UTF_8);
    SECRET.write(directory.transferSecret());
    return directory;
  }

  /** A directory that exists. */
  static RunDirectory at(Path root) {
    return new RunDirectory(root);
  }

  /** Deletes the directory that a plan is in, if it is one that {@link #create} made. */
  static void deleteOf(Path plan) throws IOException {
    Path folder = plan.getParent();
    if (folder != null && String.valueOf(folder.getFileName()).startsWith(PREFIX)) {
      at(folder).delete();
    }
  }

  Path root() {
    return root;
  }

  Path plan() {
    return root.resolve("plan.json");
  }

  Path addresses() {
    return root.resolve("addresses.json");
  }

  Path transferSecret() {
    return root.resolve("transfer.secret");
  }

  Path log(String name) {
    return root.resolve(name + ".log");
  }

  /** The default directory of the nodes' WALs, which is deleted after the run. */
  Path data() {
    return root.resolve("data");
  }

  /** Writes the addresses of all processes, {@code host:port} by name, at once. */
  void writeAddresses(SortedMap<String, String> addresses) throws IOException {
    new AddressFile(addresses()).write(addresses);
  }

  /**
   * Gives the processes the identity of their data directory, which gets one at its first run.
   *
   * @param nodes the directory of one generation's WALs, within the data directory
   */
  void writeDeployment(Path nodes) throws IOException {
    Path data = Objects.requireNonNull(nodes.toAbsolutePath().getParent());
    DeploymentMark mark = new DeploymentMark(data);
    if (mark.read().isEmpty()) {
      try (Disk _ = DirectoryDisk.await(data)) {
        mark.writeIfAbsent(DeploymentId.random());
      }
    }
    Files.writeString(root.resolve(DeploymentId.FILE), mark.read().orElseThrow() + "\n");
    Path restored = data.resolve(LocalLineage.RESTORED_FROM);
    if (Files.exists(restored)) {
      Files.copy(restored, root.resolve(LocalLineage.RESTORED_FROM));
    }
  }

  /** Deletes everything. */
  void delete() throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    List<Path> paths;
    try (Stream<Path> all = Files.walk(root)) {
      paths = all.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      Files.deleteIfExists(path);
    }
  }
}

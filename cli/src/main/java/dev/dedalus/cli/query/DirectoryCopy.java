package dev.dedalus.cli.query;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.plan.Plan;
import dev.dedalus.storage.StoredNode;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.StoppedNodeState;
import dev.dedalus.transfer.StoredState;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A private copy of the WALs in a data directory. The directory is neither locked nor changed.
 *
 * @param omissions the reason for each node that was left out
 */
record DirectoryCopy(
    StoppedNodeState copied, SortedMap<String, ShardHost> nodes, List<String> omissions)
    implements StoredState {
  /** Copies the WALs, and omits each logical node that has lost one. */
  static DirectoryCopy of(Plan plan, Path wals, Path scratch) throws IOException {
    SortedMap<String, ShardHost> nodes = new TreeMap<>(Backup.hosts(plan.placement()));
    List<String> omissions = new ArrayList<>();
    for (Map.Entry<String, ShardHost> node : new TreeMap<>(nodes).entrySet()) {
      StoredNode stored = new StoredNode(wals.resolve(node.getKey()));
      if (!stored.hasWal() || stored.recordedLoss().isPresent()) {
        NodeValue lost = node.getValue().logical();
        nodes.values().removeIf(one -> one.logical().equals(lost));
        if (nodes.values().stream()
            .noneMatch(one -> one.logical().component().equals(lost.component()))) {
          throw new IOException("no node of " + lost.component() + " has an intact WAL");
        }
        omissions.add(node.getKey() + " has no intact WAL");
      }
    }
    Map<Path, String> before = files(wals, nodes.keySet());
    for (Path file : before.keySet()) {
      Path copy = scratch.resolve(wals.relativize(file));
      Files.createDirectories(copy.resolveSibling(".").normalize());
      Files.copy(file, copy);
    }
    if (!before.equals(files(wals, nodes.keySet()))) {
      throw new IOException(
          "the directory changed while it was read; query a running protocol by its name");
    }
    return new DirectoryCopy(new StoppedNodeState(plan, scratch), nodes, omissions);
  }

  /** Returns the size and the modification time of each file. */
  private static Map<Path, String> files(Path wals, Collection<String> nodes) throws IOException {
    Map<Path, String> files = new TreeMap<>();
    for (String node : nodes) {
      try (DirectoryStream<Path> all =
          Files.newDirectoryStream(wals.resolve(node), Files::isRegularFile)) {
        for (Path file : all) {
          files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
        }
      }
    }
    return files;
  }

  @Override
  public void read(String node, StoredState.Reader reader) throws IOException {
    copied.read(node, reader);
  }
}

package dev.dedalus.cli.overload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A new Linux control group with the memory limit of a default pod, and without swap. */
final class MemoryGroup implements AutoCloseable {
  static final long LIMIT_BYTES = 512L << 20;
  private static final Path MOUNT = Path.of("/sys/fs/cgroup");

  private final Path group;

  MemoryGroup() throws IOException {
    group = Files.createTempDirectory(parent(), "dedalus-test-");
    group.toFile().deleteOnExit();
    boolean unified = Files.exists(group.resolve("memory.max"));
    Files.writeString(
        group.resolve(unified ? "memory.max" : "memory.limit_in_bytes"), "" + LIMIT_BYTES);
    Path swap = group.resolve(unified ? "memory.swap.max" : "memory.swappiness");
    if (Files.exists(swap)) {
      Files.writeString(swap, "0");
    }
  }

  /**
   * Returns this process's group, or in version 2 the nearest one whose children can have limits.
   */
  private static Path parent() throws IOException {
    Path own = MOUNT;
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      String[] fields = line.split(":", 3);
      if (fields[1].equals("memory")) {
        Path nested = MOUNT.resolve("memory" + fields[2]);
        // A container sees its own group at the mount point.
        return Files.exists(nested) ? nested : MOUNT.resolve("memory");
      }
      if (fields[1].isEmpty()) {
        own = Path.of(MOUNT + fields[2]);
      }
    }
    for (Path above = own; above != null; above = above.getParent()) {
      Path controllers = above.resolve("cgroup.subtree_control");
      if (Files.exists(controllers) && Files.readString(controllers).contains("memory")) {
        return above;
      }
    }
    throw new IOException("this test needs the memory controller of control groups in " + MOUNT);
  }

  /** Returns the words that make a command start in the group, so that a JVM sees the limit. */
  List<String> launcher() {
    return List.of(
        "/bin/sh",
        "-c",
        "echo $$ >\"$0\" && exec \"$@\"",
        group.resolve("cgroup.procs").toString());
  }

  /** Deletes the group, whose processes must have exited. */
  @Override
  public void close() throws IOException {
    Files.delete(group);
  }
}

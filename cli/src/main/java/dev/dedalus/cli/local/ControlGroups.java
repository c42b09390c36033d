package dev.dedalus.cli.local;

import dev.dedalus.admin.failure.Causes;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The Linux control groups that can limit CPU time. Version 2 has one tree for all controllers, and
 * version 1 a tree for each. If both are mounted, only one has the CPU controller.
 *
 * @param version 1 or 2
 * @param own the group that this process, and each one it starts, is in
 * @param parent the group that new ones may be made in
 */
record ControlGroups(int version, Path own, Path parent) {
  private static final String CPU = "cpu";
  private static final String PROCESSES = "cgroup.procs";

  /** Fields of a line of {@code mountinfo}, and after its hyphen; see proc(5). */
  private static final int ROOT = 3;

  private static final int MOUNT_POINT = 4;
  private static final int SUPER_OPTIONS = 2;

  /** A mounted tree, with the group that is visible at its mount point. */
  private record Tree(Path mountPoint, String root) {
    /** Returns a group's directory, or the mount point if the group is outside the mount. */
    Path folder(String group) {
      String below = group.startsWith(root) ? group.substring(root.length()) : "";
      return mountPoint.resolve(below.replaceFirst("^/+", ""));
    }
  }

  /**
   * Finds the tree with the CPU controller.
   *
   * @param process the directory of this process under {@code /proc}
   * @throws LocalClusterException if there are none, with what is missing
   */
  static ControlGroups find(Path process) throws LocalClusterException {
    if (!Files.isReadable(process.resolve("mountinfo"))) {
      throw new LocalClusterException("CPU quotas need Linux control groups");
    }
    try {
      List<String> mounts = Files.readAllLines(process.resolve("mountinfo"));
      List<String> groups = Files.readAllLines(process.resolve("cgroup"));
      for (String mount : mounts) {
        String[] fields = mount.split(" ", -1);
        String[] filesystem = mount.substring(mount.indexOf(" - ") + 3).split(" ", -1);
        Tree tree =
            new Tree(Path.of(fields[MOUNT_POINT]), fields[ROOT].equals("/") ? "" : fields[ROOT]);
        if (filesystem[0].equals("cgroup") && has(filesystem[SUPER_OPTIONS], ",")) {
          Path own = tree.folder(group(groups, CPU));
          return new ControlGroups(1, own, own);
        }
        if (filesystem[0].equals("cgroup2") && has(tree.mountPoint(), "cgroup.controllers")) {
          Path own = tree.folder(group(groups, ""));
          return new ControlGroups(2, own, parent(tree.mountPoint(), own));
        }
      }
    } catch (IOException e) {
      throw new LocalClusterException("control groups cannot be read: " + Causes.describe(e), e);
    }
    throw new LocalClusterException(
        "CPU quotas need the cpu controller of control groups, which is not mounted");
  }

  /** The group of this process in the tree of a resource; version 2 has no name there. */
  private static String group(List<String> groups, String resource) {
    for (String line : groups) {
      String[] fields = line.split(":", 3);
      if (Arrays.asList(fields[1].split(",")).contains(resource)) {
        return fields[2];
      }
    }
    return "/";
  }

  /** Returns the nearest enclosing group whose children may use the CPU controller. */
  private static Path parent(Path mountPoint, Path own) throws IOException {
    for (Path group = own; group != null; group = group.getParent()) {
      if (group.equals(mountPoint) || has(group, "cgroup.subtree_control")) {
        return group;
      }
    }
    return mountPoint;
  }

  private static boolean has(Path group, String list) throws IOException {
    return Files.exists(group.resolve(list)) && has(Files.readString(group.resolve(list)), "\\s+");
  }

  private static boolean has(String resources, String separator) {
    return Arrays.asList(resources.strip().split(separator)).contains(CPU);
  }

  /** Makes a group for other groups. */
  void makeParent(Path group) throws IOException {
    if (version == 2) {
      allowShares(parent);
    }
    Files.createDirectory(group);
    if (version == 2) {
      allowShares(group);
    }
  }

  private static void allowShares(Path group) throws IOException {
    if (!has(group, "cgroup.subtree_control")) {
      Files.writeString(group.resolve("cgroup.subtree_control"), "+cpu");
    }
  }

  /**
   * Makes a group whose threads together have a quota of processor time in each period. Other
   * threads of their processes may be in the group above.
   */
  void makeLimited(Path group, long quotaMicros, long periodMicros) throws IOException {
    Files.createDirectory(group);
    if (version == 2) {
      Files.writeString(group.resolve("cgroup.type"), "threaded");
      String limit = String.format(Locale.ROOT, "%d %d", quotaMicros, periodMicros);
      Files.writeString(group.resolve("cpu.max"), limit);
    } else {
      Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(periodMicros));
      Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quotaMicros));
    }
  }

  /**
   * Puts a process with all its threads into a group.
   *
   * @param thread any of them
   */
  static void move(long thread, Path group) throws IOException {
    write(thread, group.resolve(PROCESSES));
  }

  /** Puts one thread into a group; its process has to be in this one, or in one beside or below. */
  void moveThread(long thread, Path group) throws IOException {
    write(thread, group.resolve(threadList()));
  }

  /** The threads that are in a group itself. */
  List<Long> threads(Path group) throws IOException {
    // Unlike a channel of Files, a stream serves an interrupted thread, too.
    try (FileInputStream file = new FileInputStream(group.resolve(threadList()).toFile())) {
      String text = new String(file.readAllBytes(), StandardCharsets.US_ASCII);
      return text.lines().map(Long::valueOf).toList();
    }
  }

  private String threadList() {
    return version == 2 ? "cgroup.threads" : "tasks";
  }

  private static void write(long thread, Path list) throws IOException {
    try (FileOutputStream file = new FileOutputStream(list.toFile())) {
      file.write(Long.toString(thread).getBytes(StandardCharsets.US_ASCII));
    }
  }
}

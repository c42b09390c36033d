package dev.dedalus.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With files that look as those of the kernel do. */
class ControlGroupsTest {
  @TempDir private Path root = Path.of("");

  private ControlGroups find(String mounts, String groups) throws Exception {
    Files.writeString(root.resolve("mountinfo"), mounts);
    Files.writeString(root.resolve("cgroup"), groups);
    return ControlGroups.find(root);
  }

  private Path group(String name, String controllers, String shared) throws IOException {
    Path group = Files.createDirectories(root.resolve(name));
    Files.writeString(group.resolve("cgroup.controllers"), controllers);
    Files.writeString(group.resolve("cgroup.subtree_control"), shared);
    return group;
  }

  @Test
  void findsTheProcessorOfVersion1() throws Exception {
    ControlGroups found =
        find(
            """
            41 32 0:38 / /c/systemd rw - cgroup cgroup rw,name=systemd
            33 32 0:30 /box /c/cpu rw,relatime shared:3 - cgroup cgroup rw,cpuacct,cpu
            """,
            "9:name=systemd:/\n1:cpuacct,cpu:/box/one\n0::/\n");
    assertEquals(new ControlGroups(1, Path.of("/c/cpu/one"), Path.of("/c/cpu/one")), found);
  }

  @Test
  void findsTheNearestGroupOfVersion2ThatSharesOutTheProcessor() throws Exception {
    group("two", "cpu memory", "cpu memory");
    Path slice = group("two/slice", "cpu memory", "memory cpu");
    Path own = group("two/slice/session", "cpu memory", "");
    String mount = "30 23 0:26 / " + root.resolve("two") + " rw - cgroup2 cgroup2 rw\n";
    assertEquals(new ControlGroups(2, own, slice), find(mount, "0::/slice/session\n"));
  }

  @Test
  void limitsAGroupOfVersion2() throws Exception {
    Path top = group("two", "cpu", "");
    ControlGroups groups = new ControlGroups(2, top, top);
    groups.makeParent(top.resolve("bench"));
    groups.makeLimited(top.resolve("bench/7"), 1_000, 20_000);
    assertEquals("+cpu", Files.readString(top.resolve("cgroup.subtree_control")));
    assertEquals("+cpu", Files.readString(top.resolve("bench/cgroup.subtree_control")));
    assertEquals("threaded", Files.readString(top.resolve("bench/7/cgroup.type")));
    assertEquals("1000 20000", Files.readString(top.resolve("bench/7/cpu.max")));
  }

  @Test
  void saysWhatIsMissing() throws Exception {
    group("two", "memory", "memory");
    String mount = "30 23 0:26 / " + root.resolve("two") + " rw - cgroup2 cgroup2 rw\n";
    var refusal = assertThrows(LocalClusterException.class, () -> find(mount, "0::/\n"));
    assertTrue(String.valueOf(refusal.getMessage()).contains("which is not mounted"));
    Path elsewhere = root.resolve("no-linux");
    assertThrows(LocalClusterException.class, () -> ControlGroups.find(elsewhere));
  }
}

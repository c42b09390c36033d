package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.PeopleFile;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads a sharded service through a port-forward, with the command killed halfway, and exports it
 * with the plugin.
 */
@Tag("slow-cluster-backups")
@NeedsCluster(nodes = 3)
class LoadAndQueryE2E {
  private static final String NAME = "people";
  private final TestCluster cluster;

  LoadAndQueryE2E(TestCluster cluster) {
    this.cluster = cluster;
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAME);
  }

  @Test
  void allRowsComeOutOnce(@TempDir Path files) throws Exception {
    new Charts(cluster).prepare(NAME);
    KeyValues store = new KeyValues(cluster, NAME);
    SecuredProtocol protocol = new SecuredProtocol(store, NAME);
    store.run(
        NAME,
        "program:\n    inline: |\n"
            + Files.readString(
                    Repository.ROOT.resolve(
                        "cli/src/test/resources/dev/dedalus/cli/process/people.ded"))
                .indent(6)
            + "  goals: {maxPods: 8}\n  access: {anonymous: false}");
    assertTrue(Integer.parseInt(protocol.status("shards").strip()) > 1);
    PeopleFile people = PeopleFile.write(files.resolve("people.csv"), 100_000);
    List<String> load =
        new Plugin(cluster, NAME).words("call", NAME, "add", "--from", people.path().toString());
    Process killed =
        new ProcessBuilder(load).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      protocol.await("half of the rows", people::isHalfSent);
    } finally {
      killed.destroyForcibly();
    }
    assertNotEquals(0, killed.waitFor());
    assertEquals("100000 of 100000 rows: 100000 added, 0 rejected\n", Plugin.run(load));
    people.requireExport(
        new Plugin(cluster, NAME).run("query", NAME, "people", "--output", "json").lines());
  }
}

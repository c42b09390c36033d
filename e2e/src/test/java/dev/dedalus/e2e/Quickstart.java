package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Executes the Kubernetes quickstart from top to bottom, and compares the output that it shows. */
final class Quickstart implements AutoCloseable {
  private static final Path PAGE = Path.of("docs/start/quickstart.md");
  private static final String NAMESPACE = "first";

  private final TestCluster cluster;

  Quickstart(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Runs every command, and writes the commands and their output to a file. */
  void run(Path transcriptFile) throws IOException, InterruptedException {
    String output = new PageCommands(cluster, PAGE, Repository.ROOT).run(transcriptFile);
    assertTrue(output.contains("taken("), output);
    assertNothingIsLeft();
  }

  @Override
  public void close() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  /** The volume record stays with the retained claims. */
  private void assertNothingIsLeft() {
    String namespace = "--namespace=" + NAMESPACE;
    for (String kind : List.of("pods", "statefulsets", "services", "networkpolicies", "dedplan")) {
      cluster.kubectl(namespace, "wait", "--for=delete", kind, "--all", "--timeout=120s");
    }
    assertEquals(
        "",
        cluster.kubectl(
            namespace,
            "get",
            "all,configmaps,serviceaccounts,networkpolicies,poddisruptionbudgets,dedplan,ded",
            "--output=name",
            "--selector=app.kubernetes.io/managed-by,!dedalus.dev/volumes"));
  }
}

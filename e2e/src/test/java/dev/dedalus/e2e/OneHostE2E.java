package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with a single host and no registry, as kind and minikube create it. */
@Tag("slow-cluster-install")
@NeedsCluster(nodes = 1)
class OneHostE2E {
  private static final String NAMESPACE = "one-host";
  private static final String PROTOCOL = "ded/voting-small";

  private final TestCluster cluster;

  OneHostE2E(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void theQuickstartWorks() throws Exception {
    try (Quickstart quickstart = new Quickstart(cluster)) {
      quickstart.run(Path.of("target/one-host.txt"));
    }
  }

  @Test
  void theOptimizedProtocolHasTheStatefulSetsOfItsTutorial(@TempDir Path projects)
      throws Exception {
    Path file = Path.of("docs/start/optimize.md");
    MarkdownPage page = MarkdownPage.read(file);
    Path project = projects.resolve("journal");
    var _ = Plugin.run(List.of("./dedalus", "init", project.toString()));
    Files.writeString(
        project.resolve("journal.ded"),
        page.blocks("ded title=\"journal/journal.ded\"").getFirst().text());
    String manifest = page.blocks("yaml title=\"journal/journal.yaml\"").getFirst().text();
    String diff = page.blocks("diff title=\"journal/journal.yaml\"").getFirst().text();
    Files.writeString(
        project.resolve("journal.yaml"), manifest + diff.substring(diff.indexOf('+') + 1));
    new Charts(cluster).prepare(NAMESPACE);
    try {
      String output = new PageCommands(cluster, file, projects).run(Path.of("target/optimize.txt"));
      assertTrue(output.contains("journal-clerk-copy-0"), output);
    } finally {
      Namespaces.delete(cluster, "journal");
      Namespaces.delete(cluster, NAMESPACE);
    }
  }

  /** The participant that has the host is ready, and repels the others until it is updated. */
  @Test
  void aStrictProtocolStartsOnceItFollowsTheAdviceOfItsStatus() {
    new Charts(cluster).prepare(NAMESPACE);
    try {
      Path sample = Repository.ROOT.resolve("crds/samples/voting-small.yaml");
      kubectl("apply", "--filename", sample.toString());
      String reason = "--for=jsonpath=" + condition("Degraded", "reason") + "=NoCandidateHost";
      kubectl("wait", PROTOCOL, reason, "--timeout=180s");
      String message = field(condition("Degraded", "message"));
      assertTrue(message.contains("spec.allowSharedHosts"), message);
      kubectl("wait", "pod/voting-small-router-0", "--for=condition=Ready", "--timeout=180s");

      kubectl("patch", PROTOCOL, "--type=merge", "--patch={\"spec\":{\"allowSharedHosts\":true}}");

      // The scheduler may not notice that the repelling pod is gone (kubernetes/kubernetes#134393).
      String first = "statefulset/voting-small-participant-0";
      kubectl("wait", first, "--for=jsonpath={.status.observedGeneration}=2", "--timeout=180s");
      kubectl("rollout", "status", first, "--timeout=180s");
      kubectl("delete", "pods", "--field-selector=status.phase=Pending");
      Readiness.await(cluster, NAMESPACE, PROTOCOL);
      assertEquals("False", field(condition("HostRedundant", "status")));
    } finally {
      Namespaces.delete(cluster, NAMESPACE);
    }
  }

  private static String condition(String type, String field) {
    return "{.status.conditions[?(@.type==\"" + type + "\")]." + field + "}";
  }

  private String field(String path) {
    return kubectl("get", PROTOCOL, "--output=jsonpath=" + path);
  }

  private String kubectl(String... arguments) {
    List<String> words = new ArrayList<>(List.of("--namespace=" + NAMESPACE));
    words.addAll(List.of(arguments));
    return cluster.kubectl(words.toArray(String[]::new));
  }
}

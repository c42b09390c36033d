package dev.dedalus.crds.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.testcluster.TestClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the API server makes of the chart dedalus-crds. */
@NeedsCluster
class DefinitionsIT {
  private static final String KINDS =
      "--output=jsonpath={range .items[*]}{.metadata.name} {.metadata.resourceVersion}{'\\n'}{end}";

  private final TestCluster cluster;

  DefinitionsIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @BeforeAll
  static void install(TestCluster cluster) {
    upgrade(cluster);
    cluster.kubectl("wait", "crd", "--all", "--for=condition=Established", "--timeout=60s");
    cluster.kubectl("create", "namespace", "definitions");
  }

  @AfterAll
  static void remove(TestCluster cluster) {
    cluster.kubectl("delete", "namespace", "definitions", "--timeout=60s");
  }

  @Test
  void everySampleIsTaken() {
    String taken =
        cluster.kubectl(
            "--namespace=definitions", "apply", "--dry-run=server", "--filename=samples");
    assertTrue(taken.contains("dedalusprotocol.dedalus.dev/voting-small created"), taken);
  }

  @Test
  void kubectlExplainsFields() {
    String text = cluster.kubectl("explain", "ded.spec.durability.groupCommit");
    assertTrue(text.contains("This field is accepted and ignored."), text);
  }

  @Test
  void rulesSeeDefaultsToo() {
    String sample = "--filename=samples/voting-small.yaml";
    cluster.kubectl("--namespace=definitions", "apply", sample);
    TestClusterException refused =
        assertThrows(
            TestClusterException.class,
            () ->
                cluster.kubectl(
                    "--namespace=definitions",
                    "patch",
                    "ded",
                    "voting-small",
                    "--type=merge",
                    "--patch={\"spec\": {\"access\": {\"routers\": {\"min\": 5}}}}"));
    String message = String.valueOf(refused.getMessage());
    assertTrue(message.contains("max must be at least min: raise max"), message);
  }

  @Test
  void aSizeOfZeroOrWithoutAUnitIsRefused() {
    cluster.kubectl("--namespace=definitions", "apply", "--filename=samples/kv.yaml");
    for (String size : List.of("10", "0", "\"10\"", "\"0Gi\"")) {
      TestClusterException refused =
          assertThrows(TestClusterException.class, () -> resize("ded/kv", size));
      assertTrue(String.valueOf(refused.getMessage()).contains("spec.durability.size"), size);
    }
    resize("ded/kv", "\"0.5Gi\"");
    resize("ded/kv", "1073741824");
  }

  /** Uses a copy of the CRD in another group, because other tests share the real one. */
  @Test
  @Tag("slow-operator")
  void aStoredSizeWithoutAUnitDoesNotBlockOtherChanges(@TempDir Path folder) throws IOException {
    String strict =
        Files.readString(Path.of("../helm/dedalus-crds/templates/dedalusprotocols.yaml"))
            .replace("dedalus.dev", "stored.example.com")
            .replaceAll("(?m)^ *(shortNames:|- ded)\n", "")
            .replace("dedalusprotocol", "storedprotocol");
    String stored = "storedprotocol/old";
    apply(folder, strict.replace("minimum: 1048576", "minimum: 0"));
    try {
      cluster.kubectl(
          "wait", "crd/storedprotocols.stored.example.com", "--for=condition=Established");
      apply(
          folder,
          """
          {apiVersion: stored.example.com/v1alpha1, kind: DedalusProtocol, metadata: {name: old},
           spec: {program: {library: kv}, durability: {size: 10}}}
          """);
      apply(folder, strict);
      // The API server takes a moment to load the new schema.
      assertThrows(
          TestClusterException.class,
          () -> {
            for (int attempt = 0; attempt < 100; attempt++) {
              patch(stored, "{\"durability\": {\"size\": 11}}", "server");
            }
          });

      patch(stored, "{\"durability\": {\"whenDeleted\": \"Delete\"}, \"paused\": true}", "none");
    } finally {
      cluster.kubectl("delete", "crd/storedprotocols.stored.example.com");
    }
  }

  private void apply(Path folder, String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("object.yaml"), "---\n" + yaml);
    cluster.kubectl("--namespace=definitions", "apply", "--server-side", "--filename=" + file);
  }

  private void resize(String object, String size) {
    patch(object, "{\"durability\": {\"size\": " + size + "}}", "server");
  }

  private void patch(String object, String spec, String dryRun) {
    cluster.kubectl(
        "--namespace=definitions",
        "patch",
        object,
        "--type=merge",
        "--dry-run=" + dryRun,
        "--patch={\"spec\": " + spec + "}");
  }

  @Test
  void theTableEndsWithTheReasonOfReady() {
    cluster.kubectl("--namespace=definitions", "apply", "--filename=samples/lock.yaml");
    cluster.kubectl(
        "--namespace=definitions",
        "patch",
        "ded/lock",
        "--subresource=status",
        "--type=merge",
        """
        --patch={"status": {"conditions": [{"type": "Ready", "status": "False", "message": "",
          "reason": "PodsNotReady", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}\
        """);
    String table = cluster.kubectl("--namespace=definitions", "get", "ded/lock").strip();
    assertTrue(
        table.matches(
            "NAME +READY +PLAN +PODS +GOAL +AGE +SHARDS +REASON\\nlock +False .* PodsNotReady"),
        table);
    String wide = cluster.kubectl("--namespace=definitions", "get", "ded/lock", "--output=wide");
    assertTrue(wide.replaceAll(" +", " ").contains("GOAL AGE WAITING FOR SHARDS REASON"), wide);
  }

  @Test
  void theChartInstalledTwiceChangesNothing() {
    String before = cluster.kubectl("get", "crd", KINDS);
    upgrade(cluster);
    assertEquals(before, cluster.kubectl("get", "crd", KINDS));
  }

  @Test
  void definitionsStayWithoutTheChartAndAreTakenOverAgain() {
    String before = cluster.kubectl("get", "crd", KINDS);
    cluster.helm("uninstall", "dedalus-crds");
    assertEquals(before, cluster.kubectl("get", "crd", KINDS));
    upgrade(cluster);
    assertEquals(before, cluster.kubectl("get", "crd", KINDS));
  }

  private static void upgrade(TestCluster cluster) {
    cluster.helm("upgrade", "--install", "dedalus-crds", "../helm/dedalus-crds");
  }
}

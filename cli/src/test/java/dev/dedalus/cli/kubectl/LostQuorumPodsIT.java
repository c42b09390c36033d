package dev.dedalus.cli.kubectl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.backup.LostQuorum;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.encoding.Json;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The plugin's side of a lost quorum, against an API server whose pods never start. The stored
 * backup has format 4, and must never be regenerated.
 */
@NeedsCluster
class LostQuorumPodsIT {
  private static final String NAMESPACE = "lost-quorum";
  private static final Path STORED =
      Path.of("src/test/resources/dev/dedalus/cli/process/released/survivor.backup");

  private final TestCluster cluster;

  @TempDir private Path work = Path.of("");

  LostQuorumPodsIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void aRestoreWaitsForTheOldPods() throws Exception {
    cluster.helm("upgrade", "--install", "dedalus-crds", "../helm/dedalus-crds");
    cluster.kubectl("wait", "--for=condition=Established", "crd/dedalusprotocols.dedalus.dev");
    cluster.kubectl("create", "namespace", NAMESPACE);
    Config config = Config.fromKubeconfig(cluster.kubeconfig().toFile());
    config.setNamespace("default");
    PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
    try (Cluster elsewhere = Cluster.connect(config);
        BackupFile stored = BackupFile.open(STORED)) {
      create("raft", "");
      requireNoSurvivorWithoutPods(stored);
      BackupManifest backup = asBackupOfTheProtocol(stored);
      OldPods old = new OldPods(elsewhere, new Terminal(ignored, ignored, false, "dedalus"));
      create("copy", ", restore: {backup: " + backup.id() + "}");
      requireRefusal("hibernate or delete it");

      apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: node}}");
      createPod();
      kubectl("patch", "ded/raft", "--type=merge", "--patch={\"spec\":{\"hibernated\":true}}");
      requireRefusal("its pod server still exists");
      kubectl("delete", "pod/server");
      old.requireStopped(backup, "the target");

      createPod();
      kubectl("delete", "ded/raft");
      requireRefusal("its pod server still exists");
      kubectl("delete", "pod/server");
      create("raft", "");
      requireRefusal("hibernate or delete it");
      create("raft", ", restore: {backup: " + backup.id() + "}");
      createPod();
      old.requireStopped(backup, "the target");
    } finally {
      cluster.kubectl("delete", "namespace", NAMESPACE, "--wait=false");
    }
  }

  private void requireNoSurvivorWithoutPods(BackupFile stored) throws IOException {
    Path plan = work.resolve(PlanResource.WHOLE_PLAN);
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(plan))) {
      out.write(stored.archive().program().planText().getBytes(StandardCharsets.UTF_8));
    }
    ObjectNode pods = Json.MAPPER.createObjectNode();
    stored.nodes().keySet().forEach(node -> pods.put(node, "raft-" + node));
    kubectl(
        "create",
        "configmap",
        "plan",
        "--from-file=" + plan,
        "--from-literal=" + PlanResource.ADDRESSES + "=" + pods);
    kubectl(
        "patch",
        "ded/raft",
        "--subresource=status",
        "--type=merge",
        "--patch={\"status\":{\"activePlan\":\"plan\"}}");

    Outcome refused = plugin("backup", "raft", "--from-survivor", "-o", file().toString());

    assertEquals(3, refused.status(), refused::toString);
    assertTrue(
        refused.errors().contains("warning: server-2-0 cannot be reached"), refused::toString);
    assertTrue(refused.errors().contains("shard 0 has no survivor"), refused::toString);
  }

  private BackupManifest asBackupOfTheProtocol(BackupFile stored) throws IOException {
    String uid = kubectl("get", "ded/raft", "--output=jsonpath={.metadata.uid}").strip();
    BackupManifest local = stored.contents();
    assertInstanceOf(LostQuorum.Directory.class, local.lostQuorum().orElseThrow().origin());
    BackupManifest manifest =
        new BackupManifest(
            local.id(),
            local.taken(),
            "raft",
            local.sharding(),
            local.nodes(),
            local.omitted(),
            Optional.of(new LostQuorum(new LostQuorum.Kubernetes(NAMESPACE, uid), 0)));
    var _ = BackupWriter.store(manifest, stored.archive().plan(), stored::write, Backup.to(file()));
    return manifest;
  }

  private void requireRefusal(String cause) {
    Outcome refused = plugin("restore", "copy", file().toString());
    assertEquals(1, refused.status(), refused::toString);
    assertTrue(refused.errors().contains(cause), refused::toString);
  }

  private Path file() {
    return work.resolve("survivor.backup");
  }

  private void create(String name, String fields) throws IOException {
    apply(
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: %s}
        spec: {program: {library: raft}%s}
        """
            .formatted(name, fields));
  }

  private void createPod() throws IOException {
    apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: server, labels: {dedalus.dev/protocol: raft}}
        spec: {serviceAccountName: node, schedulerName: none, containers: [{name: node, image: none}]}
        """);
  }

  private void apply(String object) throws IOException {
    kubectl(
        "apply",
        "--filename",
        Files.writeString(work.resolve("object.yaml"), "---\n" + object).toString());
  }

  private String kubectl(String... arguments) {
    return cluster.kubectl(inNamespace(arguments).toArray(String[]::new));
  }

  private Outcome plugin(String... arguments) {
    return Outcome.ofPlugin(
        Stream.concat(inNamespace(arguments), Stream.of("--kubeconfig=" + cluster.kubeconfig()))
            .toArray(String[]::new));
  }

  private static Stream<String> inNamespace(String... arguments) {
    return Stream.concat(Stream.of(arguments), Stream.of("--namespace=" + NAMESPACE));
  }
}

package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replace} against an API server. The test writes what the operator and kubelets would. */
@NeedsCluster
@Tag("slow-operator")
class ReplaceIT {
  private static final String NAMESPACE = "replace";
  private static final String SAMPLE = "../crds/samples/quorum-write.yaml";
  private static final String NAME = "quorum-write";
  private static final String READY =
      "{\"conditions\": [{\"type\": \"Ready\", \"status\": \"%s\"}]}";

  private final TestCluster cluster;

  @TempDir private Path directory = Path.of("");

  ReplaceIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void aNodeThatCannotRecoverKeepsItsClaimAndPod() throws Exception {
    createProtocol();
    createNode(0, "True");
    createNode(1, "False");
    createNode(2, "True");
    String all = objects();

    assertRefused("has no node router-0", "router-0");
    assertRefused("first recover replica-1-0", "replica-0-0", "--allow-ready");
    // No process runs in these pods, as on a host that has just died.
    assertRefused("first recover replica-0-0, replica-2-0", "p-replica-1-0");
    assertRefused("are ready, but do not respond: replica-0-0, replica-2-0", "p-replica-1-0");
    assertEquals(all, objects());

    patchStatus("pod/p-replica-1-0", READY.formatted("True"));
    assertRefused("add --allow-ready", "replica-1-0");
    // A finalizer keeps the claim, as a running pod would, and its pod is still ready.
    kubectl(
        "patch",
        "pvc/old-2",
        "--type=merge",
        "--patch={\"metadata\":{\"finalizers\":[\"example.com/held\"]}}");
    kubectl("delete", "pvc/old-2", "--wait=false");
    assertRefused("first recover replica-2-0", "replica-1-0", "--allow-ready");
  }

  private void assertRefused(String expected, String... arguments) {
    Outcome outcome = replace(arguments);
    assertEquals(1, outcome.status(), outcome.errors());
    assertTrue(outcome.errors().contains(expected), outcome.errors());
  }

  private Outcome replace(String... arguments) {
    Stream<String> common =
        Stream.of("replace", "--kubeconfig=" + cluster.kubeconfig(), "-n", NAMESPACE, NAME);
    return Outcome.ofPlugin(Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
  }

  private String objects() {
    return kubectl("get", "pods,pvc", "--output=jsonpath={.items[*].metadata.name}").strip();
  }

  private void createProtocol() throws IOException {
    cluster.helm("upgrade", "--install", "dedalus-crds", "../helm/dedalus-crds");
    cluster.kubectl("wait", "--for=condition=Established", "crd/dedalusprotocols.dedalus.dev");
    cluster.kubectl("create", "namespace", NAMESPACE);
    kubectl("create", "serviceaccount", "node");
    kubectl("apply", "--filename", SAMPLE);
    patchStatus("ded/" + NAME, "{\"activePlan\": \"plan\"}");
    Path plan = directory.resolve("plan.json.gz");
    try (OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(plan))) {
      String json = Outcome.of("plan", "--base", "--output", "json", SAMPLE).out();
      gzip.write(json.getBytes(StandardCharsets.UTF_8));
    }
    String addresses =
        Stream.of("coordinator-0", "coordinator-1", "replica-0", "replica-1", "replica-2")
            .map(node -> "\"%s-0\": \"p-%1$s-0.peers:7400\"".formatted(node))
            .collect(Collectors.joining(", ", "{", "}"));
    kubectl(
        "create",
        "configmap",
        "plan",
        "--from-file=" + plan,
        "--from-literal=addresses.json=" + addresses);
  }

  private void createNode(int replica, String ready) throws IOException {
    Path manifest = directory.resolve("node.yaml");
    Files.writeString(
        manifest,
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: old-%1$s, labels: {dedalus.dev/protocol: quorum-write}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: p-replica-%1$s-0, labels: {dedalus.dev/protocol: quorum-write}}
        spec:
          serviceAccountName: node
          containers: [{name: node, image: unused}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: old-%1$s}}]
        """
            .formatted(replica));
    kubectl("create", "--filename", manifest.toString());
    patchStatus("pod/p-replica-" + replica + "-0", READY.formatted(ready));
  }

  private void patchStatus(String object, String status) {
    kubectl(
        "patch",
        object,
        "--subresource=status",
        "--type=merge",
        "--patch={\"status\": " + status + "}");
  }

  private String kubectl(String... arguments) {
    List<String> words = new ArrayList<>(List.of("--namespace=" + NAMESPACE));
    words.addAll(List.of(arguments));
    return cluster.kubectl(words.toArray(String[]::new));
  }
}

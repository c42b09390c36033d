package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.testcluster.TestClusterException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which ports of a protocol and of the operator the cluster's other pods can use. */
@NeedsCluster(nodes = 3)
class ForeignPodE2E {
  private static final String NAMESPACE = "foreign";
  private static final String OUTSIDE = "foreign-outside";
  private static final Duration ENFORCED_WITHIN = Duration.ofMinutes(2);

  private final TestCluster cluster;

  ForeignPodE2E(TestCluster cluster) {
    this.cluster = cluster;
  }

  @BeforeEach
  void startAProtocolAndAForeignPod() {
    new Charts(cluster).prepare(NAMESPACE);
    kubectl(
        "apply",
        "--filename",
        Repository.ROOT.resolve("crds/samples/voting-small.yaml").toString());
    kubectl("wait", "--for=condition=Ready", "ded/voting-small", "--timeout=180s");
    startForeignPod(NAMESPACE);
  }

  private void startForeignPod(String namespace) {
    in(namespace, "run", "foreign", "--image=testcluster.local/busybox:1", "--", "sleep", "3600");
    in(namespace, "wait", "--for=condition=Ready", "pod/foreign", "--timeout=60s");
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void onlyTheClientsPortIsOpen() {
    List<String> open = new ArrayList<>();
    for (String address : addresses()) {
      for (String port : List.of("7400", "8080", "9400")) {
        if (opens(NAMESPACE, address, port)) {
          open.add(port);
        }
      }
    }
    assertEquals(List.of("8080", "8080"), open, "those of both routers");
  }

  @Test
  @Tag("slow-cluster-install")
  void onlyTheListedSourcesConnectAndChangingThemRestartsNothing(@TempDir Path directory)
      throws Exception {
    String defaultDeny =
        """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: default-deny}
        spec: {podSelector: {}, policyTypes: [Ingress]}
        """;
    kubectl(
        "apply", "--filename=" + Files.writeString(directory.resolve("deny.yaml"), defaultDeny));
    String before = planAndPods();
    Namespaces.create(cluster, OUTSIDE);
    try {
      in(OUTSIDE, "wait", "--for=create", "serviceaccount/default", "--timeout=60s");
      startForeignPod(OUTSIDE);
      awaitAdmitted(NAMESPACE);
      awaitOpen("False");

      admit(
          """
          [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "%s"}}}]\
          """
              .formatted(OUTSIDE));
      awaitAdmitted(OUTSIDE);

      admit("[]");
      awaitAdmitted();

      admit("[{\"namespaceSelector\": {}}]");
      awaitAdmitted(NAMESPACE, OUTSIDE);
      admit("null");
      awaitAdmitted(NAMESPACE);
    } finally {
      Namespaces.delete(cluster, OUTSIDE);
    }
    assertEquals(before, planAndPods());
  }

  @Test
  @Tag("slow-cluster-install")
  void theDashboardIsServedOnlyThroughAPortForward() throws Exception {
    String service = "dedalus-operator-metrics";
    String address =
        in(Charts.NAMESPACE, "get", "service", service, "--output=jsonpath={.spec.clusterIP}");
    assertTrue(getFromForeignPod(address, "/q/metrics").contains("200 OK"));
    String refused = getFromForeignPod(address, "/ui/picture.json");
    assertTrue(refused.contains("403 Forbidden"), refused);

    try (PortForward forward = PortForward.open(cluster, Charts.NAMESPACE, service, 8080);
        InputStream page = URI.create(forward.address() + "/ui/").toURL().openStream()) {
      String html = new String(page.readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(html.startsWith("<!doctype html>"), html);
    }
  }

  /** Returns the response. The input of nc stays open, or the server might not answer. */
  private String getFromForeignPod(String address, String path) {
    String script =
        "(printf 'GET %s HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n'; sleep 10) | nc %s 8080"
            .formatted(path, address);
    return kubectl("exec", "foreign", "--", "sh", "-c", script);
  }

  private void admit(String from) {
    String patch = "--patch={\"spec\": {\"access\": {\"from\": " + from + "}}}";
    kubectl("patch", "ded/voting-small", "--type=merge", patch);
  }

  private void awaitOpen(String status) {
    kubectl("wait", "--for=condition=Open=" + status, "ded/voting-small", "--timeout=60s");
  }

  /** Waits until these namespaces reach the Service and both routers, and the others reach none. */
  private void awaitAdmitted(String... namespaces) {
    List<String> addresses = new ArrayList<>();
    addresses.add(kubectl("get", "service/voting-small", "--output=jsonpath={.spec.clusterIP}"));
    addresses.addAll(pods("dedalus.dev/role=router", "{.status.podIP}"));
    List<String> expected =
        Stream.of(namespaces)
            .flatMap(namespace -> addresses.stream().map(address -> namespace + " " + address))
            .toList();
    long deadlineNanos = System.nanoTime() + ENFORCED_WITHIN.toNanos();
    List<String> found = connections(addresses);
    while (!found.equals(expected) && System.nanoTime() - deadlineNanos < 0) {
      found = connections(addresses);
    }
    assertEquals(expected, found);
  }

  private List<String> connections(List<String> addresses) {
    return Stream.of(NAMESPACE, OUTSIDE)
        .flatMap(namespace ->
            addresses.stream()
                .filter(address -> opens(namespace, address, "8080"))
                .map(address -> namespace + " " + address))
        .toList();
  }

  private String planAndPods() {
    return kubectl("get", "dedplan", "--output=name")
        + pods(
            "dedalus.dev/protocol", "{.metadata.uid} {.status.containerStatuses[0].restartCount}");
  }

  private List<String> pods(String selector, String fields) {
    String output = "--output=jsonpath={range .items[*]}" + fields + "{'\\n'}{end}";
    return kubectl("get", "pods", "--selector=" + selector, output).lines().toList();
  }

  private List<String> addresses() {
    List<String> addresses = pods("dedalus.dev/protocol=voting-small", "{.status.podIP}");
    assertEquals(8, addresses.size());
    return addresses;
  }

  private boolean opens(String namespace, String address, String port) {
    try {
      // Connects, or not, and is content with that.
      in(namespace, "exec", "foreign", "--", "nc", "-w", "1", address, port, "-e", "true");
      return true;
    } catch (TestClusterException refused) {
      return false;
    }
  }

  private String kubectl(String... arguments) {
    return in(NAMESPACE, arguments);
  }

  private String in(String namespace, String... arguments) {
    List<String> words = new ArrayList<>(List.of("--namespace=" + namespace));
    words.addAll(Arrays.asList(arguments));
    return cluster.kubectl(words.toArray(String[]::new));
  }
}

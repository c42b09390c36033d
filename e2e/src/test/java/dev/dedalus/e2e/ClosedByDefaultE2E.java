package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a protocol without any setting for access gives to pods with its binding, and without it.
 */
@Tag("slow-cluster-security")
@NeedsCluster(nodes = 3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClosedByDefaultE2E {
  private static final String NAMESPACE = "closed";
  private static final String OUTSIDE = "closed-outside";
  private static final String VALUE = "classified-value";
  private static final String NOTE = "{\"name\":\"%s\",\"text\":\"planted\"}";

  /** Prints each port that accepts a connection, and its responses. Arguments are the addresses. */
  private static final String VISIT =
      """
      mkdir /tmp/visits
      send() { (printf '%%s HTTP/1.0\\r\\nContent-Type: application/json\\r\\nContent-Length: %%s\\r\\n\\r\\n%%s' \\
        "$1" ${#2} "$2"; sleep 3) | nc -w 3 $address $port 2>&1; echo; }
      for address in "$@"; do for port in 7400 7401 8080 9400 9401 9402 9403; do (
        nc -w 1 $address $port -e true 2>/dev/null || exit 0
        echo "open $port"
        for path in / /healthz /readyz /metrics /progress /tls /storage /openapi.json \\
            /v1/dead-letters /q/health /q/metrics /ui/picture.json; do
          send "GET $path" "" >$(mktemp -p /tmp/visits) &
        done
        for name in a b; do
          send "POST /v1/requests/note" "$(printf '%s' $name)" >$(mktemp -p /tmp/visits) &
        done
        wait
      ) >/tmp/visits/$address-$port & done; done
      wait
      cat /tmp/visits/*; rm -r /tmp/visits
      """
          .formatted(NOTE);

  private TestCluster cluster;
  private KeyValues store;
  private SecuredProtocol protocol;

  @BeforeAll
  void start(TestCluster given) throws Exception {
    cluster = given;
    store = new KeyValues(cluster, NAMESPACE);
    protocol = new SecuredProtocol(store, "notes");
    new Charts(cluster).prepare(NAMESPACE);
    Namespaces.create(cluster, OUTSIDE);
    store.kubectl("apply", "--filename", BindingClients.SOURCES.resolve("notes.yaml").toString());
    store.awaitReady("notes");
    assertTrue(note("a", VALUE).contains("classified-parameter"));
  }

  @AfterAll
  void deleteAll() {
    Namespaces.delete(cluster, OUTSIDE);
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void aPodWithoutTheSecretLearnsNothingAndChangesNothing(@TempDir Path folder) throws Exception {
    List<String> namespaces = List.of(NAMESPACE, OUTSIDE);
    for (String namespace : namespaces) {
      KeyValues scope = new KeyValues(cluster, namespace);
      scope.kubectl("run", "foreign", "--image=testcluster.local/busybox:1", "--", "sleep", "3600");
      scope.kubectl("wait", "--for=condition=Ready", "pod/foreign", "--timeout=60s");
    }
    String pods = protocol.incarnations();
    List<String> addresses = addresses(NAMESPACE, "dedalus.dev/protocol");
    assertEquals(List.of("8080"), visit(NAMESPACE, addresses));
    assertEquals(List.of(), visit(OUTSIDE, addresses));
    for (String namespace : namespaces) {
      assertEquals(
          List.of("8080"),
          visit(namespace, addresses(Charts.NAMESPACE, "dedalus.dev/role=operator")));
    }

    // Policies add up, so this one has the effect of a network plugin that enforces none.
    String everything =
        """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: everything}
        spec: {podSelector: {}, policyTypes: [Ingress], ingress: [{}]}
        """;
    store.kubectl(
        "apply", "--filename=" + Files.writeString(folder.resolve("all.yaml"), everything));
    for (String namespace : namespaces) {
      protocol.await(
          "all public ports to be reachable",
          () -> visit(namespace, addresses).equals(List.of("7400", "8080", "9400")));
    }

    assertTrue(note("a", "other").contains(VALUE));
    assertTrue(note("b", "first").startsWith("noted("));
    assertEquals(pods, protocol.incarnations());
  }

  @Test
  void aPodWithTheSecretWorksWithEveryClientThroughARotation(@TempDir Path folder)
      throws Exception {
    Map<String, String> before = protocol.binding();
    String pods = protocol.incarnations();
    try (BindingClients clients = new BindingClients(protocol, folder);
        PortForward outdated = PortForward.open(cluster, NAMESPACE, "notes", 8080)) {
      clients.awaitReads(VALUE);
      protocol.patch("{\"access\":{\"token\":{\"revision\":1,\"gracePeriod\":\"100s\"}}}");
      protocol.await("the new token", () -> protocol.status("tls.tokenRevision").equals("1"));
      assertNotEquals(before.get("token"), protocol.binding().get("token"));
      assertTrue(isServed(outdated));

      protocol.await("the end of the old token", () -> !isServed(outdated));
      clients.awaitReads(VALUE);
      clients.finish();
    }
    assertEquals(pods, protocol.incarnations());
  }

  private static boolean isServed(PortForward router) throws Exception {
    try {
      return router.postFields("/v1/requests/note", NOTE.formatted("a")).contains(VALUE);
    } catch (IOException refused) {
      assertTrue(String.valueOf(refused.getMessage()).startsWith("401 "), refused::toString);
      return false;
    }
  }

  private String note(String name, String text) throws Exception {
    return new Plugin(cluster, NAMESPACE).run("call", "notes", "note", name, text);
  }

  private List<String> addresses(String namespace, String selector) {
    String output = "--output=jsonpath={.items[*].status.podIP}";
    return List.of(
        new KeyValues(cluster, namespace)
            .kubectl("get", "pods", "--selector=" + selector, output)
            .split(" "));
  }

  /**
   * Returns the ports that a foreign pod can reach. None of their responses may tell it anything.
   */
  private List<String> visit(String namespace, List<String> addresses) {
    List<String> words = new ArrayList<>(List.of("exec", "foreign", "--", "sh", "-c", VISIT, "sh"));
    words.addAll(addresses);
    String output = new KeyValues(cluster, namespace).kubectl(words.toArray(String[]::new));
    for (String text : List.of("classified", "Exception:", "\tat ", "\"fields\"")) {
      assertFalse(
          output.contains(text),
          () -> output.lines().filter(line -> line.contains(text)).toList().toString());
    }
    List<String> ports =
        output
            .lines()
            .filter(line -> line.startsWith("open "))
            .map(line -> line.substring(5))
            .toList();
    assertTrue(!ports.contains("9400") || output.contains("dedalus_"), "the metrics are public");
    assertTrue(!ports.contains("8080") || output.matches("(?s).*HTTP/1.. 40[13] .*"), output);
    return List.copyOf(new TreeSet<>(ports));
  }
}

package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Stores of the library in a namespace, with keys that must not get lost.
 *
 * @param put the fields of a request, with the number of the key
 * @param get likewise
 * @param found what an answer to that has in it
 */
record KeyValues(TestCluster cluster, String namespace, String put, String get, String found) {
  static final int KEYS = 50;
  static final String EVERY_SOURCE =
      "[{\"namespaceSelector\": {}}, {\"ipBlock\": {\"cidr\": \"0.0.0.0/0\"}}]";

  /** Of {@code kv}. */
  KeyValues(TestCluster cluster, String namespace) {
    this(
        cluster,
        namespace,
        "{\"key\":\"k%d\",\"value\":\"v%1$d\"}",
        "{\"key\":\"k%d\"}",
        "\"v%d\"");
  }

  /** Of {@code quorum-write}. */
  static KeyValues ofItems(TestCluster cluster, String namespace) {
    return new KeyValues(
        cluster,
        namespace,
        "{\"item\":\"k%d\",\"version\":1,\"content\":\"YQ==\"}",
        "{\"item\":\"k%d\"}",
        "\"item\":\"k%d\",\"version\":1,\"content\":\"YQ==\"");
  }

  /**
   * Makes a protocol, or changes it. Unless the spec says otherwise, it serves anonymous clients
   * from everywhere, because the tests' load comes from the hosts, with a new connection for each
   * request. Its goals are planned for binary clients, so that a few pods get rewrites.
   */
  void apply(String name, String spec) throws IOException {
    Path manifest = Files.createTempFile(name, ".yaml");
    try {
      Files.writeString(
          manifest,
          opened(
              """
              apiVersion: dedalus.dev/v1alpha1
              kind: DedalusProtocol
              metadata: {name: %s}
              spec:
                %s
              """
                  .formatted(name, spec)));
      kubectl("apply", "--filename", manifest.toString());
    } finally {
      Files.delete(manifest);
    }
  }

  private static String opened(String manifest) throws IOException {
    YAMLMapper yaml = new YAMLMapper();
    JsonNode tree = yaml.readTree(manifest);
    ObjectNode access = tree.withObject("/spec/access");
    access.putIfAbsent("from", yaml.readTree(EVERY_SOURCE));
    if (!access.has("rules")) {
      access.putIfAbsent("anonymous", BooleanNode.TRUE);
    }
    if (tree.path("spec").has("goals")) {
      tree.withObject("/spec/workload").putIfAbsent("transport", TextNode.valueOf("Binary"));
    }
    return tree.toString();
  }

  /** Applies a spec, and waits until the protocol is ready with that spec. */
  void run(String name, String spec) throws IOException {
    apply(name, spec);
    String protocol = "ded/" + name;
    await(protocol, "{.status.observedGeneration}=" + field(protocol, "{.metadata.generation}"));
    awaitReady(name);
  }

  void awaitReady(String name) {
    Readiness.await(cluster, namespace, "ded/" + name);
  }

  /** Waits for a field to exist or, with {@code =VALUE} after the path, to have a value. */
  void await(String object, String jsonPath) {
    kubectl("wait", "--for=jsonpath=" + jsonPath, object, "--timeout=180s");
  }

  String field(String object, String jsonPath) {
    return kubectl("get", object, "--output=jsonpath=" + jsonPath);
  }

  String activePlan(String name) {
    return field("ded/" + name, "{.status.activePlan}");
  }

  /** Puts all keys. */
  void fill(String name) throws Exception {
    try (PortForward router = PortForward.open(cluster, namespace, name, 8080)) {
      for (int key = 0; key < KEYS; key++) {
        router.postFields("/v1/requests/put", put.formatted(key));
      }
    }
  }

  /**
   * Asks for all keys until all answer, by a new way each time: after a failure the status and the
   * Service may for a moment still speak of pods that have ended.
   */
  void requireAll(String name) throws Exception {
    long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(4);
    while (true) {
      try (PortForward router = PortForward.open(cluster, namespace, name, 8080)) {
        assertEquals(List.of(), wrongAnswers(router));
        return;
      } catch (IOException late) {
        if (System.nanoTime() > until) {
          throw late;
        }
      }
    }
  }

  private List<String> wrongAnswers(PortForward router) throws Exception {
    List<String> wrong = new ArrayList<>();
    for (int key = 0; key < KEYS; key++) {
      String answer = router.postFields("/v1/requests/get", get.formatted(key));
      if (!answer.contains(found.formatted(key))) {
        wrong.add(key + ": " + answer);
      }
    }
    return wrong;
  }

  String kubectl(String... arguments) {
    List<String> all = new ArrayList<>(List.of("--namespace", namespace));
    all.addAll(List.of(arguments));
    return cluster.kubectl(all.toArray(String[]::new));
  }
}

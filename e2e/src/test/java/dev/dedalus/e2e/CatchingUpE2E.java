package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes that come back with nothing and take over what the others have: whatever replaces one after
 * the other waits until the one before has caught up, so nothing that was stored is lost.
 */
@NeedsCluster(nodes = 3)
class CatchingUpE2E {
  private static final String NAMESPACE = "catching-up";
  private static final int KEYS = 20;
  private static final long LOOK_NANOS = 200_000_000;
  private static final long LONGEST_NANOS = 240_000_000_000L;

  /** What is stored where. */
  enum Store {
    /** Needs seconds to catch up. */
    SHELVES("catching-up.yaml", "shelves", "{\"k\":\"%d\"}", "{\"k\":\"%d\"}"),
    /** Of the library. */
    KV("kv.yaml", "kv", "{\"key\":\"%d\",\"value\":\"v\"}", "{\"key\":\"%d\"}");

    private final String file;
    private final String protocol;
    private final String put;
    private final String get;

    Store(String file, String protocol, String put, String get) {
      this.file = file;
      this.protocol = protocol;
      this.put = put;
      this.get = get;
    }

    /** The components whose nodes have what was stored. */
    private List<String> remembering() {
      return switch (this) {
        case SHELVES -> List.of("shelf");
        case KV -> List.of("replica", "acceptor");
      };
    }
  }

  private final TestCluster cluster;

  CatchingUpE2E(TestCluster cluster) {
    this.cluster = cluster;
  }

  @BeforeEach
  void installTheOperator() {
    new Charts(cluster).prepare(NAMESPACE);
  }

  @AfterEach
  void deleteTheStore() {
    for (int node = 1; node <= 3; node++) {
      cluster.kubectl("uncordon", "node-" + node);
    }
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Tag("slow-cluster-changes")
  @Test
  void anOrdinaryChangeLosesNothing() throws Exception {
    changeAll(Store.KV);
  }

  @Tag("slow-cluster-changes")
  @Test
  void anOrdinaryChangeWaitsForWhatCatchesUpSlowly() throws Exception {
    changeAll(Store.SHELVES);
  }

  @Tag("slow-cluster-faults")
  @Test
  void machinesThatAreDrainedInTurnLoseNothing() throws Exception {
    drainAll(Store.SHELVES);
  }

  @Tag("slow-cluster-faults")
  @Test
  void machinesThatAreDrainedInTurnKeepTheLibrarysStore() throws Exception {
    drainAll(Store.KV);
  }

  private void changeAll(Store store) throws Exception {
    fill(store);
    List<String> before = pods(store, "{.metadata.uid}");
    for (String component : store.remembering()) {
      kubectl(
          "patch",
          "ded/" + store.protocol,
          "--type=merge",
          "--patch={\"spec\":{\"components\":{\""
              + component
              + "\":{\"resources\":{\"requests\":"
              + "{\"cpu\":\"60m\"}}}}}}");
    }
    long deadline = System.nanoTime() + LONGEST_NANOS;
    while (!pods(store, "{.spec.containers[0].resources.requests.cpu}").stream()
            .allMatch("60m"::equals)
        || pods(store, "{.metadata.uid}").size() < before.size()) {
      assertTrue(System.nanoTime() < deadline, kubectl("get", "ded,pods", "--output=wide"));
      LockSupport.parkNanos(LOOK_NANOS);
    }
    assertAllReplacedAndAllThere(store, before);
  }

  private void drainAll(Store store) throws Exception {
    fill(store);
    List<String> before = pods(store, "{.metadata.uid}");
    List<String> names = kubectl("get", "pods", "--output=name").lines().toList();
    for (int node = 1; node <= 3; node++) {
      cluster.kubectl(
          "drain",
          "node-" + node,
          "--ignore-daemonsets",
          "--delete-emptydir-data",
          "--timeout=240s");
      cluster.kubectl("uncordon", "node-" + node);
    }
    // The operator was evicted too, so the protocol's Ready condition can be out of date.
    for (String pod : names) {
      kubectl("wait", "--for=create", pod, "--timeout=240s");
      Readiness.await(cluster, NAMESPACE, pod);
    }
    assertAllReplacedAndAllThere(store, before);
  }

  private void fill(Store store) throws Exception {
    Path file =
        Path.of(Objects.requireNonNull(CatchingUpE2E.class.getResource(store.file)).toURI());
    kubectl("apply", "--filename", file.toString());
    awaitReady(store);
    try (PortForward router = router(store)) {
      for (int key = 0; key < KEYS; key++) {
        String answer = router.postFields("/v1/requests/put", store.put.replace("%d", "" + key));
        assertTrue(answer.contains("\"reply\":\"stored\""), answer);
      }
    }
  }

  private void assertAllReplacedAndAllThere(Store store, List<String> before) throws Exception {
    awaitReady(store);
    assertTrue(pods(store, "{.metadata.uid}").stream().noneMatch(before::contains));
    try (PortForward router = router(store)) {
      List<Integer> missing = new ArrayList<>();
      for (int key = 0; key < KEYS; key++) {
        String answer = router.postFields("/v1/requests/get", store.get.replace("%d", "" + key));
        if (!answer.contains("\"reply\":\"found\"")) {
          missing.add(key);
        }
      }
      assertEquals(List.of(), missing);
    }
  }

  private PortForward router(Store store) throws IOException {
    return PortForward.open(cluster, NAMESPACE, store.protocol, 8080);
  }

  private void awaitReady(Store store) {
    Readiness.await(cluster, NAMESPACE, "ded/" + store.protocol);
  }

  /** A field of each pod that remembers something. */
  private List<String> pods(Store store, String field) {
    return kubectl(
            "get",
            "pods",
            "--selector=dedalus.dev/component in (" + String.join(",", store.remembering()) + ")",
            "--output=jsonpath={range .items[*]}" + field + "{'\\n'}{end}")
        .lines()
        .toList();
  }

  private String kubectl(String... arguments) {
    List<String> words = new ArrayList<>(List.of("--namespace=" + NAMESPACE));
    words.addAll(Arrays.asList(arguments));
    return cluster.kubectl(words.toArray(String[]::new));
  }
}

package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Compares the longest wait of a client in rolling updates with and without a DNS cache, which
 * alternate on one cluster. Clients use plaintext: on two cores, their TLS handshakes with a new
 * router vary by seconds, which would hide the difference.
 */
@NeedsCluster(nodes = 3)
class DnsCacheBenchmark {
  private static final String NAMESPACE = "dns-cache";
  private static final String NAME = "store";
  private static final String STORE =
      """
      program: {library: raft}
        goals: {maxPods: 5}
        access: {routers: {min: 2, max: 2}}
        logging: {format: %s}
      """;
  private static final String CACHE = "cache 30";
  private static final int CLIENTS = 2;
  private static final int ANSWERS = 20;
  private static final int ROUNDS = 3;
  private static final long DIFFERENCE_MILLIS_MAX = 1_000;

  private final TestCluster cluster;
  private final KeyValues store;
  private final KeyValues system;
  private final SecuredProtocol protocol;
  private final String cachingCorefile;

  DnsCacheBenchmark(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.system = new KeyValues(cluster, "kube-system");
    this.protocol = new SecuredProtocol(store, NAME);
    this.cachingCorefile = system.field("configmap/coredns", "{.data.Corefile}");
  }

  @AfterEach
  void restoreTheCluster() {
    configureDns(cachingCorefile);
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void theCacheAddsAtMostASecond() throws IOException {
    assertTrue(cachingCorefile.contains(CACHE), "the cluster has no DNS cache");
    new Charts(cluster).prepare(NAMESPACE);
    Namespaces.useOptimizingJit(cluster, NAMESPACE);
    store.run(NAME, STORE.formatted("Text"));
    NewKeys keys = new NewKeys();
    List<Long> cached = new ArrayList<>();
    List<Long> uncached = new ArrayList<>();
    try (RetryingClient http = client();
        Load writers = new Load(CLIENTS, 0, (_, _) -> keys.write(http))) {
      for (int round = 0; round < ROUNDS; round++) {
        configureDns(cachingCorefile);
        cached.add(longestWaitMillis(writers, "Json"));
        configureDns(cachingCorefile.replace(CACHE, "").replace("ttl 30", "ttl 1"));
        uncached.add(longestWaitMillis(writers, "Text"));
        System.err.println("longest waits in ms: " + cached + ", without the cache " + uncached);
      }
      writers.stop();
      keys.requireAll(http, CLIENTS);
      assertEquals(List.of(), http.failures());
    }
    long difference = median(cached) - median(uncached);
    assertTrue(difference <= DIFFERENCE_MILLIS_MAX, "the cache adds " + difference + " ms");
  }

  /** A change of the log format restarts every pod. */
  private long longestWaitMillis(Load writers, String logFormat) throws IOException {
    String pods = protocol.incarnations();
    writers.awaitAnswers(ANSWERS);
    var _ = writers.takeWaits();
    store.run(NAME, STORE.formatted(logFormat));
    writers.awaitAnswers(ANSWERS);
    assertNotEquals(pods, protocol.incarnations());
    return writers.takeWaits().longestWaitMillis();
  }

  private void configureDns(String corefile) {
    String patch = "{\"data\": {\"Corefile\": " + new TextNode(corefile) + "}}";
    system.kubectl("patch", "configmap/coredns", "--patch=" + patch);
    system.kubectl("rollout", "restart", "deployment/coredns");
    system.kubectl("rollout", "status", "deployment/coredns", "--timeout=120s");
  }

  private RetryingClient client() {
    return new RetryingClient(
        new CurlTransport(cluster, 1, List.of("--max-time", "65")),
        List.of("http://" + protocol.serviceAddress()),
        new Policy(60, 0, false, false));
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }
}

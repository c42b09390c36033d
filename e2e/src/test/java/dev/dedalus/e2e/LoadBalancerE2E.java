package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.load.Transport;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client behind a load balancer that targets pods, and needs a minute to register one. */
@Tag("slow-cluster-cutover")
@NeedsCluster(nodes = 3)
class LoadBalancerE2E {
  private static final String NAMESPACE = "load-balancer";
  private static final String NAME = "store";
  private static final String STORE =
"""
program: {library: raft}
  goals: {maxPods: %d}
  access: {service: {handoverSeconds: 70}}
  components: {server: {resources: {limits: {memory: %s}}}}
""";
  private static final Duration REGISTRATION = Duration.ofSeconds(60);
  private static final String TARGET = "http://target";

  @AfterEach
  void deleteAll(TestCluster cluster) {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void noRequestFailsInAMigrationToMorePodsWithLessMemory(TestCluster cluster) throws Exception {
    KeyValues store = new KeyValues(cluster, NAMESPACE);
    SecuredProtocol protocol = new SecuredProtocol(store, NAME);
    new Charts(cluster).prepare(NAMESPACE);
    store.run(NAME, STORE.formatted(4, "512Mi"));
    String pods = protocol.incarnations();
    store.apply(NAME, STORE.formatted(4, "40Mi"));
    store.await("ded/" + NAME, "{.status.conditions[0].reason}=MemoryTooSmall");
    assertEquals(pods, protocol.incarnations());

    NewKeys keys = new NewKeys();
    SlowProxy proxy = new SlowProxy(store);
    List<String> old = proxy.endpoints();
    try (RetryingClient http =
            new RetryingClient(proxy, List.of(TARGET), new Policy(30, 1_000, false, false));
        Load writer = new Load(1, 0, (_, _) -> keys.write(http))) {
      store.apply(NAME, STORE.formatted(7, "384Mi"));
      protocol.await(
          "the end of the old router", () -> Collections.disjoint(old, proxy.endpoints()));
      store.awaitReady(NAME);
      writer.awaitAnswers(10);
      writer.stop();
      assertEquals(List.of(), http.failures());
    }
    try (RetryingClient http =
        new RetryingClient(
            curl(cluster),
            List.of("http://" + protocol.serviceAddress()),
            new Policy(30, 0, false, false))) {
      keys.requireAll(http, 2);
    }
  }

  private static CurlTransport curl(TestCluster cluster) {
    return new CurlTransport(cluster, 1, List.of("--max-time", "35"));
  }

  /** Follows the Service's ready endpoints. It drops one at once, and adopts one late. */
  private static final class SlowProxy implements Transport {
    private final KeyValues store;
    private final CurlTransport curl;
    private final Map<String, Instant> usableFrom = new TreeMap<>();
    private int turn;

    SlowProxy(KeyValues store) {
      this.store = store;
      this.curl = curl(store.cluster());
      endpoints().forEach(address -> usableFrom.put(address, Instant.MIN));
    }

    List<String> endpoints() {
      return store
          .kubectl(
              "get",
              "endpointslices",
              "--selector=kubernetes.io/service-name=" + NAME,
              "--output=jsonpath={.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]}")
          .replace(' ', '\n')
          .lines()
          .toList();
    }

    @Override
    public Transport.Attempt post(String url, Map<String, String> headers, String body)
        throws Exception {
      List<String> ready = endpoints();
      Instant now = Instant.now();
      List<String> targets =
          ready.stream()
              .filter(address ->
                  usableFrom.computeIfAbsent(address, _ -> now.plus(REGISTRATION)).isBefore(now))
              .toList();
      return targets.isEmpty()
          ? new Transport.Attempt(0, false, "no target is registered")
          : curl.post(
              url.replace(TARGET, "http://" + targets.get(turn++ % targets.size()) + ":8080"),
              headers,
              body);
    }

    @Override
    public void close() {
      curl.close();
    }
  }
}

package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.Faults;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The main path on Kubernetes. A {@code raft} store with the default mutual TLS is scaled to
 * several shards under load, and then loses a host. The other two hosts must return every
 * acknowledged key.
 */
@NeedsCluster(nodes = 3)
class ShardedStoreE2E {
  private static final String NAMESPACE = "sharded-store";
  private static final String NAME = "store";
  private static final String SPEC =
      "program: {library: raft}\n  access: {routers: {min: 2}}\n  goals: {maxPods: %d}";
  private static final int CLIENTS = 4;
  private static final int KEYS_PER_STAGE = 50;

  /** A retry needs no idempotency key, because each key of the store only ever gets one value. */
  private static final Policy RETRIES = new Policy(10, 100, false, false);

  private final TestCluster cluster;
  private final Machines machines;
  private final KeyValues store;
  private final SecuredProtocol protocol;
  private final NewKeys keys = new NewKeys();

  ShardedStoreE2E(TestCluster cluster) {
    cluster.require(Capability.FAULTS);
    this.cluster = cluster;
    this.machines = new Machines(cluster);
    this.store = new KeyValues(cluster, NAMESPACE);
    this.protocol = new SecuredProtocol(store, NAME);
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void everyAcknowledgedKeySurvivesScalingAndTheLossOfAHost() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.run(NAME, SPEC.formatted(5));
    protocol.awaitTlsReason("MutualTls");
    int dnsHost = machines.behind("kube-system", "kube-dns");

    try (RetryingClient http = client(dnsHost);
        Load writers = new Load(CLIENTS, 0, (_, _) -> keys.write(http))) {
      writers.awaitAnswers(KEYS_PER_STAGE);
      scale(8);
      writers.awaitAnswers(KEYS_PER_STAGE);

      Faults faults = cluster.faults();
      int victim = victim(dnsHost);
      faults.kill(victim);
      try {
        machines.await(victim, "Unknown");
        writers.awaitAnswers(KEYS_PER_STAGE);
        // All keys are acknowledged once the writers have stopped.
        writers.stop();
        keys.requireAll(http, CLIENTS);
        System.err.printf("%d keys, %s, %s%n", keys.count(), http.summary(), writers.takeWaits());
      } finally {
        faults.start(victim);
        machines.await(victim, "True");
      }
    }
  }

  private void scale(int pods) throws Exception {
    int shards = shards();
    store.run(NAME, SPEC.formatted(pods));
    assertTrue(shards() > shards, "the store had " + shards + " shards, and has " + shards());
    protocol.await("all pods", () -> protocol.status("pods").equals(pods + "/" + pods));
    protocol.awaitTlsReason("MutualTls");
  }

  private int shards() {
    return Integer.parseInt(protocol.status("shards").strip());
  }

  /**
   * Chooses a host with servers whose loss leaves DNS and a router running. The scheduler only
   * prefers different hosts for the routers, so the test cannot rely on that.
   */
  private int victim(int dnsHost) {
    Set<String> routerHosts = hostsOf("router");
    int victim =
        Stream.of(machines.expendable(), 1, 2, 3)
            .filter(host -> host != dnsHost && !routerHosts.equals(Set.of(Machines.name(host))))
            .findFirst()
            .orElseThrow();
    assertTrue(hostsOf("node").contains(Machines.name(victim)));
    return victim;
  }

  private Set<String> hostsOf(String role) {
    String hosts =
        store.kubectl(
            "get",
            "pods",
            "--selector=dedalus.dev/role=" + role,
            "--output=jsonpath={.items[*].spec.nodeName}");
    return Set.copyOf(List.of(hosts.strip().split(" ")));
  }

  private RetryingClient client(int host) {
    List<String> options = List.of("--connect-timeout", "2", "--max-time", "15");
    return new RetryingClient(
        new CurlTransport(cluster, host, options),
        List.of("http://" + protocol.serviceAddress()),
        RETRIES);
  }
}

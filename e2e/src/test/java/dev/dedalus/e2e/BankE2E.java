package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Load;
import dev.dedalus.load.Payments;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample {@code bank} delivers each credit once through a split and the loss of a host. */
@Tag("slow-cluster-changes")
@NeedsCluster(nodes = 3)
class BankE2E {
  private static final String NAMESPACE = "bank";
  private static final String NAME = "bank";
  private static final int PAYMENTS_PER_STAGE = 80;

  /** Leaves the CPU to the pods that start. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final TestCluster cluster;
  private final KeyValues store;
  private final SecuredProtocol protocol;
  private OptionalInt lost = OptionalInt.empty();

  BankE2E(TestCluster cluster) {
    cluster.require(Capability.FAULTS);
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.protocol = new SecuredProtocol(store, NAME);
  }

  @AfterEach
  void deleteAll() {
    lost.ifPresent(host -> {
      cluster.faults().start(host);
      new Machines(cluster).await(host, "True");
    });
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void everyBalanceMatches() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    apply(5);
    Machines machines = new Machines(cluster);
    int victim = machines.expendable();
    try (RetryingClient http =
        new RetryingClient(
            new CurlTransport(
                cluster,
                machines.behind("kube-system", "kube-dns"),
                List.of("--connect-timeout", "2", "--max-time", "15")),
            List.of("http://" + protocol.serviceAddress()),
            new RetryingClient.Policy(10, 500, true, false))) {
      Payments payments = new Payments(http);
      try (Load load =
          new Load(
              Payments.CLIENTS,
              0,
              (client, random) -> {
                LockSupport.parkNanos(PAUSE.toNanos());
                payments.ask(client, random);
              })) {
        apply(8);
        assertTrue(Integer.parseInt(protocol.status("shards").strip()) > 1);
        load.awaitAnswers(PAYMENTS_PER_STAGE);
        cluster.faults().kill(victim);
        lost = OptionalInt.of(victim);
        machines.await(victim, "Unknown");
        http.restartDeadlines();
        load.awaitAnswers(PAYMENTS_PER_STAGE);
        System.err.printf("%s, %s%n", http.summary(), load.takeWaits());
      }
      payments.requireAll();
    }
  }

  private void apply(int pods) throws Exception {
    String sample = Payments.funded(Files.readString(Path.of("../crds/samples/bank.yaml")));
    store.apply(
        NAME,
        sample.substring(sample.indexOf("program:"), sample.indexOf("goals:"))
            + "goals: {maxPods: "
            + pods
            + "}\n  access: {routers: {min: 2, max: 2}}");
    protocol.await("all pods", () -> protocol.status("pods").equals(pods + "/" + pods));
    store.awaitReady(NAME);
  }
}

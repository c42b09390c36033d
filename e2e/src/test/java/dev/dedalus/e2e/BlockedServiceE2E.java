package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service that an expiry blocks takes a rolling update, and a corrected program repairs it. */
@Tag("slow-cluster-changes")
@NeedsCluster(nodes = 3)
class BlockedServiceE2E {
  private static final String NAMESPACE = "blocked-service";
  private static final String NAME = "shows";
  private static final Path PROGRAM =
      Path.of("../cli/src/test/resources/dev/dedalus/cli/process/shows.ded");

  @AfterEach
  void deleteAll(TestCluster cluster) {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void kubectlApplyRepairsIt(TestCluster cluster) throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    KeyValues store = new KeyValues(cluster, NAMESPACE);
    SecuredProtocol protocol = new SecuredProtocol(store, NAME);
    String spec =
        "goals: {maxPods: 4}\n  program: {inline: "
            + JsonNodeFactory.instance.textNode(Files.readString(PROGRAM))
            + "}";
    store.apply(NAME, spec);
    store.awaitReady(NAME);
    String blocked = store.activePlan(NAME);
    try (RetryingClient http =
        new RetryingClient(
            new CurlTransport(cluster, 1, List.of("--max-time", "15")),
            List.of("http://" + protocol.serviceAddress()),
            new RetryingClient.Policy(10, 100, false, false))) {
      var _ = http.ask("hold", Map.of("shows", 1, "seats", 2_000_000));
      protocol.await(
          "the view's name",
          () -> protocol.status("conditions[?(@.type==\"Stalled\")].message").contains("on_sale"));

      spec += "\n  requestBudget: {workMillions: 20}";
      store.apply(NAME, spec);
      String budgets = "--output=jsonpath={..env[?(@.name==\"DEDALUS_REQUEST_WORK\")].value}";
      protocol.await(
          "the update of all servers",
          () -> store.kubectl("get", "pods", budgets).strip().equals("20000000 20000000 20000000"));

      store.apply(NAME, spec.replace("2000000", "1000"));
      protocol.await("the corrected plan", () -> !store.activePlan(NAME).equals(blocked));
      store.awaitReady(NAME);
      assertEquals("yes", http.ask("free", Map.of("show", 1)).path("reply").asText());
    }
  }
}

package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Faults around the operator: it reports them, loses nothing, and does not retry in a hot loop. */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class ClusterFaultsIT {
  private static final int SECONDS_MAX = 60;

  /** In a minute, of ten informers that try again. */
  private static final int CONNECTIONS_MAX = 1000;

  private static final String MORE_CPU = "{server: {resources: {requests: {cpu: 75m}}}}\n";

  private final TestCluster cluster;

  ClusterFaultsIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void aQuotaThatKeepsPodsAwayIsNamed() throws Exception {
    try (OperatorFixture fixture = new OperatorFixture(cluster, "quota")) {
      ResourceQuota quota = quota("quota", "pods", "1");
      fixture.client.resource(quota).create();
      fixture
          .client
          .resource(quota)
          .waitUntilCondition(
              found ->
                  found != null && found.getStatus() != null && found.getStatus().getHard() != null,
              SECONDS_MAX,
              TimeUnit.SECONDS);
      for (String set : List.of("echo-router", "echo-server-0")) {
        fixture.client.resource(refusalOfADeletedSet(fixture, set)).create();
      }
      fixture.apply("echo", OperatorFixture.ECHO);
      ProtocolResource waiting =
          fixture.await(
              "echo",
              protocol ->
                  protocol.getStatus().waitingFor() != null
                      && protocol.getStatus().waitingFor().contains("exceeded quota: pods"));
      Condition why = OperatorFixture.condition(waiting, ConditionType.Reconciling);
      assertTrue(why.message().contains(" cannot create a pod: pods \"echo-"), why.message());
      assertFalse(why.message().contains("a deleted quota"), why.message());
      fixture.client.resource(quota).delete();
      fixture.makeReady("echo");
      assertEquals(List.of(), fixture.events("echo", "DriftCorrected"));
      fixture.assertFewRequests(400);
    }
  }

  private static Event refusalOfADeletedSet(OperatorFixture fixture, String set) {
    return new EventBuilder()
        .withNewMetadata()
        .withNamespace(fixture.namespace)
        .withName("stale-" + set)
        .endMetadata()
        .withReason("FailedCreate")
        .withMessage("a deleted quota")
        .withNewInvolvedObject()
        .withKind("StatefulSet")
        .withNamespace(fixture.namespace)
        .withName(set)
        .withUid("deleted")
        .endInvolvedObject()
        .build();
  }

  /** A namespace cannot go because something in it has a finalizer; the protocol is among it. */
  @Test
  void aNamespaceThatIsHalfDeletedIsLeftAlone() throws Exception {
    try (OperatorFixture fixture = new OperatorFixture(cluster, "leaving")) {
      fixture.apply("echo", OperatorFixture.ECHO);
      fixture.makeReady("echo");
      setFinalizers(fixture, List.of("test.dedalus.dev/stays"));
      int before = fixture.writes().size();
      fixture.client.namespaces().withName("leaving").delete();
      fixture
          .client
          .apps()
          .statefulSets()
          .inNamespace("leaving")
          .withName("echo-server-0")
          .waitUntilCondition(set -> set == null, SECONDS_MAX, TimeUnit.SECONDS);
      fixture
          .client
          .services()
          .inNamespace("leaving")
          .withName("echo")
          .waitUntilCondition(set -> set == null, SECONDS_MAX, TimeUnit.SECONDS);
      assertTrue(
          fixture.writes().size() - before < 20,
          "writes: " + fixture.writes().size() + " - " + before);
      setFinalizers(fixture, List.of());
      fixture
          .client
          .namespaces()
          .withName("leaving")
          .waitUntilCondition(space -> space == null, SECONDS_MAX, TimeUnit.SECONDS);
      fixture.assertFewRequests(400);
    }
  }

  private static void setFinalizers(OperatorFixture fixture, List<String> finalizers) {
    fixture
        .client
        .resources(ProtocolResource.class)
        .inNamespace("leaving")
        .withName("echo")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"finalizers\":%s}}".formatted(Serialization.asJson(finalizers)));
  }

  @Test
  void aShortOutageOfTheApiServerCostsNothing() throws Exception {
    survivesOutage("outage", 3);
  }

  /** Long enough for a slow retry loop to show, and for the client's own retries to run out. */
  @Test
  @Tag("slow-operator")
  void anApiServerThatIsAwayForAMinuteCostsNothing() throws Exception {
    survivesOutage("long-outage", 60);
  }

  private void survivesOutage(String namespace, int seconds) throws Exception {
    int port = URI.create(OperatorFixture.config(cluster).getMasterUrl()).getPort();
    try (ApiServerProxy proxy = new ApiServerProxy(port);
        OperatorFixture fixture = new OperatorFixture(cluster, namespace, proxy.port())) {
      fixture.apply("echo", OperatorFixture.ECHO);
      fixture.makeReady("echo");
      StatefulSet before = set(fixture);
      proxy.cut();
      fixture.apply("echo", OperatorFixture.ECHO + "components: " + MORE_CPU);
      assertTrue(proxy.awaitRefusals(1, SECONDS_MAX), "the operator did not notice");
      assertFalse(proxy.awaitRefusals(CONNECTIONS_MAX, seconds), "it runs in circles");
      assertEquals(
          before.getMetadata().getGeneration(), set(fixture).getMetadata().getGeneration());
      proxy.heal();
      fixture.makeReady("echo");
      assertEquals(
          new Quantity("75m"),
          set(fixture)
              .getSpec()
              .getTemplate()
              .getSpec()
              .getContainers()
              .getFirst()
              .getResources()
              .getRequests()
              .get("cpu"));
      assertEquals(List.of(), fixture.events("echo", Reason.Defect.name()));
    }
  }

  private static StatefulSet set(OperatorFixture fixture) {
    return fixture
        .client
        .apps()
        .statefulSets()
        .inNamespace(fixture.namespace)
        .withName("echo-server-0")
        .get();
  }

  private static ResourceQuota quota(String namespace, String what, String hard) {
    return new ResourceQuotaBuilder()
        .withNewMetadata()
        .withName(what)
        .withNamespace(namespace)
        .endMetadata()
        .withNewSpec()
        .addToHard(what, new Quantity(hard))
        .endSpec()
        .build();
  }
}

package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.PodAffinities;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kubernetes' own controller copies the zones of hosts into the slices that the operator reads. */
@NeedsCluster
@Tag("slow-operator")
class ZonesIT {
  private static final String SPEC =
      """
      program: {library: quorum-write}
      durability: {mode: Ephemeral}
      zones: {spread: Required}
      """;

  @Test
  void theStatusFollowsTheZonesOfThePods(TestCluster cluster) throws Exception {
    try (OperatorFixture fixture = new OperatorFixture(cluster, "zones")) {
      fixture.apply("store", SPEC);
      var ready = fixture.makeReady("store");
      assertEquals(
          "ZonesUnknown", OperatorFixture.condition(ready, ConditionType.ZoneRedundant).reason());
      List<String> zones = List.of("a", "b", "b");
      try {
        for (int replica = 0; replica < zones.size(); replica++) {
          bind(fixture, replica, zones.get(replica));
        }
        fixture.awaitEvent("QuorumInOneZone", "zone b runs 2 of the 3 logical nodes of replica");
        fixture.await(
            "store",
            protocol ->
                OperatorFixture.condition(protocol, ConditionType.ZoneRedundant)
                    .reason()
                    .equals(Reason.QuorumInOneZone.name()));
        assertTrue(
            PodAffinities.requiresZone(
                fixture
                    .client
                    .pods()
                    .inNamespace(fixture.namespace)
                    .withName("store-replica-0-0")
                    .get()));
      } finally {
        fixture.client.nodes().withLabel("test", "zones").delete();
      }
    }
  }

  /** Does what the scheduler and a kubelet would do for a replica's pod. */
  private static void bind(OperatorFixture fixture, int replica, String zone) {
    String name = "store-replica-" + replica + "-0";
    String host = "zones-" + replica;
    fixture
        .client
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName(host)
                .addToLabels("test", "zones")
                .addToLabels(PodAffinities.ZONE, zone)
                .endMetadata()
                .build())
        .create();
    var pod = fixture.client.pods().inNamespace(fixture.namespace).withName(name);
    pod.waitUntilCondition(Objects::nonNull, 1, TimeUnit.MINUTES);
    fixture
        .client
        .bindings()
        .inNamespace(fixture.namespace)
        .resource(
            new BindingBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewTarget()
                .withKind("Node")
                .withName(host)
                .endTarget()
                .build())
        .create();
    // The fixture's operator connects to no pod, so nothing is sent to this address.
    String ip = "\"192.0.2." + (replica + 1) + "\"";
    String status = "{\"status\": {\"podIP\": " + ip + ", \"podIPs\": [{\"ip\": " + ip + "}]}}";
    pod.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), status);
  }
}

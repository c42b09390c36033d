package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.decide.ReconcileAction;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes manifests through validate, plan, decide, build and status, without an API server. */
class ManifestToObjectsTest {
  private static final String STORE =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: store}
      spec:
        program: {library: quorum-write}
      """;

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#all")
  @Tag("slow-rewrites")
  void allSamples(String sample) throws IOException {
    aSampleBecomesReadyWithThePlannedPods(sample);
  }

  @Test
  void aManifestBecomesAPlanObjectsAndAReadyStatus() {
    InMemoryProtocol protocol = new InMemoryProtocol(STORE);
    assertEquals(Reason.Planning, reconciling(protocol.status(protocol.decideOnce())));

    ReconcileAction.Apply action = protocol.deploy();
    String plan = action.plan().getMetadata().getName();
    List<String> objects =
        protocol.fetch().objects().stream().map(one -> ObjectKey.of(one).toString()).toList();
    assertEquals(
        List.of(
            "ServiceAccount/store-node",
            "Service/store-peers",
            "Service/store",
            "NetworkPolicy/store-coordinator-part",
            "NetworkPolicy/store-replica-part",
            "NetworkPolicy/store-router",
            "PodDisruptionBudget/store-router",
            "PodDisruptionBudget/store-coordinator-nodes",
            "PodDisruptionBudget/store-replica-nodes",
            "StatefulSet/store-coordinator-0",
            "StatefulSet/store-coordinator-1",
            "StatefulSet/store-replica-0",
            "StatefulSet/store-replica-1",
            "StatefulSet/store-replica-2",
            "StatefulSet/store-router"),
        objects);
    assertEquals(objects, action.plan().getSpec().plan().objects().create());
    assertEquals(List.of(plan), protocol.fetch().planConfigMaps());
    assertEquals("0/6", protocol.status(action).pods());
    assertEquals(Reason.RollingOut, reconciling(protocol.status(action)));

    protocol.makeReady();
    ProtocolStatus ready = protocol.status(protocol.decide());
    assertTrue(ready.trueCondition(ConditionType.Ready).isPresent(), ready::toString);
    assertEquals(plan, ready.activePlan());
    assertEquals("6/6", ready.pods());
    assertEquals(List.of("store.test.svc:8080"), ready.endpoints());
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.operator.Samples#representative")
  void aSampleBecomesReadyWithThePlannedPods(String sample) throws IOException {
    InMemoryProtocol protocol = new InMemoryProtocol(Samples.text(sample));
    ReconcileAction.Apply action = protocol.deploy();
    protocol.makeReady();
    ProtocolStatus status = protocol.status(action);
    int pods = action.plan().getSpec().plan().predicted().pods();
    assertEquals(pods + "/" + pods, status.pods());
    assertTrue(status.trueCondition(ConditionType.Ready).isPresent(), status::toString);
  }

  private static Reason reconciling(ProtocolStatus status) {
    return Reason.valueOf(status.trueCondition(ConditionType.Reconciling).orElseThrow().reason());
  }
}

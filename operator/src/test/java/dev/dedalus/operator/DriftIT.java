package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.ServiceResource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Someone else changes what is the operator's. */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DriftIT {
  private OperatorFixture fixture;

  @BeforeAll
  void start(TestCluster cluster) {
    fixture = new OperatorFixture(cluster, "drift");
    fixture.apply("echo", OperatorFixture.ECHO);
    fixture.makeReady("echo");
  }

  @AfterAll
  void stop() {
    fixture.close();
  }

  @Test
  void aChangedFieldIsPutRightAndSaidSo() throws Exception {
    var set = fixture.client.apps().statefulSets().inNamespace("drift").withName("echo-server-0");
    set.edit(found -> {
      found.getSpec().setReplicas(3);
      return found;
    });
    set.waitUntilCondition(found -> found.getSpec().getReplicas() == 1, 60, TimeUnit.SECONDS);
    fixture.awaitEvent("DriftCorrected", "StatefulSet/echo-server-0");
  }

  @Test
  void aDeletedObjectComesBack() throws Exception {
    ServiceResource<Service> peers = service("echo-peers");
    String before = peers.get().getMetadata().getUid();
    peers.delete();
    peers.waitUntilCondition(
        found -> found != null && !found.getMetadata().getUid().equals(before),
        60,
        TimeUnit.SECONDS);
    fixture.awaitEvent("DriftCorrected", "Service/echo-peers");
  }

  @Test
  void aFieldThatSomeoneElseAppliesIsReportedAndLeft() throws InterruptedException {
    Service theirs =
        new ServiceBuilder()
            .withNewMetadata()
            .withName("echo")
            .withNamespace("drift")
            .endMetadata()
            .withNewSpec()
            .withType("NodePort")
            .endSpec()
            .build();
    fixture.client.resource(theirs).fieldManager("gitops").forceConflicts().serverSideApply();
    Condition degraded = fixture.await("echo", ConditionType.Degraded, Reason.FieldConflict);
    assertEquals("Service/echo: .spec.type, which gitops also sets", degraded.message());
    int before = fixture.writes().size();
    fixture.awaitReconcile(() -> fixture.touch("echo-peers"));
    assertEquals(List.of(), fixture.writes().subList(before, fixture.writes().size()));
    assertEquals("NodePort", service("echo").get().getSpec().getType());
  }

  @Test
  void anObjectThatTheSpecAddsIsNoDriftUntilItIsDeleted(TestCluster cluster) throws Exception {
    String spec = "program: {library: quorum-write}\n";
    String backup =
        "backup: {schedule: '0 0 29 2 *', destination: {url: 's3://backups/', endpoint:"
            + " 'https://store.invalid', secretName: s3}}\n";
    try (OperatorFixture own = OperatorFixture.unique(cluster, "drift")) {
      var policy =
          own.client
              .network()
              .networkPolicies()
              .inNamespace(own.namespace)
              .withName("store-backup-ingress");
      own.apply("store", spec);
      own.await("store", protocol -> protocol.getStatus().activePlan() != null);
      own.client
          .resource(own.plan(own.protocol("store").getStatus().activePlan()))
          .waitUntilCondition(plan -> plan.getStatus().complete(), 60, TimeUnit.SECONDS);

      long generation = own.apply("store", spec + backup).getMetadata().getGeneration();
      own.await("store", protocol -> protocol.getStatus().observedGeneration() == generation);
      assertNotNull(policy.get());
      assertEquals(List.of(), own.events("store", "DriftCorrected"));

      policy.delete();
      own.awaitEvent("DriftCorrected", "NetworkPolicy/store-backup-ingress");
    }
  }

  private ServiceResource<Service> service(String name) {
    return fixture.client.services().inNamespace("drift").withName(name);
  }
}

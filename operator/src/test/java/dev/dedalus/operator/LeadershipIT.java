package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Who leads, of the processes that are deployed. */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LeadershipIT {
  private static final int HEAP = 128;
  private static final int SECONDS_MAX = 60;
  private static final String LOST = "the lease is lost";

  private final TestCluster cluster;
  private OperatorFixture fixture;

  LeadershipIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** For our definitions. */
  @BeforeAll
  void start() {
    fixture = new OperatorFixture(cluster, "leadership");
    fixture.stopOperator();
  }

  @AfterAll
  void stop() {
    fixture.close();
  }

  @Test
  void whoLosesItsLeaseEndsAtOnceAndWhoHasAnotherGoesOn() throws Exception {
    try (OperatorProcess robbed = start("robbed", "first");
        OperatorProcess other = start("other", "second")) {
      awaitHolder("second", "other");
      awaitHolder("first", "robbed")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              """
              {"spec": {"holderIdentity": "robber", "renewTime": "2100-01-01T00:00:00.000000Z"}}
              """);
      assertEquals(1, robbed.awaitEnd());
      assertTrue(robbed.log().contains(LOST), robbed.log());

      other.stop();
      assertNotEquals(1, other.awaitEnd(), "it gives its lease up in order");
      assertFalse(other.log().contains(LOST), other.log());
      awaitHolder("second", "");
      awaitHolder("first", "robber");
    }
  }

  private OperatorProcess start(String pod, String lease) throws IOException {
    return OperatorProcess.start(
        cluster.kubeconfig(),
        pod,
        HEAP,
        Map.of("DEDALUS_LEASE_NAME", lease, OperatorProcess.NAMESPACES, fixture.namespace));
  }

  private Resource<Lease> awaitHolder(String name, String holder) {
    Resource<Lease> lease = fixture.client.leases().inNamespace("default").withName(name);
    lease.waitUntilCondition(
        found -> found != null && holder.equals(found.getSpec().getHolderIdentity()),
        SECONDS_MAX,
        TimeUnit.SECONDS);
    return lease;
  }
}

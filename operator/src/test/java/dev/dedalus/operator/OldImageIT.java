package dev.dedalus.operator;

import static dev.dedalus.operator.VolumeFixture.NAME;
import static dev.dedalus.operator.VolumeFixture.assertContains;
import static dev.dedalus.operator.VolumeFixture.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A migration to a plan that the node image cannot read. */
@NeedsCluster
@Tag("slow-operator")
class OldImageIT {
  private static final String CRASH_LOOP =
      """
      {"status": {"containerStatuses": [{"name": "node", "image": "dedalus/node:test", "imageID": "",
        "ready": false, "started": false, "restartCount": 2,
        "lastState": {"terminated": {"exitCode": 1}}}]}}
      """;

  @Test
  void theNewNodesAreRemovedUntilTheOperatorHasAnotherImage(TestCluster cluster) {
    try (VolumeFixture volumes = new VolumeFixture(cluster, "old-image")) {
      OperatorFixture operator = volumes.operator;
      String plan = volumes.run(spec(6, ""));
      Map<String, String> pods = volumes.podUids();
      operator.apply(NAME, spec(8, ""));
      volumes.await(Pod.class, all -> all.stream().anyMatch(OldImageIT::isNew));
      Pod first =
          volumes.list(Pod.class).stream().filter(OldImageIT::isNew).findFirst().orElseThrow();

      operator
          .client
          .resource(first)
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON_MERGE), CRASH_LOOP);

      assertContains(
          volumes.await(ConditionType.Stalled, Reason.NodeImageTooOld), "dedalus/node:test");
      volumes.await(Pod.class, all -> all.stream().noneMatch(OldImageIT::isNew));
      assertEquals(pods, volumes.podUids());
      assertEquals(plan, volumes.active());

      operator.stopOperator();
      operator.startOperator("dedalus/node:newer");

      String next = operator.makeReady(NAME).getStatus().activePlan();
      assertNotEquals(plan, next);
      assertEquals("dedalus/node:newer", operator.plan(next).getSpec().current().nodeImage());
    }
  }

  private static boolean isNew(Pod pod) {
    return pod.getMetadata().getLabels().containsKey(ObjectLabels.MOVE);
  }
}

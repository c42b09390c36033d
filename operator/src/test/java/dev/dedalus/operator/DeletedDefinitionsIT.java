package dev.dedalus.operator;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The CRDs are deleted and installed again while the operator runs. */
@NeedsCluster
@Isolated("deletes the CRDs that all tests share")
class DeletedDefinitionsIT {
  private static final int SECONDS_MAX = 60;

  @Test
  void aDefinitionThatIsDeletedAndComesBackIsUsedAgain(TestCluster cluster) throws Exception {
    try (OperatorFixture fixture = new OperatorFixture(cluster, "undefined")) {
      fixture.apply("echo", OperatorFixture.ECHO);
      fixture.makeReady("echo");
      Definitions.delete(fixture.client);
      fixture
          .client
          .apps()
          .statefulSets()
          .inNamespace("undefined")
          .withName("echo-server-0")
          .waitUntilCondition(set -> set == null, SECONDS_MAX, TimeUnit.SECONDS);
      Definitions.install(fixture.client);
      fixture.apply("echo", OperatorFixture.ECHO);
      fixture.makeReady("echo");
      fixture.assertFewRequests(1000);
    }
  }
}

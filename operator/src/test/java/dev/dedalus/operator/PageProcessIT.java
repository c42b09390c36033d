package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The deployed process serves the page, and finds protocols by the rights of its client. */
@NeedsCluster
@Isolated("its operator watches all namespaces")
class PageProcessIT {
  private static final int HEAP = 128;

  private final TestCluster cluster;

  PageProcessIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void aProtocolIsListedAndHasAPicture() throws Exception {
    Map<String, String> lease = Map.of("DEDALUS_LEASE_NAME", "shown");
    try (OperatorFixture fixture = new OperatorFixture(cluster, "shown")) {
      fixture.stopOperator();
      try (OperatorProcess operator =
          OperatorProcess.start(cluster.kubeconfig(), "shown", HEAP, lease)) {
        fixture.apply("echo", OperatorFixture.ECHO);
        operator.await("/ui/picture.json", "\"protocol\":\"echo\"");
        operator.await("/ui/shown/echo/picture.json", "\"name\":\"server-0-0\"");
        assertTrue(operator.get("/ui/").startsWith("<!doctype html>"));
      }
    }
  }
}

package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What the page of metrics names is what the deployed process serves. */
@NeedsCluster
class MetricsPageIT {
  private static final Pattern NAME = Pattern.compile("`([a-z]+_[a-z_]*)`");
  private static final Pattern SERVED = Pattern.compile("(?m)^([a-z_0-9]+)[ {]");
  private static final int HEAP = 128;

  /** Only a protocol with a schedule has the metrics of backups. */
  private static final String BACKUP =
      "backup: {schedule: '0 0 29 2 *', destination:"
          + " {url: 's3://backups/', endpoint: 'https://store.invalid', secretName: s3}}";

  private final TestCluster cluster;

  MetricsPageIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void thePageHasWhatIsServed() throws Exception {
    Map<String, String> variables =
        Map.of("DEDALUS_LEASE_NAME", "measured", OperatorProcess.NAMESPACES, "measured");
    try (OperatorFixture fixture = new OperatorFixture(cluster, "measured")) {
      fixture.stopOperator();
      try (OperatorProcess operator =
          OperatorProcess.start(cluster.kubeconfig(), "measured", HEAP, variables)) {
        fixture.apply(
            "echo", OperatorFixture.ECHO.replace("durability: {mode: Ephemeral}", BACKUP));
        fixture.makeReady("echo");
        SortedSet<String> described = names(NAME, MetricsPageTest.operatorPart());
        for (String name : described) {
          // A meter can appear after the status has been written.
          operator.await("/q/metrics", "\n" + name);
        }
        SortedSet<String> served = names(SERVED, operator.get("/q/metrics"));
        for (String name : served) {
          assertTrue(described.stream().anyMatch(name::startsWith), name + " is not described");
        }
      }
    }
  }

  private static SortedSet<String> names(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .filter(name -> name != null && !name.startsWith("_"))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}

package dev.dedalus.inputs;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.plan.Plan;
import dev.dedalus.syntax.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Pins the plans whose speed-ups the README quotes. A figure holds only for the plan that was
 * measured. The comparison with etcd runs the unoptimized program, so it depends on no search. In
 * tier 1, {@code ShardChoiceTest} pins the plans of {@code kv} without a full search.
 */
class MeasuredPlansTest {
  @Test
  @Tag("slow-rewrites")
  void kvOn24Pods() throws IOException {
    assertShape(
        "kv-sharded", 24, "pods 24, shards 4, routers 2, proposer 2, acceptor 2, replica 4");
  }

  @Test
  @Tag("slow-rewrites")
  void kvOn48Pods() throws IOException {
    assertShape(
        "kv-sharded", 48, "pods 48, shards 8, routers 4, proposer 4, acceptor 4, replica 8");
  }

  @Test
  void voting() throws IOException {
    assertShape("voting", 26, "pods 25, shards 1, routers 4, leader 12, participant 3");
  }

  @Test
  @Tag("slow-rewrites")
  void twoPhaseCommit() throws IOException {
    assertShape(
        "benchmark-twopc", 46, "pods 46, shards 1, routers 4, coordinator 24, participant 6");
  }

  private static void assertShape(String sample, int maxPods, String shape) throws IOException {
    String text =
        Files.readString(Path.of("samples", sample + ".yaml"))
            .replaceFirst("maxPods: \\d+", "maxPods: " + maxPods);
    ReadResult reading = ManifestInputs.read(new SourceText(sample + ".yaml", text));
    Plan plan =
        PlanningOutcome.search(reading, reading.inputs().orElseThrow()).plan().orElseThrow();
    String partitions =
        plan.placement().parts().stream()
            .map(part -> part.name() + " " + part.partitions())
            .collect(joining(", "));
    assertEquals(
        shape,
        "pods %d, shards %d, routers %d, %s"
            .formatted(
                plan.predicted().pods(), plan.placement().shards(), plan.routers(), partitions),
        "the plan has changed: measure it again, and update the README and docs/reference/performance.md");
  }
}

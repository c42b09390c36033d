package dev.dedalus.cli.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedObjects;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.crds.resource.PlanSpec.Predicted;
import dev.dedalus.crds.resource.PlannedSharding;
import dev.dedalus.plan.ShardScheme;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PlanDiffTableTest {
  private static PlannedPart part(String name, int instances, int partitions) {
    return new PlannedPart(
        name, "c", instances, partitions, 0, Map.of(), List.of(), 1, null, null, null);
  }

  private static PlanContent plan(double throughput, PlannedObjects objects, PlannedPart... parts) {
    return plan(null, throughput, objects, parts);
  }

  private static PlanContent plan(
      @Nullable PlannedSharding sharding,
      double throughput,
      PlannedObjects objects,
      PlannedPart... parts) {
    return new PlanContent(
        "h",
        "n",
        "p",
        List.of(),
        sharding,
        "image",
        List.of(parts),
        1,
        1,
        List.of(),
        List.of("split store"),
        List.of(),
        new Predicted(throughput, "store", 0, 4),
        List.of(),
        objects,
        "holds",
        null,
        null,
        null,
        null,
        null,
        null);
  }

  @Test
  void warnsOnlyAboutAPlanThatAddsShards() {
    PlannedObjects none = new PlannedObjects(List.of(), List.of(), List.of());
    PlanContent whole = plan(1000, none, part("store", 3, 1));
    PlanContent sharded =
        plan(new PlannedSharding(8, ShardScheme.HASH, Map.of()), 2000, none, part("store", 3, 2));

    String split = PlanDiffTable.of("p", Optional.of(whole), sharded);

    assertTrue(split.matches("(?s).*\\n  shards +1 +8\\n.*never falls.*at least 8\\n.*"), split);
    assertFalse(PlanDiffTable.of("p", Optional.of(sharded), sharded).contains("never falls"));
  }

  /** The running plan is from an operator that recorded no hashes of the rules. */
  @Test
  void warnsAboutChangedRulesWithoutALogPosition() throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    PlannedObjects none = new PlannedObjects(List.of(), List.of(), List.of());
    ObjectNode json = mapper.valueToTree(plan(1000, none, part("store", 3, 1)));
    json.withObject("/components/0").put("logs", true).put("component", "store");
    Optional<PlanContent> running = Optional.of(mapper.treeToValue(json, PlanContent.class));
    json.withObject("/replication/unpositioned").put("store", "hash");
    PlanContent scaled = mapper.treeToValue(json, PlanContent.class);
    PlanContent changed = mapper.treeToValue(json.put("program", "other"), PlanContent.class);

    assertFalse(PlanDiffTable.of("p", running, scaled).contains("warning"));
    assertTrue(
        PlanDiffTable.of("p", running, changed).contains("  warning: the rules change in store,"));
  }

  @Test
  void comparesWithWhatRuns() {
    PlanContent active =
        plan(1000, new PlannedObjects(List.of(), List.of(), List.of()), part("store", 3, 1));
    PlanContent proposed =
        plan(
            2500,
            new PlannedObjects(
                List.of("StatefulSet/p-sender-0"), List.of("StatefulSet/p-store-0"), List.of()),
            part("store", 3, 2),
            part("sender", 1, 4));
    assertEquals(
        """
        p-new waits for approval

          what                    now   then
          requests/s predicted  1,000  2,500
          pods                      4      4
          routers                   1      1
          nodes of sender           -      4
          nodes of store        3 x 1  3 x 2
          step: split store

        1 to create
          + StatefulSet/p-sender-0

        1 to change
          ~ StatefulSet/p-store-0

        0 to delete
        """,
        PlanDiffTable.of("p-new", Optional.of(active), proposed));
  }
}

package dev.dedalus.admin.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PlanOutlineTest {
  @Test
  void saysWhatThePlanSays() {
    Plan plan = SamplePlans.planned("benchmark/voting", 7);
    PlanOutline outline = PlanOutline.read(PlanJson.write(plan)).orElseThrow();
    assertEquals(plan.hash(), outline.hash());
    assertEquals(plan.predicted().throughputPerSecond(), outline.throughputPerSecond());
    assertEquals(plan.predicted().busiest(), outline.busiest());
    assertEquals(plan.predicted().pods(), outline.pods());
    assertEquals(
        plan.placement().nodes().stream()
            .map(PhysicalNode::name)
            .collect(Collectors.toCollection(TreeSet::new)),
        new TreeSet<>(outline.partOfNode().keySet()));
    assertTrue(outline.routes().contains(new PlanOutline.Route("command", "router", "leader")));
    assertTrue(outline.routes().contains(new PlanOutline.Route("committed", "leader", "router")));
    assertEquals(false, outline.asWritten());
    assertEquals(1, outline.shards());
  }

  @Test
  void shardsAreReadFromThePlan() {
    Plan plan = SamplePlans.planned("chain", 12);
    PlanOutline outline = PlanOutline.read(PlanJson.write(plan)).orElseThrow();
    assertTrue(outline.shards() > 1);
    assertEquals(plan.placement().shards(), outline.shards());
  }

  @Test
  void theProgramAsWrittenIsKnown() {
    Plan plan = SamplePlans.written("benchmark/voting");
    assertTrue(PlanOutline.read(PlanJson.write(plan)).orElseThrow().asWritten());
  }

  @Test
  void whatIsNoPlanHasNone() {
    assertEquals(Optional.empty(), PlanOutline.read("{}"));
    assertEquals(Optional.empty(), PlanOutline.read("{\"hash\": "));
  }
}

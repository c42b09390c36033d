package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.dedalus.operator.plan.UnsafePlan;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NeedsCluster
@Tag("slow-operator")
class UnsafePlanIT {
  @Test
  void aRunningPlanStaysAndIsReported(TestCluster cluster) throws Exception {
    UnsafePlan unsafe = UnsafePlan.read();
    try (OperatorFixture operator = OperatorFixture.unique(cluster, "unsafe-plan")) {
      operator.stopOperator();
      operator.search = unsafe.search();
      operator.startOperator();
      operator.apply(
          "ages",
          "{goals: {maxPods: 4}, access: {from: [{podSelector: {}}]}, program: {inline: %s}}"
              .formatted(new TextNode(unsafe.plan().programText())));
      String active = operator.makeReady("ages").getStatus().activePlan();
      operator.stopOperator();
      operator.client.v1().events().inNamespace(operator.namespace).delete();

      operator.search = PlanCache::plan;
      operator.startOperator();
      operator.awaitEvent("PlanUnsafe", unsafe.plan().warning().orElseThrow());
      assertEquals(active, operator.makeReady("ages").getStatus().activePlan());
      assertEquals(
          List.of(active),
          operator.plans().stream().map(plan -> plan.getMetadata().getName()).toList());
    }
  }
}

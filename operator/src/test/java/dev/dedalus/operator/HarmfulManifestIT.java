package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.plan.HarmfulFunction;
import dev.dedalus.operator.plan.HarmfulFunction.Harm;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The packaged operator beside programs that its planner process does not survive. */
@NeedsCluster
@Tag("slow-operator")
class HarmfulManifestIT {
  private static final String NAMESPACE = "harmful";

  @Test
  void onlyTheHarmfulProtocolStalls(TestCluster cluster) throws Exception {
    try (var fixture = new OperatorFixture(cluster, NAMESPACE)) {
      fixture.stopOperator();
      try (var operator = OperatorProcess.startWithFunctions(cluster.kubeconfig(), NAMESPACE)) {
        operator.await(log -> log.contains("this operator is now the leader"));
        fixture.apply("greedy", HarmfulFunction.spec(Harm.ALLOCATE));
        fixture.await("greedy", ConditionType.Stalled, Reason.PlanningOutOfMemory);
        fixture.apply("echo", OperatorFixture.ECHO);
        fixture.makeReady("echo");

        ProcessHandle planner = block(fixture, operator, "edited");
        fixture.apply("edited", HarmfulFunction.spec(Harm.BLOCK) + "paused: true\n");
        awaitExit(planner);

        planner = block(fixture, operator, "deleted");
        fixture.client.resource(fixture.protocol("deleted")).delete();
        awaitExit(planner);

        String metrics = operator.get("/q/metrics");
        assertTrue(metrics.contains("dedalus_operator_plans_failed_total 1.0"), metrics);
        planner = block(fixture, operator, "orphaned");
        operator.kill();
        awaitExit(planner);
      }
    }
  }

  /** Returns the planner process once it is in a call that never returns. */
  private static ProcessHandle block(OperatorFixture fixture, OperatorProcess operator, String name)
      throws Exception {
    int earlier = operator.log().length();
    fixture.apply(name, HarmfulFunction.spec(Harm.BLOCK));
    operator.await(log -> log.indexOf("harm: BLOCK", earlier) >= 0);
    return operator.planner().orElseThrow();
  }

  private static void awaitExit(ProcessHandle process) throws Exception {
    process.onExit().get(2, TimeUnit.MINUTES);
  }
}

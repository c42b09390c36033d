package dev.dedalus.operator.scale;

import static dev.dedalus.operator.scale.ScalingScenario.CAPACITY;
import static dev.dedalus.operator.scale.ScalingScenario.NO_LIMITS;
import static dev.dedalus.operator.scale.ScalingScenario.SMALL_NODES;
import static dev.dedalus.operator.scale.ScalingScenario.SMALL_ROUTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.encoding.Json;
import dev.dedalus.operator.status.Kstatus;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The condition {@code GoalMet} of a fixed throughput, with the metrics of {@link ReferenceLoad}.
 */
class GoalMetTest {
  private static ScalingScenario withGoal(double perSecond, String fields) {
    return new ScalingScenario(goal(perSecond), fields);
  }

  private static String goal(double perSecond) {
    return "throughput: " + Math.round(perSecond);
  }

  @Test
  void aConfirmedGoalStaysConfirmedUntilTheSpecChanges() {
    ReferenceLoad leader = ReferenceLoad.of("unlimited", 64, "leader");
    ScalingScenario store = withGoal(1.5 * leader.replies(), NO_LIMITS);
    store.load.run = "unlimited";
    store.assertGoal("Unknown", Reason.Measuring);
    store.offer(ReferenceLoad.of("unlimited", 1, "leader").replies(), 4);
    store.assertGoal("Unknown", Reason.LoadTooLow);

    store.offer(leader.replies(), 4);
    String message = store.assertGoal("True", Reason.CapacitySufficient);
    store.offer(0, 15);
    assertEquals(message, store.assertGoal("True", Reason.CapacitySufficient));

    store.edit(goal(1.5 * leader.replies()), SMALL_ROUTERS);
    store.offer(0, 6);
    store.assertGoal("Unknown", Reason.LoadTooLow);
  }

  @Test
  void aMissedGoalNamesItsBottleneckAndLeavesTheProtocolHealthy() {
    ScalingScenario store = withGoal(2 * CAPACITY, SMALL_NODES);
    store.offer(2 * CAPACITY, 4);

    String message = store.assertGoal("False", Reason.NodesSaturated);
    assertTrue(message.startsWith("a node of store is saturated; raise its CPU limit"), message);
    assertTrue(store.status().trueCondition(ConditionType.Ready).isPresent());
    assertEquals("Current", Kstatus.of(store.status(), 1));
    assertEquals(1, store.sizes.size());

    store.offer(0, 4);
    store.assertGoal("False", Reason.NodesSaturated);
    store.offer(0, 4);
    store.assertGoal("Unknown", Reason.LoadTooLow);
  }

  @Test
  void theOfferedPatchMeetsTheGoal() throws Exception {
    double goal = 1.2 * CAPACITY;
    ScalingScenario store = withGoal(goal, SMALL_NODES);
    store.offer(goal, 4);
    String message = store.assertGoal("False", Reason.NodesSaturated);
    JsonNode patch = Json.MAPPER.readTree(message.replaceAll(".* the patch (\\S+) .*", "$1"));
    assertEquals(1, store.sizes.size());

    store.edit(goal(goal), SMALL_NODES + ", plan: " + patch.at("/spec/plan"));
    store.offer(goal, 4);

    assertEquals(goal, store.load.served());
    assertTrue(store.partitions() <= 4, store.size());
    store.assertGoal("True", Reason.CapacitySufficient);
  }

  @Test
  void requestsThatGet507MissTheGoal() {
    ScalingScenario store = withGoal(100, NO_LIMITS);
    store.load.run = "unlimited";
    store.offer(500, 4);
    store.assertGoal("True", Reason.CapacitySufficient);

    store.load.answers = 0.9;
    store.offer(500, 2);

    String message = store.assertGoal("False", Reason.StorageFull);
    assertTrue(message.contains("used 90% of"), message);
  }

  @Test
  void theNamedNumberOfRoutersMeetsTheGoal() {
    double goal = ReferenceLoad.of("unlimited", 256, "router").replies();
    ScalingScenario store = withGoal(goal, SMALL_ROUTERS);
    store.load.run = "unlimited";
    store.offer(goal, 4);

    String message = store.assertGoal("False", Reason.RoutersSaturated);
    assertTrue(message.contains("raise spec.access.routers.min"), message);
    int needed = Integer.parseInt(message.replaceAll(".* (\\d+) routers are needed.*", "$1"));
    store.edit(goal(goal), ScalingScenario.smallRouters(needed, needed));
    store.offer(goal, 12);
    store.assertGoal("True", Reason.CapacitySufficient);
  }

  @Test
  void routersForKeyedRequestsBecomeHomes() {
    double goal = 0.8 * ReferenceLoad.of("unlimited", 256, "router").replies();
    ScalingScenario store = withGoal(goal, SMALL_ROUTERS);
    store.load.run = "unlimited";
    store.load.isKeyed = true;
    store.offer(goal, 4);
    String three = ScalingScenario.smallRouters(3, 3);
    store.edit(goal(goal), three);
    store.offer(goal, 12);
    String message = store.assertGoal("False", Reason.RoutersSaturated);
    assertTrue(message.contains("mark these requests as keyed"), message);

    store.edit(
        goal(goal), three + ", workload: {transport: Http, requests: [{name: put, keyed: true}]}");
    store.offer(goal, 4);

    store.assertGoal("True", Reason.CapacitySufficient);
  }

  @Test
  void neitherIdlenessNorVaryingFiguresNorARestartWriteTheStatus() {
    for (ScalingScenario store :
        new ScalingScenario[] {
          withGoal(100, SMALL_NODES), ScalingScenario.autoscaled(SMALL_NODES)
        }) {
      store.offer(200, 4);
      assertTrue(store.status().trueCondition(ConditionType.GoalMet).isPresent());
      int changes = store.statusChanges;

      store.offer(400, 4);
      store.offer(0, 15);
      store.restartOperator();
      store.offer(0, 15);

      assertEquals(changes, store.statusChanges);
    }
  }

  @Test
  void aBudgetIsNoGoalToMeasure() {
    ScalingScenario store = new ScalingScenario("maxPods: 4", NO_LIMITS);
    store.offer(CAPACITY, 4);

    assertEquals(Optional.empty(), store.status().condition(ConditionType.GoalMet));
    assertEquals(Optional.empty(), Autoscaler.samplePeriod(store.protocol.fetch().protocol()));
  }
}

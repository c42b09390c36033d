package dev.dedalus.operator.scale;

import static dev.dedalus.operator.scale.ScalingScenario.AUTOSCALE;
import static dev.dedalus.operator.scale.ScalingScenario.CAPACITY;
import static dev.dedalus.operator.scale.ScalingScenario.NO_LIMITS;
import static dev.dedalus.operator.scale.ScalingScenario.SMALL_NODES;
import static dev.dedalus.operator.scale.ScalingScenario.SMALL_ROUTERS;
import static dev.dedalus.operator.scale.ScalingScenario.autoscaled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The decisions of the autoscaler, from the metrics of {@link ReferenceLoad}. */
class AutoscalingTest {
  private static final String FIRST = "1s 1p";

  @Test
  void fourClientsThatUseAllTheCpuCauseNoSplit() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.offer(ReferenceLoad.of("limited", 4, "leader").replies(), 15);

    assertEquals(List.of(FIRST), store.sizes);
    store.assertGoal("True", Reason.KeepingUp);
  }

  @Test
  void aBurstOfOneMinuteCausesNoSplit() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.offer(0, 3);
    store.offer(2 * CAPACITY, 1);
    store.offer(0, 5);

    assertEquals(List.of(FIRST), store.sizes);
  }

  @Test
  void aHotKeyCausesNoSplit() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.load.hotShare = 0.9;
    store.offer(2 * CAPACITY, 10);

    assertEquals(List.of(FIRST), store.sizes);
    String message = store.assertGoal("False", Reason.HotKey);
    assertTrue(message.contains("one partition would keep 95% of them"), message);
  }

  @Test
  void aColdJvmCausesNoSplit() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.load.run = "cold";
    store.offer(2 * CAPACITY, 10);

    assertEquals(List.of(FIRST), store.sizes);
    store.assertGoal("Unknown", Reason.Measuring);
  }

  @Test
  void aStarvedNodeCausesNoSplit() {
    // The limit of the run then stands for a host that gives the pod a quarter of a core.
    ScalingScenario store = autoscaled(NO_LIMITS);
    store.offer(2 * CAPACITY, 10);

    assertEquals(List.of(FIRST), store.sizes);
    store.assertGoal("Unknown", Reason.CpuStarved);
  }

  @Test
  void aSlowDiskCausesNoSplit() {
    ScalingScenario store = autoscaled(NO_LIMITS);
    store.load.run = "slow-disk";
    store.offer(2 * CAPACITY, 10);

    assertEquals(List.of(FIRST), store.sizes);
    store.assertGoal("Unknown", Reason.SlowDisk);
  }

  @Test
  void saturatedNodesSplitOnceAndShrinkAfterTenQuietMinutes() {
    ScalingScenario store = split();
    assertEquals(1.05 * CAPACITY, store.load.served());
    store.assertGoal("True", Reason.KeepingUp);

    store.offer(10, 10);
    assertEquals(2, store.sizes.size());
    store.offer(10, 5);
    assertEquals("2s 1p", store.size());
  }

  @Test
  void aSuddenDropIsFollowedInOneMigration() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.offer(100 * CAPACITY, 6);
    assertEquals("4s 4p", store.size());
    store.sizes.clear();

    store.offer(0, 30);
    assertEquals(List.of("4s 4p", "4s 1p"), store.sizes);
  }

  /** Returns a protocol whose nodes have split once. */
  private static ScalingScenario split() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.offer(1.05 * CAPACITY, 12);
    assertEquals(List.of(FIRST, "2s 2p"), store.sizes);
    return store;
  }

  @Test
  void eachStepAtMostDoublesAndMaxShardsEndsTheGrowth() {
    ScalingScenario store =
        new ScalingScenario("autoscale: {minPods: 4, maxPods: 40, maxShards: 4}", SMALL_NODES);
    store.offer(100 * CAPACITY, 20);

    assertEquals(List.of(FIRST, "2s 2p", "4s 4p"), store.sizes);
    String message = store.assertGoal("False", Reason.NodesSaturated);
    assertTrue(message.contains("raise maxShards"), message);
  }

  @Test
  void nothingShrinksWhileRequestsTimeOutOrAPodIsSilentOrDataNeedsThePods() {
    ScalingScenario store = split();
    store.load.timeoutsPerSecond = 0.1;
    store.offer(10, 15);
    store.assertGoal("Unknown", Reason.RequestsFailing);
    store.load.timeoutsPerSecond = 0;
    store.load.isSilent = pod -> pod.getMetadata().getName().endsWith("-1");
    store.offer(10, 15);
    store.assertGoal("Unknown", Reason.MetricsUnavailable);
    store.load.isSilent = _ -> false;
    store.load.data = 0.8;
    store.offer(10, 15);

    assertEquals(2, store.sizes.size(), store.sizes::toString);
  }

  @Test
  void aSilentFollowerDoesNotPreventASplit() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.load.isSilent = pod -> pod.getMetadata().getName().endsWith("store-2-0");
    store.offer(1.05 * CAPACITY, 6);

    assertEquals("2s 2p", store.size());
  }

  @Test
  void growthThatDidNotHelpStopsUntilTheLoadChanges() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.load.hasHiddenSkew = true;
    store.offer(3 * CAPACITY, 15);
    store.restartOperator();
    store.offer(3 * CAPACITY, 10);

    assertEquals(List.of(FIRST, "2s 2p"), store.sizes);
    store.assertGoal("False", Reason.ScalingIneffective);

    store.load.hasHiddenSkew = false;
    store.offer(3 * CAPACITY, 3);
    assertEquals(4, store.status().shards());
  }

  @Test
  void anObsoleteProposalIsWithdrawn() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.edit(AUTOSCALE, SMALL_NODES + ", plan: {approval: Manual}");
    store.offer(2 * CAPACITY, 15);
    assertNotNull(store.status().proposedPlan());

    store.offer(10, 13);
    assertNull(store.status().proposedPlan());
    assertEquals(List.of(FIRST), store.sizes);
    assertTrue(store.status().trueCondition(ConditionType.Ready).isPresent());
  }

  @Test
  void aProposalToShrinkIsWithdrawnWhenTheLoadReturns() {
    ScalingScenario store = split();
    store.edit(AUTOSCALE, SMALL_NODES + ", plan: {approval: Manual}");
    store.offer(10, 15);
    assertNotNull(store.status().proposedPlan());

    store.offer(1.05 * CAPACITY, 2);
    assertNull(store.status().proposedPlan());
  }

  @Test
  void saturatedRoutersGetMoreRoutersWithoutAMigration() {
    ScalingScenario store = autoscaled(SMALL_ROUTERS);
    store.load.run = "unlimited";
    String plan = store.status().activePlan();
    store.offer(Double.MAX_VALUE, 2);
    double demand = 1.1 * store.load.served();

    store.offer(demand, 20);
    assertEquals(demand, store.load.served());
    store.assertGoal("True", Reason.KeepingUp);
    store.offer(10, 15);

    assertEquals(List.of(1, 2, 1), store.routers);
    assertEquals(plan, store.status().activePlan());
  }

  @Test
  void routersThatReceiveNoLoadAreNotMultiplied() {
    ScalingScenario store = autoscaled(SMALL_ROUTERS);
    store.load.run = "unlimited";
    store.load.hasOneConnection = true;
    store.offer(Double.MAX_VALUE, 20);

    assertEquals(List.of(1, 2), store.routers);
    String message = store.assertGoal("False", Reason.RoutersSaturated);
    assertTrue(message.contains("more connections"), message);
  }

  @Test
  void theLimitOnRoutersIsNamedWithTheNumberThatIsNeeded() {
    ScalingScenario store = autoscaled(ScalingScenario.smallRouters(1, 2));
    store.load.run = "unlimited";
    store.offer(Double.MAX_VALUE, 15);

    assertEquals(List.of(1, 2), store.routers);
    String message = store.assertGoal("False", Reason.RoutersSaturated);
    assertTrue(
        message.matches(".*raise spec.access.routers.max .* 3 routers are needed.*"), message);
  }

  @Test
  void growingDataGetsPartitionsBeforeItsQuotaIsExceeded() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    store.load.data = 0.75;
    store.offer(10, 5);
    assertEquals(List.of(FIRST), store.sizes, "constant data causes no migration");

    for (int minute = 1; minute <= 50; minute++) {
      store.load.data = 0.75 + 0.02 * minute;
      store.offer(10, 1);
      assertTrue(store.load.data < store.partitions());
    }
    store.offer(10, 15);
    assertEquals(List.of(FIRST, "2s 2p", "4s 4p"), store.sizes);
  }

  @Test
  void storedAnswersGetPartitionsBeforeTheirBudgetIsExceeded() {
    ScalingScenario store = autoscaled(SMALL_NODES);
    for (int minute = 1; minute <= 24; minute++) {
      store.load.answers = 0.05 * minute;
      store.offer(10, 1);
      assertTrue(store.load.answers < 0.875 * store.partitions());
    }
    store.offer(10, 15);

    assertEquals(List.of(FIRST, "2s 2p"), store.sizes);
  }

  @Test
  void keysThatSaturateTheirHomeAreSpreadByAMigrationWithTheSameShards() {
    ScalingScenario store = autoscaled(SMALL_ROUTERS);
    store.load.run = "unlimited";
    store.load.isKeyed = true;
    String plan = store.status().activePlan();
    store.offer(Double.MAX_VALUE, 2);
    double demand = 1.5 * store.load.served();

    store.offer(demand, 30);
    assertEquals(demand, store.load.served());
    assertNotEquals(plan, store.status().activePlan());
    store.assertGoal("True", Reason.KeepingUp);

    store.offer(10, 30);
    assertEquals(1, store.routers.getLast());
    assertEquals(List.of(FIRST), store.sizes);
  }

  /** The model predicts that single calls limit this plan, but its nodes have a low CPU limit. */
  @Test
  void measuredCostsLetNodesGrowAgainstThePrediction() {
    String http = SMALL_NODES + ", workload: {transport: Http}";
    ScalingScenario store = autoscaled(http);
    store.offer(1.05 * CAPACITY, 12);
    assertEquals(List.of(FIRST, "2s 2p"), store.sizes);
    Map<String, Double> learned = Objects.requireNonNull(store.effective().costFactors());
    assertTrue(learned.getOrDefault("router", 1.0) < 0.2, learned::toString);

    store.edit("autoscale: {minPods: 4, maxPods: 50}", http);
    store.restartOperator();
    store.offer(1.05 * CAPACITY, 15);
    assertEquals(learned, store.effective().costFactors());

    store.edit(AUTOSCALE, SMALL_NODES);
    assertNull(store.effective().costFactors());
    assertEquals(List.of(FIRST, "2s 2p"), store.sizes);
  }

  @Test
  void aNewPlanRequestsItsPredictedLoad() {
    assertEquals(Set.of("50m"), nodeRequests(autoscaled(SMALL_NODES)));
    assertEquals(Set.of("250m"), nodeRequests(split()), "the limit lowers the request");

    ScalingScenario store = split();
    store.edit(AUTOSCALE, NO_LIMITS);
    int millis = Integer.parseInt(List.copyOf(nodeRequests(store)).getFirst().replace("m", ""));
    assertTrue(millis >= 500 && millis <= 875, millis + "m");
  }

  private static Set<String> nodeRequests(ScalingScenario store) {
    return store.protocol.pods().stream()
        .filter(pod -> pod.getMetadata().getLabels().containsKey(ObjectLabels.PART))
        .map(pod ->
            String.valueOf(
                pod.getSpec().getContainers().getFirst().getResources().getRequests().get("cpu")))
        .collect(Collectors.toSet());
  }

  @Test
  void aHigherMinPodsIsNotHeldBackByTheAutoscalersBoundOnShards() {
    ScalingScenario store = split();
    store.edit("autoscale: {minPods: 28, maxPods: 40}", SMALL_NODES);
    store.offer(10, 3);

    assertTrue(store.partitions() > 2, store.size());
  }

  /** A night, a morning ramp, a dip at noon, a peak in the afternoon, and noise of ±30%. */
  @Test
  @Tag("tier-2")
  void aDayOfVaryingLoadDoesNotFlap() {
    double[] hourly = {
      0.002, 0.002, 0.002, 0.002, 0.002, 0.01, 0.1, 0.4, 0.8, 1.2, 1.4, 1.3,
      0.6, 1.0, 1.5, 1.8, 1.6, 1.2, 0.8, 0.5, 0.3, 0.1, 0.01, 0.002
    };
    ScalingScenario store = autoscaled(SMALL_NODES);
    SplittableRandom noise = new SplittableRandom(1);
    int shortMinutes = 0;
    for (int minute = 0; minute < 24 * 60; minute++) {
      double from = hourly[minute / 60];
      double to = hourly[(minute / 60 + 1) % 24];
      double level = from + (to - from) * (minute % 60) / 60;
      store.offer(CAPACITY * level * noise.nextDouble(0.7, 1.3), 1);
      shortMinutes += store.load.served() < store.load.demand ? 1 : 0;
    }

    assertEquals(List.of(FIRST, "2s 2p", "4s 4p", "4s 2p", "4s 1p"), store.sizes);
    assertTrue(shortMinutes <= 5, shortMinutes + " minutes with too few pods");
  }
}

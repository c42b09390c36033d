package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.migrate.Fencing;
import dev.dedalus.operator.migrate.StateTransfer;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.scale.ReferenceLoad;
import dev.dedalus.operator.scale.SimulatedLoad;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Pods follow a load that rises and falls. No pod runs, so their metrics are simulated. */
@NeedsCluster
class AutoscaleIT {
  private static final String STORE =
      """
      program: {library: quorum-write}
      goals: {autoscale: {minPods: 6, maxPods: 12}}
      pods: {resources: {limits: {cpu: 250m}}}
      access: {routers: {resources: {limits: {cpu: "1"}}}}
      """;

  private final SimulatedLoad load = new SimulatedLoad();

  /** Each sample moves the clock of the samples ahead, so that the next one is due at once. */
  private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);

  /** Nothing is kept here that would have to be handed over. */
  private static final class NoOpTransfer implements StateTransfer {
    private final OperatorFixture fixture;

    NoOpTransfer(OperatorFixture fixture) {
      this.fixture = fixture;
    }

    @Override
    public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes) {}

    @Override
    public boolean isPrepared(Blueprint to, String processes) {
      return true;
    }

    @Override
    public void abandon(ResourceID protocol) {}

    @Override
    public Fencing fencing() {
      return SimulatedFencing.SUCCEEDING;
    }

    @Override
    public void release(KubernetesClient client, Blueprint to) {
      FakeKubelet.release(fixture, String.valueOf(to.move()));
    }
  }

  private static int pods(ProtocolResource protocol) {
    String pods = String.valueOf(protocol.getStatus().pods());
    return Integer.parseInt(pods.substring(pods.indexOf('/') + 1));
  }

  @Test
  void podsFollowTheLoadWithinTheirRange(TestCluster cluster) throws Exception {
    try (OperatorFixture fixture = new OperatorFixture(cluster, "autoscale")) {
      fixture.apply("store", STORE);
      ProtocolResource small = fixture.makeReady("store");
      int few = pods(small);
      assertTrue(few >= 6, "pods: " + few);
      fixture.stopOperator();
      fixture.transfer = new NoOpTransfer(fixture);
      fixture.sampleClock = () -> Instant.now().plus(ahead.get());
      fixture.metricsProbe =
          pods -> {
            var readings = load.read(pods, fixture.sampleClock.instant());
            ahead.updateAndGet(Autoscaler.EVERY::plus);
            return readings;
          };
      load.demand = 1.05 * ReferenceLoad.sweep("limited", "leader").getLast().replies();
      fixture.startOperator();
      ProtocolResource large = awaitOther(fixture, small);
      assertTrue(pods(large) > few && pods(large) <= 12, "pods: " + pods(large));
      load.demand = 0;
      ProtocolResource again = awaitOther(fixture, large);
      assertEquals(few, pods(again));
      fixture.awaitEvent("LoadRose", "is saturated at");
      fixture.awaitEvent("LoadFell", "the nodes used at most");
    }
  }

  /** Waits until another plan runs, with all pods ready. */
  private static ProtocolResource awaitOther(OperatorFixture fixture, ProtocolResource before) {
    String plan = String.valueOf(before.getStatus().activePlan());
    try (var _ = FakeKubelet.of(fixture, "store")) {
      fixture.await("store", protocol -> !plan.equals(protocol.getStatus().activePlan()));
    }
    ProtocolResource after = fixture.makeReady("store");
    assertNotEquals(plan, after.getStatus().activePlan());
    return after;
  }
}

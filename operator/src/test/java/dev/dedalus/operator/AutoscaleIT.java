package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.migrate.Fencing;
import dev.dedalus.operator.migrate.StateTransfer;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.scale.PodLoad;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Pods follow a load that rises and falls. No pod of this cluster runs: what they use is said. */
@NeedsCluster
class AutoscaleIT {
  private static final String STORE =
      "program: {library: quorum-write}\ngoals: {autoscale: {minPods: 6, maxPods: 12}}\n";

  private final AtomicReference<PodLoad> load = new AtomicReference<>(share(0.01));
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);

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

  private Instant later(Duration time) {
    return now.updateAndGet(before -> before.plus(time));
  }

  private static PodLoad share(double share) {
    return new PodLoad("store-replica-0-0", share, 1_000, false, 0);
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
      fixture.autoscaler =
          new Autoscaler(
              () -> later(Autoscaler.EVERY),
              () -> _ -> Optional.of(Objects.requireNonNull(load.get())));
      fixture.startOperator();
      load.set(share(1));
      watch(fixture, small, Duration.ofMinutes(2));
      ProtocolResource large = awaitOther(fixture, small);
      assertTrue(pods(large) > few && pods(large) <= 12, "pods: " + pods(large));
      load.set(share(0.02));
      watch(fixture, large, Duration.ofMinutes(11));
      ProtocolResource again = awaitOther(fixture, large);
      assertEquals(few, pods(again));
      List<String> events =
          fixture
              .client
              .events()
              .v1()
              .events()
              .inNamespace(fixture.namespace)
              .list()
              .getItems()
              .stream()
              .filter(event -> event.getReason().startsWith("Load"))
              .map(Event::getNote)
              .toList();
      assertTrue(events.getFirst().contains("store-replica-0-0 used"), events.toString());
    }
  }

  /** So much time passes, in which the autoscaler samples the pods as often as ever. */
  private void watch(OperatorFixture fixture, ProtocolResource protocol, Duration time) {
    double planned =
        Objects.requireNonNullElse(
            Objects.requireNonNull(protocol.getStatus().effective()).throughput(), 0.0);
    double predicted =
        fixture
            .plan(protocol.getStatus().activePlan())
            .getSpec()
            .current()
            .predicted()
            .throughputPerSecond();
    Instant end = later(Duration.ZERO).plus(time);
    while (later(Duration.ZERO).isBefore(end)) {
      MetricsSample sample = new MetricsSample(later(Duration.ZERO), List.of(), Map.of());
      var _ =
          fixture.autoscaler.decide(
              ResourceID.fromResource(protocol), Optional.of(sample), predicted, planned);
    }
    fixture.touch("store-peers");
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

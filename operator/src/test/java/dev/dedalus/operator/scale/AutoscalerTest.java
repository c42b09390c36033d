package dev.dedalus.operator.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.ShardedStore;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Events and limits. {@link AutoscalingTest} covers the decisions. */
class AutoscalerTest {
  private static final int LIMIT = LoadMonitor.FAILED_SAMPLES_MAX;

  private final InMemoryProtocol protocol =
      new InMemoryProtocol(
          ShardedStore.manifest(
              ShardedStore.PROGRAM + ", goals: {autoscale: {minPods: 4, maxPods: 20}}"));
  private final PlanResource plan = protocol.deploy().plan();
  private final Fetched fetched = protocol.fetch();
  private final Validated.Valid valid =
      assertInstanceOf(Validated.Valid.class, Samples.validated(fetched));
  private final List<Pod> pods = List.of(owned("store-0", "250m"), owned("router-0", "1"));
  private final SimulatedLoad load = new SimulatedLoad();
  private Instant now = Instant.EPOCH;
  private final Autoscaler autoscaler = new Autoscaler(() -> now);

  private Pod owned(String name, String cpuLimit) {
    Pod pod = TestPods.of(name, cpuLimit);
    pod.addOwnerReference(
        new OwnerReferenceBuilder()
            .withUid(fetched.ownSets().getFirst().getMetadata().getUid())
            .build());
    return pod;
  }

  private List<ProtocolEvent> events(int samples) {
    List<ProtocolEvent> events = new ArrayList<>();
    for (int i = 0; i < samples; i++) {
      now = now.plus(Autoscaler.EVERY);
      MetricsSample sample = new MetricsSample(now, pods, load.read(pods, now));
      autoscaler.decide(valid, fetched, Optional.of(sample)).event().ifPresent(events::add);
    }
    return events;
  }

  private List<String> reasons(int samples) {
    return events(samples).stream().map(ProtocolEvent::reason).toList();
  }

  @Test
  void warnsWhileItCannotReadThePods() {
    load.isSilent = _ -> true;
    assertEquals(List.of(), reasons(LIMIT - 1));
    load.isSilent = _ -> false;
    assertEquals(List.of(), reasons(1));
    load.isSilent = _ -> true;
    assertEquals(List.of(), reasons(LIMIT - 1));
    assertEquals(List.of("LoadUnknown"), reasons(1));
    assertEquals(List.of("LoadUnknown"), reasons(LIMIT));
  }

  @Test
  void aNewTargetIsDistinguishedFromTheMeasuredLoad() {
    load.demand = Double.MAX_VALUE;
    assertEquals(List.of(), reasons(8));

    ProtocolEvent event = events(1).getFirst();

    assertEquals("LoadRose", event.reason());
    assertEquals(
        "store-0 is saturated at N requests/s, so the planner's target changes from 0 to N"
            + " (predicted requests/s, not measured)",
        event.message().replaceAll("[0-9]+,[0-9,]+", "N"));
  }

  @Test
  void aLoadFromBeforeAPauseDecidesNothing() {
    load.demand = Double.MAX_VALUE;
    assertFalse(events(9).isEmpty());
    now = now.plus(LoadWindow.LENGTH);

    assertEquals(Optional.empty(), autoscaler.decide(valid, fetched, Optional.empty()).event());
  }

  @Test
  void theNumberOfProtocolsIsLimited() {
    for (int i = 0; i <= Autoscaler.KEPT_MAX; i++) {
      fetched.protocol().getMetadata().setName("p" + i);
      var _ = autoscaler.decide(valid, fetched, Optional.empty());
    }
    assertEquals(Autoscaler.KEPT_MAX, autoscaler.size());
  }

  @Test
  void theHistoryIsLimitedAndStartsAgainAfterAGap() {
    LoadHistory history = new LoadHistory();
    for (int i = 0; i < 1_000; i++) {
      now = now.plus(LoadWindow.SPACING_MIN);
      history.add(calm(), new RunningPlan(plan, valid));
    }
    assertEquals(61, history.size());
    assertTrue(history.isCalm());

    now = now.plus(LoadWindow.LENGTH).plusSeconds(1);
    history.add(calm(), new RunningPlan(plan, valid));
    assertFalse(history.isCalm());
  }

  private ProtocolLoad calm() {
    return new ProtocolLoad(now, List.of(), true, 0, false, false, Optional.empty());
  }
}

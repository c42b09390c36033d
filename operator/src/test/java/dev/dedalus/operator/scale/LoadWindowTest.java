package dev.dedalus.operator.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.operator.poll.MetricsSample;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadWindowTest {
  private final List<Pod> pods = List.of(TestPods.of("store-0", "1"), TestPods.of("router-0", "1"));
  private final SimulatedLoad load = new SimulatedLoad();
  private final LoadWindow window = new LoadWindow();
  private Instant now = Instant.EPOCH;

  private Optional<ProtocolLoad> sample(int times, int secondsApart) {
    for (int i = 0; i < times; i++) {
      now = now.plusSeconds(secondsApart);
      var _ = window.add(new MetricsSample(now, pods, load.read(pods, now)));
    }
    return window.load(pods.size());
  }

  @Test
  void theLoadIsTheMeanOfTwoMinutes() {
    load.demand = 100;
    assertEquals(Optional.empty(), sample(8, 15));
    assertEquals(100, sample(1, 15).orElseThrow().perSecond(), 1e-6);
    load.demand = 300;
    assertEquals(200, sample(4, 15).orElseThrow().perSecond(), 1e-6);
  }

  @Test
  void aRestartedNodeIsLeftOutForTwoMinutes() {
    assertTrue(sample(9, 15).orElseThrow().isComplete());
    pods.getFirst().getMetadata().setUid("restarted");
    assertFalse(sample(8, 15).orElseThrow().isComplete());
    assertTrue(sample(1, 15).orElseThrow().isComplete());
  }

  @Test
  void aRestartedRouterHidesTheRateForTwoMinutes() {
    assertTrue(sample(9, 15).isPresent());
    pods.getLast().getMetadata().setUid("restarted");
    assertEquals(Optional.empty(), sample(8, 15));
    assertTrue(sample(1, 15).isPresent());
  }

  @Test
  void theWindowStartsAgainAfterAGap() {
    assertTrue(sample(9, 15).isPresent());
    assertEquals(Optional.empty(), sample(1, 600));
  }

  @Test
  void frequentSamplesDoNotAccumulate() {
    assertTrue(sample(600, 1).isPresent());
    assertEquals(13, window.size());
  }
}

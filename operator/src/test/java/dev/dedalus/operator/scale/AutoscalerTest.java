package dev.dedalus.operator.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.poll.MetricsSample;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AutoscalerTest {
  private static final int LIMIT = Autoscaler.FAILED_SAMPLES_MAX;
  private static final double THROUGHPUT = 1_000;

  private Instant now = Instant.EPOCH;
  private Optional<PodLoad> load = Optional.empty();
  private final Autoscaler autoscaler = new Autoscaler(() -> now, () -> _ -> load);

  @Test
  void warnsWhileItCannotReadThePods() {
    assertEquals(List.of(), warnings(LIMIT - 1));
    load = Optional.of(new PodLoad("store-0", 0.5, 500, false, 0));
    assertEquals(List.of(), warnings(1));
    load = Optional.empty();
    assertEquals(List.of(), warnings(LIMIT - 1));
    assertEquals(List.of("LoadUnknown"), warnings(1));
    assertEquals(List.of("LoadUnknown"), warnings(LIMIT));
  }

  @Test
  void aNewTargetIsDistinguishedFromTheMeasuredLoad() {
    Autoscaler.Decision decision = new Autoscaler.Decision(2_000, "router-0 was idle", false);

    ProtocolEvent event = ScaledSpec.event(decision, 8_000).orElseThrow();

    assertEquals("LoadFell", event.reason());
    assertEquals(
        "router-0 was idle, so the planner's target changes from 8,000 to 2,000 (predicted requests/s, not measured)",
        event.message());
  }

  private List<String> warnings(int samples) {
    List<String> reasons = new ArrayList<>();
    for (int i = 0; i < samples; i++) {
      now = now.plus(Autoscaler.EVERY);

      ScaledSpec.event(decide(), THROUGHPUT)
          .filter(ProtocolEvent::warning)
          .ifPresent(event -> reasons.add(event.reason()));
      assertFalse(decide().lacksSamples(), "a sample counts once");
    }
    return reasons;
  }

  private Autoscaler.Decision decide() {
    return autoscaler.decide(
        new ResourceID("store", "shop"),
        Optional.of(new MetricsSample(now, List.of(), Map.of())),
        THROUGHPUT,
        THROUGHPUT);
  }
}

package dev.dedalus.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class KeyRangeSamplesTest {
  @Test
  void aClientThatCyclesThroughItsKeysIsSampledEvenly() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    KeyRangeSamples samples = new KeyRangeSamples();
    samples.register(registry);

    for (int request = 0; request < 64 * KeyRangeSamples.PERIOD * 1_000; request++) {
      if (samples.advance()) {
        samples.add(request % 64 * 64);
      }
    }

    var ranges = registry.get(Metric.ROUTER_KEY_SAMPLES.id()).functionCounters();
    assertEquals(64, ranges.size());
    ranges.forEach(range -> assertEquals(1_000, range.count(), 150));
  }
}

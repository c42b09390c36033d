package dev.dedalus.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepHeartbeatTest {
  private long nanos;
  private int sent;
  private final StepHeartbeat heartbeat = new StepHeartbeat(() -> sent++, () -> nanos);

  private int heartbeatsOfStep(int millis) {
    sent = 0;
    for (int report = 0; report <= millis; report++) {
      heartbeat.progress(report);
      nanos += 1_000_000;
    }
    return sent;
  }

  @Test
  void onlyALongStepSendsHeartbeatsAndOnlyForThirtySeconds() {
    assertEquals(
        List.of(0, 0, 10, 300, 1),
        Stream.of(99, 99, 1_000, 60_000, 100).map(this::heartbeatsOfStep).toList());
  }
}

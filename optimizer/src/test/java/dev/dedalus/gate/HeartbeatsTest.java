package dev.dedalus.gate;

import static dev.dedalus.gate.Heartbeats.PERIOD_NANOS;
import static dev.dedalus.gate.Heartbeats.SILENCE_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {
  private final List<List<Row>> streams = List.of(new ArrayList<>(), new ArrayList<>());
  private final Heartbeats.Sender coordinator =
      new Heartbeats.Sender(2, (partition, row) -> streams.get(partition).add(row), 0);
  private final List<Heartbeats.Receiver> partitions = List.of(receiver(0), receiver(1));
  private long now;

  private Heartbeats.Receiver receiver(int partition) {
    return new Heartbeats.Receiver(row -> assertTrue(coordinator.tryReceive(partition, row)), 0);
  }

  private void run(long nanos, int runningPartitions) {
    for (long end = now + nanos; now < end; now += PERIOD_NANOS / 10) {
      coordinator.advance(now);
      for (int partition = 0; partition < runningPartitions; partition++) {
        for (Row ping : streams.get(partition)) {
          assertTrue(partitions.get(partition).tryReceive(ping));
        }
        streams.get(partition).clear();
        partitions.get(partition).advance(now);
      }
    }
  }

  @Test
  void oneSilentPartitionStopsTheWholeGroupUntilItAnswers() {
    run(10 * SILENCE_NANOS, 2);
    assertFalse(coordinator.silent(now).isPresent() || partitions.getFirst().isSilent(now));

    run(SILENCE_NANOS / 2, 1);
    assertFalse(coordinator.silent(now).isPresent() || partitions.getFirst().isSilent(now));
    run(SILENCE_NANOS / 2 + 2 * PERIOD_NANOS, 1);
    assertEquals(OptionalInt.of(1), coordinator.silent(now));
    assertTrue(partitions.getFirst().isSilent(now));
    assertEquals(1, streams.getLast().size());

    run(PERIOD_NANOS, 2);
    assertFalse(coordinator.silent(now).isPresent() || partitions.getFirst().isSilent(now));
  }
}

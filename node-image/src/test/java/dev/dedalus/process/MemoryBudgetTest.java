package dev.dedalus.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.FrameLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {
  private static final long MIB = 1L << 20;

  @ParameterizedTest
  @ValueSource(ints = {512, 640, 1024, 4096, 65_536})
  void theLimitsAddUpToLessThanThePod(int mebibytes) {
    MemoryBudget pod = MemoryBudget.ofPod(mebibytes * MIB);
    long lasting = MemoryBudget.PROGRAM_BYTES + pod.rowBytes();
    // Each of the two change buffers has spare capacity.
    long passing =
        pod.arrivalBytes()
            + pod.stepValueBytes()
            + pod.deferredBytes()
            + 3 * pod.changeBytes()
            + 2L * pod.sortBytes()
            + MemoryBudget.CODEC_BYTES;
    long incoming = 3L * FrameLayout.BODY_BYTES_MAX;

    assertTrue(pod.quotaBytes() < pod.rowBytes());
    assertTrue(lasting < pod.reservedHeapBytes() / 8 * 7, "the old generation");
    assertTrue(lasting + passing < pod.heapBytes(), "the heap");
    assertTrue(
        pod.reservedHeapBytes() + MemoryBudget.JVM_BYTES + pod.outboxBytes() + incoming
            < pod.memoryBytes(),
        "the pod");
  }

  @Test
  void theImageHasTheHeapThatTheBudgetAssumes() throws IOException {
    assertTrue(
        Files.readAllLines(Path.of("../dist/images/node.args"))
            .containsAll(List.of("-XX:+UseSerialGC", "-XX:MaxRAMPercentage=70", "-XX:NewRatio=7")));
  }

  @Test
  void aDefaultPodStores280Megabytes() {
    assertEquals(512 * MIB, MemoryBudget.ofPodFor(280_000_000).memoryBytes());
    assertEquals(640 * MIB, MemoryBudget.ofPodFor(281_000_000).memoryBytes());
  }

  @Test
  void theSmallestPodAllowsForTheSmallerHeapOfSmallContainers() {
    assertEquals(41 * MIB, MemoryBudget.podBytesMin(1));
    assertEquals(250 * MIB, MemoryBudget.podBytesMin(100 * MIB));
    assertEquals(392 * MIB, MemoryBudget.podBytesMin(210_000_000));
  }

  @Test
  void outboxesHoldSomeBatchesAndAtMostHalfOfTheDirectMemory() {
    assertEquals(16 * MIB, new MemoryBudget(256 * MIB, 256 * MIB).outboxBytes());
    assertEquals(512 * MIB, new MemoryBudget(65_536 * MIB, 1024 * MIB).outboxBytes());
  }
}

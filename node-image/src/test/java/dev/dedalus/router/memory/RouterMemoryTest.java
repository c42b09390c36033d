package dev.dedalus.router.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.FrameLayout;
import dev.dedalus.process.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouterMemoryTest {
  private static final long MIB = 1 << 20;

  private static RouterMemory ofPod(long mebibytes) {
    return new RouterMemory(MemoryBudget.ofPod(mebibytes * MIB).heapBytes());
  }

  @ParameterizedTest
  @CsvSource({"256, false", "512, false", "512, true", "1024, true", "16384, false"})
  void theLimitsAddUpToLessThanTheHeap(long podMebibytes, boolean tls) {
    RouterMemory memory = new RouterMemory(ofPod(podMebibytes).heapBytes(), tls);
    long pools =
        new MemoryPools(memory, 1).usage().stream().mapToLong(MemoryPools.Usage::bytesMax).sum();
    long lastRequest = FrameLayout.BODY_BYTES_MAX;
    long sum =
        RouterMemory.FIXED_BYTES
            + RouterMemory.CONVERSION_BYTES
            + memory.connections() * RouterMemory.CONNECTION_BYTES * (tls ? 2 : 1)
            + pools
            + lastRequest;
    assertTrue(sum < memory.heapBytes() * 0.93, sum + " of " + memory);
    assertTrue(sum > memory.heapBytes() * 0.85, sum + " of " + memory);
  }

  @Test
  void aDefaultPodHasTheDocumentedLimits() {
    MemoryBudget pod = MemoryBudget.ofPod(512 * MIB);
    long jvm = 96 * MIB;
    assertEquals(14, (pod.memoryBytes() - pod.reservedHeapBytes() - pod.outboxBytes() - jvm) / MIB);
    assertTrue(ofPod(512).connections() >= 10_000);
    assertEquals(
        List.of(28L, 47L, 31L, 14L, 47L, 9L),
        new MemoryPools(ofPod(512), 1).usage().stream().map(use -> use.bytesMax() / MIB).toList());
  }

  @Test
  void largeBodiesAreNotParsedBeyondTheirPool() {
    MemoryPools pools = new MemoryPools(ofPod(512), 1);
    int parsed = 0;
    for (int i = 0; i < 500; i++) {
      parsed += pools.tryParse(1 << 20, () -> 0) ? 1 : 0;
    }
    assertEquals(48, parsed);
    pools.advance(50);
    assertTrue(pools.tryParse(1 << 20, () -> 0));
    while (pools.fits(0, 1 << 20)) {
      pools.acquire(0, 1 << 20);
    }
    assertFalse(pools.tryParse(1 << 20, () -> 0));
    assertTrue(pools.tryParse(1_000, () -> 0));
  }

  @ParameterizedTest
  @CsvSource({"10, 26", "1000, 8"})
  void aSlowRouterParsesFewerBodiesInATick(long millisEach, long expected) {
    MemoryPools pools = new MemoryPools(ofPod(512), 1);
    long parsed =
        LongStream.range(0, 500)
            .filter(i -> pools.tryParse(1 << 20, () -> i * millisEach * 1_000_000))
            .count();
    assertEquals(expected, parsed);
    assertTrue(pools.tryParse(1_000, () -> Long.MAX_VALUE));
    pools.advance(50);
    assertTrue(pools.tryParse(1 << 20, () -> Long.MAX_VALUE));
  }

  @Test
  void aFullPoolEvictsSlowHoldersFirstAndSparesSmallOnes() {
    BufferPool pool = new BufferPool(100, BufferPool.Victim.NEWEST);
    List<String> evicted = new ArrayList<>();
    pool.blockedHolder(() -> evicted.add("blocked")).hold(10);
    BufferPool.Holder steady = pool.holder(() -> evicted.add("steady"));
    steady.hold(40);
    pool.holder(() -> evicted.add("slow")).hold(10);
    pool.advance(BufferPool.SLOW_MILLIS);
    steady.progressed();
    pool.holder(() -> evicted.add("large")).hold(50);
    pool.holder(() -> evicted.add("small")).hold(1);
    assertEquals(List.of("slow", "large"), evicted);
    assertEquals(51, pool.used());
  }
}

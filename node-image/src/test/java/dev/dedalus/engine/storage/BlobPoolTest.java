package dev.dedalus.engine.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlobPoolTest {
  private static final int ROUND_BYTES = 2 * BlobPool.FREE_BYTES_TOLERATED;

  private final BlobPool pool = new BlobPool();
  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<Integer, byte[]> retained = new HashMap<>();

  /** One blob in 50 survives each round, so no page ever becomes empty by itself. */
  @Test
  void reusesMemoryAcrossSizesAndPreservesTheSurvivors() {
    for (int size = 60; size < 8 * BlockAllocator.SMALL_BYTES_MAX; size += size / 2) {
      for (int i = 0; i < ROUND_BYTES / size; i++) {
        add(size + random.nextInt(size / 4));
      }
      pool.sweep();
      retained.keySet().removeIf(handle -> random.nextInt(50) > 0 && release(handle));
      pool.sweep();

      long live = retained.values().stream().mapToLong(bytes -> bytes.length).sum();
      assertTrue(pool.usedBytes() >= live && pool.usedBytes() <= 2 * live, "size " + size);
      assertTrue(pool.allocatedBytes() <= 2 * live + BlobPool.FREE_BYTES_TOLERATED, "size " + size);
      assertEquals(retained.size(), pool.size());
      retained.forEach((handle, bytes) -> {
        assertArrayEquals(bytes, pool.bytes(handle));
        assertEquals(handle, pool.intern(bytes));
      });
    }
  }

  /** These blobs are too small for their release to cause a compaction. */
  @Test
  void handlesAreReleasedAfterGradualDeletions() {
    int survivor = add(8);
    int[] handles = IntStream.range(0, 4 * Capacity.RETAINED).map(_ -> add(8)).toArray();
    long full = pool.allocatedBytes();

    for (int handle : handles) {
      release(handle);
      pool.sweep();
    }

    assertTrue(pool.allocatedBytes() < full / 2, pool.allocatedBytes() + " of " + full);
    assertEquals(survivor, pool.intern(Objects.requireNonNull(retained.get(survivor))));
    assertEquals(survivor + 1, add(8));
  }

  @Test
  void aLargeBlobTakesExactlyItsSizeUntilItIsFreed() {
    long empty = pool.allocatedBytes();
    int handle = add(17_000_000);
    assertEquals(17_000_000, pool.page(handle).length);
    assertEquals(empty + 17_000_000, pool.allocatedBytes());
    release(handle);
    pool.sweep();
    assertEquals(empty, pool.allocatedBytes());
  }

  @Test
  void aSmallBlobWastesLessThanAnEighthOrAWord() {
    for (int size = 1; size <= BlockAllocator.SMALL_BYTES_MAX; size++) {
      int handle = pool.intern(new byte[size]);
      long waste = pool.blockBytes() - pool.length(handle);
      assertTrue(waste >= 0 && waste < Math.max(Long.BYTES, size / 8.0), "size " + size);
      pool.sweep();
    }
  }

  @Test
  void aPinnedBlobCountsOnceItsLastRowIsGone() {
    long[] counted = {0};
    pool.pins().reportTo(bytes -> counted[0] += bytes);
    int handle = add(100);
    pool.pins().pin(handle);
    pool.pins().pin(handle);
    pool.sweep();
    assertEquals(0, counted[0]);

    release(handle);
    pool.pins().unpin(handle);
    pool.sweep();
    assertEquals(100, counted[0]);
    assertArrayEquals(retained.get(handle), pool.bytes(handle));

    pool.pins().unpin(handle);
    pool.sweep();
    assertEquals(0, counted[0]);
    assertEquals(0, pool.size());
  }

  private int add(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    int handle = pool.intern(bytes);
    pool.retain(handle);
    retained.put(handle, bytes);
    return handle;
  }

  private boolean release(int handle) {
    pool.release(handle);
    return true;
  }
}

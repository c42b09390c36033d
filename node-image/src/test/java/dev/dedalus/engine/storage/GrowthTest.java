package dev.dedalus.engine.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;

/** A table, its indexes and its blobs grow and shrink together. */
class GrowthTest {
  private static final int BATCH = 1_000;
  private static final int LARGE = HashChains.DOUBLED_BUCKETS_MAX;

  private final Table table = new Table(3);
  private final Index byOffset = new Index(table, new int[] {0});
  private final Index bySlot = new Index(table, new int[] {1});
  private final BlobPool blobs = new BlobPool();
  private final ByteBuffer payload = ByteBuffer.allocate(Integer.BYTES);

  @Test
  void aLargeTableAllocatesOnlyPages() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    append(LARGE);
    LongSummaryStatistics bytes = new LongSummaryStatistics();
    while (table.size() < 5 * LARGE / 2) {
      long before = threads.getCurrentThreadAllocatedBytes();
      append(BATCH);
      bytes.accept(threads.getCurrentThreadAllocatedBytes() - before);
    }
    assertTrue(bytes.getMax() < 1_000_000, bytes.toString());
    long used = table.usedBytes(byOffset, bySlot) + blobs.usedBytes();
    long allocated = table.allocatedBytes(byOffset, bySlot) + blobs.allocatedBytes();
    assertEquals((double) used, (double) allocated, used / 100.0);
    assertAllFound();
  }

  @Test
  void aTableThatHasShrunkGrowsAgain() {
    append(9 * LARGE / 4);
    for (int row = table.top - 1; row >= LARGE / 8; row--) {
      byOffset.remove(row);
      bySlot.remove(row);
      table.remove(row);
    }
    table.trim(byOffset, bySlot);
    assertTrue(table.allocatedBytes(byOffset, bySlot) < 2 * table.usedBytes(byOffset, bySlot));
    assertAllFound();
    append(LARGE);
    assertAllFound();
  }

  @Test
  void aTableWithSplitBucketsCanBeClearedAndRefilled() {
    append(LARGE + BATCH);
    for (int rows : new int[] {BATCH, LARGE + 2 * BATCH}) {
      byOffset.clear();
      bySlot.clear();
      table.clear();
      append(rows);
      assertEquals(rows, table.rows().length);
      assertAllFound();
    }
  }

  private void append(int rows) {
    for (int i = 0; i < rows; i++) {
      setKey(table.size());
      int row = table.add();
      blobs.retain((int) table.key[2]);
      byOffset.add(row);
      bySlot.add(row);
    }
    blobs.sweep();
  }

  private void setKey(int row) {
    table.key[0] = row;
    table.key[1] = 3L * row;
    table.key[2] = blobs.intern(payload.putInt(0, row).array());
  }

  private void assertAllFound() {
    for (int row = 0; row < table.size(); row++) {
      setKey(row);
      byOffset.key[0] = table.key[0];
      bySlot.key[0] = table.key[1];
      assertEquals(row, table.find());
      assertEquals(row, byOffset.first());
      assertEquals(row, bySlot.first());
      assertArrayEquals(payload.array(), blobs.bytes((int) table.key[2]));
    }
  }
}

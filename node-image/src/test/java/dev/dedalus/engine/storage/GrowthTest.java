package dev.dedalus.engine.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;

class GrowthTest {
  private static final int BATCH = 1_000;

  private final Table table = new Table(3);
  private final Index byOffset = new Index(table, new int[] {0});
  private final Index bySlot = new Index(table, new int[] {1});
  private final BlobPool blobs = new BlobPool();
  private final ByteBuffer payload = ByteBuffer.allocate(Integer.BYTES);

  @Test
  void capacitiesStayWithinWhatTheMemoryLimitsAssume() {
    for (int number = 0; number < 20; number++) {
      assertBounded(Growth.ofTableArray(number));
    }
    assertBounded(Growth.BLOB_FIELDS);
    assertBounded(Growth.BLOB_LINKS);
  }

  private static void assertBounded(Growth growth) {
    int copies = 0;
    for (int full = 8; full < 1 << 28; copies++) {
      int next = growth.capacityFor(full);
      assertTrue(next > full && next <= 2 * full, full + " grows to " + next);
      assertTrue(next < 1.25 * Integer.highestOneBit(next), "capacity " + next);
      full = next;
    }
    assertEquals(26, copies, "one copy for each doubling, and one to enter the phase");
  }

  @Test
  void noBatchAllocatesMoreThanAQuarterOfADoubling() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    append(3 * Growth.STAGGERED_MIN / 2);
    LongSummaryStatistics bytes = new LongSummaryStatistics();
    while (table.size() < 3 * Growth.STAGGERED_MIN) {
      long before = threads.getCurrentThreadAllocatedBytes();
      append(BATCH);
      bytes.accept(threads.getCurrentThreadAllocatedBytes() - before);
    }
    assertTrue(bytes.getMax() < bytes.getSum() / 4, bytes.toString());
    assertAllFound();
  }

  @Test
  void aTableThatHasShrunkGrowsAgain() {
    append(3 * Growth.STAGGERED_MIN);
    for (int row = table.top - 1; row >= Growth.STAGGERED_MIN / 2; row--) {
      byOffset.remove(row);
      bySlot.remove(row);
      table.remove(row);
    }
    table.trim(byOffset, bySlot);
    assertEquals(Growth.STAGGERED_MIN * table.width, table.cells.length);
    append(2 * Growth.STAGGERED_MIN);
    assertAllFound();
  }

  private void append(int rows) {
    for (int i = 0; i < rows; i++) {
      setKey(table.size());
      int row = table.add();
      byOffset.add(row);
      bySlot.add(row);
    }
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

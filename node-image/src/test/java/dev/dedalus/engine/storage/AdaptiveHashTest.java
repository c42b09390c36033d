package dev.dedalus.engine.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

class AdaptiveHashTest {
  private final Table table = new Table(3);
  private final HashChains chains = new HashChains();
  private final AdaptiveHash hasher = new AdaptiveHash(table, new int[] {0, 1, 2}, chains);

  @Test
  void slotsAreARingWhicheverLeafTheyAre() {
    for (long slot = 5_000; slot < 15_000; slot++) {
      for (int voter = 0; voter < 3; voter++) {
        add(voter, slot, 7);
      }
    }
    assertEquals(12_345, hasher.ofKey(new long[] {1, 12_345, 7}, 0));
    assertEquals(3, chains.longest());
  }

  @Test
  void valuesThatMeetInOnePlaceEndTheRing() {
    for (long slot = 1; slot <= 600; slot++) {
      add(0, slot, 0);
    }
    for (long i = 0; i < AdaptiveHash.CHAIN_MAX; i++) {
      add(0, i << 32, 0);
    }
    assertTrue(hasher.isRing());
    add(1, 0, 0);
    assertFalse(hasher.isRing());
  }

  @Test
  void aRingThatOnlyTheLatestRowsWouldFitIsNotTaken() {
    for (long i = 0; i < 100; i++) {
      add(0, i << 32, 0);
    }
    for (long slot = 1; slot < 10_000; slot++) {
      add(0, slot, 0);
    }
    assertFalse(hasher.isRing());
  }

  @Test
  void aRingComesBackWhenSuchRowsHaveGone() {
    Deque<Integer> rows = new ArrayDeque<>();
    for (long i = 0; i < 100; i++) {
      rows.add(add(0, i << 32, 0));
    }
    assertFalse(hasher.isRing());
    for (long slot = 1; slot < 10_000; slot++) {
      chains.remove(rows.remove());
      rows.add(add(0, slot, 0));
    }
    assertTrue(hasher.isRing());
  }

  @Test
  void aLargeTableHashesAllLeaves() {
    for (long slot = 0; slot < AdaptiveHash.RING_ROWS_MAX; slot++) {
      add(0, slot, 0);
    }
    assertTrue(hasher.isRing());
    add(0, AdaptiveHash.RING_ROWS_MAX, 0);
    assertFalse(hasher.isRing());
  }

  private int add(long... leaves) {
    int row = table.append(leaves, 0);
    int hash = hasher.ofRow(row);
    int others = 0;
    for (int other = chains.first(hash); other != Table.NONE; other = chains.next(other)) {
      others++;
    }
    hasher.add(row, hash, others);
    return row;
  }
}

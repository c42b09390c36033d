package dev.dedalus.engine;

import java.util.Arrays;
import java.util.BitSet;

/**
 * How the rows of a table are spread over {@link Chains}, by some of their leaves. Where one of
 * these nearly tells rows apart, as a slot or a request's id does, it is the hash itself: the
 * chains are a ring, in which rows that come and go together lie side by side. As soon as a chain
 * gets long all leaves are hashed, so no choice of values makes a search slow.
 */
final class Spread {
  /** No chain of a ring has more rows. */
  static final int CHAIN_MAX = 8;

  private static final int NO_RING = -1;

  /** So many rows say which leaf is best. */
  private static final int SAMPLE = 1_024;

  /** Values that differ by no more have their chains in the same line of a cache, or the next. */
  private static final int NEAR = 16;

  /**
   * A ring is tried again after so many rows for each chain have come, then after twice as many.
   */
  private static final int PATIENCE = 8;

  /** With more chains it is tried only when they double, which holds the node up anyway. */
  private static final int RETRIED_CHAINS_MAX = 1 << 17;

  private final Table table;
  private final int[] leaves;
  private final Chains chains;

  /** Which of the leaves is the hash. */
  private int ring;

  private long patience = PATIENCE;
  private long hashed;

  Spread(Table table, int[] leaves, Chains chains) {
    this.table = table;
    this.leaves = leaves;
    this.chains = chains;
    this.ring = leaves.length - 1;
  }

  /** Whether a leaf is the hash. */
  boolean isRing() {
    return ring != NO_RING;
  }

  /** The hash of leaves that stand one after the other. */
  int ofKey(long[] key, int from) {
    return isRing() ? (int) key[from + ring] : Hashing.of(key, from, leaves.length);
  }

  /** The hash of a row of the table. */
  int ofRow(int row) {
    int from = row * table.width;
    return isRing()
        ? (int) table.cells[from + leaves[ring]]
        : Hashing.of(table.cells, from, leaves);
  }

  /** Adds a row to a chain that has so many others; all hashes may be others afterwards. */
  void add(int row, int hash, int others) {
    chains.add(row, hash);
    if (chains.isFull()
        || (isRing() ? others >= CHAIN_MAX : ++hashed > patience * chains.capacity())) {
      arrange();
    }
  }

  private void arrange() {
    boolean tries = chains.isFull() || !isRing();
    if (!chains.isFull() && !isRing()) {
      if (chains.size() <= 2 * CHAIN_MAX || chains.capacity() > RETRIED_CHAINS_MAX) {
        return;
      }
      patience *= 2;
    }
    int[] rows = chains.all();
    hashed = 0;
    ring =
        tries
            ? best(Arrays.copyOfRange(rows, Math.max(0, rows.length - SAMPLE), rows.length))
            : NO_RING;
    chains.arrange(rows, this::ofRow);
    if (isRing() && chains.longest() > CHAIN_MAX) {
      ring = NO_RING;
      chains.arrange(rows, this::ofRow);
    }
  }

  private int best(int[] rows) {
    int best = NO_RING;
    int most = 0;
    for (int i = 0; i < leaves.length; i++) {
      int worth = worth(leaves[i], rows);
      if (worth > most) {
        best = i;
        most = worth;
      }
    }
    return best;
  }

  /**
   * More for each chain that rows would use, and for each next to that of the row before; 0 if
   * chains would be half full.
   */
  private int worth(int leaf, int[] rows) {
    BitSet used = new BitSet();
    int near = 0;
    long before = 0;
    for (int row : rows) {
      long value = table.cells[row * table.width + leaf];
      used.set((int) value & (chains.capacity() - 1));
      near += value >= before - NEAR && value <= before + NEAR ? 1 : 0;
      before = value;
    }
    return used.cardinality() * CHAIN_MAX / 2 <= rows.length ? 0 : 2 * used.cardinality() + near;
  }
}

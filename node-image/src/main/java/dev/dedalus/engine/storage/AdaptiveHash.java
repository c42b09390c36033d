package dev.dedalus.engine.storage;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Chooses the hash function of a table or index from the rows that it holds. If one leaf nearly
 * identifies a row, as a slot number or request id does, that leaf itself is the hash. The buckets
 * then act as a ring, in which rows that are inserted and deleted together are adjacent in memory.
 * As soon as a chain grows long, all leaves are hashed, so no choice of values makes lookups slow.
 * A large table always hashes all leaves, because changing its hash would pause the node.
 */
final class AdaptiveHash {
  /** The maximum length of a chain while a single leaf is the hash. */
  static final int CHAIN_MAX = 8;

  private static final int NO_RING = -1;

  /** The number of rows that are sampled to choose the leaf. */
  private static final int SAMPLE = 1_024;

  /** Values this close have their buckets in the same or an adjacent cache line. */
  private static final int NEAR = 16;

  /**
   * A single leaf is tried again after this many insertions per bucket, with exponential backoff.
   */
  private static final int RETRY_FACTOR = 8;

  /** A table with more rows hashes all leaves. */
  static final int RING_ROWS_MAX = HashChains.DOUBLED_BUCKETS_MAX / 2;

  private final Table table;
  private final int[] leaves;
  private final HashChains chains;

  /** The index of the leaf that is the hash, or {@link #NO_RING}. */
  private int ring;

  private long retryFactor = RETRY_FACTOR;
  private long hashed;

  AdaptiveHash(Table table, int[] leaves, HashChains chains) {
    this.table = table;
    this.leaves = leaves;
    this.chains = chains;
    this.ring = leaves.length - 1;
  }

  /** Whether a single leaf is the hash. */
  boolean isRing() {
    return ring != NO_RING;
  }

  /** Returns the hash of a key whose leaves are contiguous. */
  int ofKey(long[] key, int from) {
    return isRing() ? (int) key[from + ring] : RowHash.of(key, from, leaves.length);
  }

  /** The hash of a row of the table. */
  int ofRow(int row) {
    return isRing()
        ? (int) table.cell(row, leaves[ring])
        : RowHash.of(table.page(row), table.offset(row), leaves);
  }

  /** Adds a row to a chain of {@code others} rows. This may change the hash of every row. */
  void add(int row, int hash, int others) {
    chains.add(row, hash);
    if (chains.isFull()
        || (isRing()
            ? others >= CHAIN_MAX || chains.size() > RING_ROWS_MAX
            : ++hashed > retryFactor * chains.buckets())) {
      rehash();
    }
  }

  private void rehash() {
    boolean tries = chains.isFull() || !isRing();
    if (!chains.isFull() && !isRing()) {
      if (chains.size() <= 2 * CHAIN_MAX
          || chains.size() > RING_ROWS_MAX
          || chains.buckets() > HashChains.DOUBLED_BUCKETS_MAX) {
        return;
      }
      retryFactor *= 2;
    }
    int[] rows = chains.all();
    hashed = 0;
    ring =
        tries
            ? best(Arrays.copyOfRange(rows, Math.max(0, rows.length - SAMPLE), rows.length))
            : NO_RING;
    chains.rehash(rows, this::ofRow);
    if (isRing() && chains.longest() > CHAIN_MAX) {
      ring = NO_RING;
      chains.rehash(rows, this::ofRow);
    }
  }

  private int best(int[] rows) {
    int best = NO_RING;
    int most = 0;
    for (int i = 0; i < leaves.length; i++) {
      int worth = score(leaves[i], rows);
      if (worth > most) {
        best = i;
        most = worth;
      }
    }
    return best;
  }

  /**
   * Scores a leaf by the buckets that it would use and by the locality of consecutive rows. Returns
   * 0 if chains would reach half their maximum length.
   */
  private int score(int leaf, int[] rows) {
    BitSet used = new BitSet();
    int near = 0;
    long before = 0;
    for (int row : rows) {
      long value = table.cell(row, leaf);
      used.set((int) value & (chains.buckets() - 1));
      near += value >= before - NEAR && value <= before + NEAR ? 1 : 0;
      before = value;
    }
    return used.cardinality() * CHAIN_MAX / 2 <= rows.length ? 0 : 2 * used.cardinality() + near;
  }
}

package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Table;

/**
 * Tracks the transient relations that have rows in this tick. Most have a single row, which
 * generated code adds and this class removes, without the {@link TransientRelation}.
 */
public final class FilledTables {
  /** One bit for each store, which is set with its first row. Generated code changes it. */
  public final long[] bits;

  private final long[] bitsBefore;
  private final Table[] tables;

  /** The tick that follows the one of {@link #bitsBefore}. */
  private long tickAfter;

  FilledTables(int stores) {
    this.bits = new long[stores / Long.SIZE + 1];
    this.bitsBefore = new long[bits.length];
    this.tables = new Table[stores];
  }

  void register(int store, Table table) {
    tables[store] = table;
  }

  void add(int store) {
    bits[store / Long.SIZE] |= 1L << store;
  }

  /** Whether a store had a row in the tick before this one. */
  boolean wasFilledBefore(int store, long tick) {
    return tick == tickAfter && (bitsBefore[store / Long.SIZE] & 1L << store) != 0;
  }

  /** Empties the tables that got only one row. The others are scheduled for the end of the tick. */
  void endTick(long nextTick) {
    tickAfter = nextTick;
    for (int word = 0; word < bits.length; word++) {
      long left = bits[word];
      bitsBefore[word] = left;
      bits[word] = 0;
      for (; left != 0; left &= left - 1) {
        tables[word * Long.SIZE + Long.numberOfTrailingZeros(left)].clearOnlyRow();
      }
    }
  }

  boolean isEmpty() {
    for (long word : bits) {
      if (word != 0) {
        return false;
      }
    }
    return true;
  }
}

package dev.dedalus.engine.storage;

import java.util.List;

/**
 * The order of an {@link OrderedIndex}: rows with equal keys are adjacent, and sorted by further
 * leaves in the language's order of values. Rows are compared with a <em>probe</em>, which holds
 * the leaves of a key and then some of the sorted leaves.
 */
public final class RowOrder {
  private final Table table;
  private final int keyWidth;
  private final List<Sorted> sorted;
  private final int[] leaves;
  private final LeafColumn[] columns;
  private final Direction[] directions;
  private final LeafCodec codec;

  /** How a leaf is sorted. */
  public enum Direction {
    ASCENDING,
    DESCENDING,
    /** Ascending by {@code 0 - x}, which wraps: the least integer comes before the greatest. */
    NEGATED
  }

  /** A leaf of the table by which rows are sorted. */
  public record Sorted(int leaf, LeafColumn column, Direction direction) {}

  RowOrder(Table table, int[] key, List<Sorted> sorted, LeafCodec codec) {
    this.table = table;
    this.keyWidth = key.length;
    this.sorted = List.copyOf(sorted);
    this.codec = codec;
    this.leaves = new int[keyWidth + sorted.size()];
    System.arraycopy(key, 0, leaves, 0, keyWidth);
    for (int i = 0; i < sorted.size(); i++) {
      leaves[keyWidth + i] = sorted.get(i).leaf();
    }
    this.columns = sorted.stream().map(Sorted::column).toArray(LeafColumn[]::new);
    this.directions = sorted.stream().map(Sorted::direction).toArray(Direction[]::new);
  }

  /** Returns the length of a probe for a whole row. */
  int width() {
    return leaves.length;
  }

  /** Whether one of the two orders only breaks the ties of the other. */
  boolean agreesWith(List<Sorted> other) {
    int common = Math.min(sorted.size(), other.size());
    return sorted.subList(0, common).equals(other.subList(0, common));
  }

  /** Fills a probe from a row. */
  void read(int row, long[] probe) {
    for (int i = 0; i < probe.length; i++) {
      probe[i] = value(row, i);
    }
  }

  /** Returns the value that a row has at a position of a probe. */
  long value(int row, int at) {
    long cell = table.cell(row, leaves[at]);
    return at >= keyWidth && directions[at - keyWidth] == Direction.NEGATED ? -cell : cell;
  }

  /**
   * Reads the first sorted leaf of some rows, and the start of its text. These reads are
   * independent, so their cache misses overlap, whereas those of a search or a rule would not.
   *
   * @return a number that the caller must store, so that the compiler keeps the reads
   */
  long prefetch(int[] rows, int from, int to, int step) {
    long sum = 0;
    for (int i = from; i < to; i += step) {
      sum += table.cell(rows[i], leaves[keyWidth]);
    }
    if (columns[0].kind() == LeafColumn.Kind.TEXT) {
      BlobPool blobs = codec.blobs();
      for (int i = from; i < to; i += step) {
        int handle = (int) table.cell(rows[i], leaves[keyWidth]);
        sum += blobs.offset(handle) + blobs.length(handle);
      }
      for (int i = from; i < to; i += step) {
        int handle = (int) table.cell(rows[i], leaves[keyWidth]);
        sum += blobs.length(handle) == 0 ? 0 : blobs.page(handle)[blobs.offset(handle)];
      }
    }
    return sum;
  }

  /**
   * Like {@link #prefetch}, for a search among these rows. If their keys differ, the keys decide
   * most comparisons, so no text is read.
   */
  long prefetchForSearch(int[] rows, int from, int to, int step) {
    if (keyWidth == 0 || value(rows[from], 0) == value(rows[to - 1], 0)) {
      return prefetch(rows, from, to, step);
    }
    long sum = 0;
    for (int i = from; i < to; i += step) {
      sum += table.cell(rows[i], leaves[0]);
    }
    return sum;
  }

  /**
   * Compares a row with a probe.
   *
   * @param isPrefix whether the last leaf of the probe equals every text that starts with it
   */
  int compare(int row, long[] probe, boolean isPrefix) {
    for (int i = 0; i < probe.length; i++) {
      long value = value(row, i);
      if (value == probe[i]) {
        continue;
      }
      if (i < keyWidth) {
        // Keys only have to be adjacent, so handles are compared as numbers.
        return Long.compare(value, probe[i]);
      }
      if (isPrefix && codec.blobs().startsWith((int) value, (int) probe[i])) {
        return 0;
      }
      int order = RowComparator.compare(columns[i - keyWidth], value, probe[i], codec);
      return directions[i - keyWidth] == Direction.DESCENDING ? -order : order;
    }
    return 0;
  }
}

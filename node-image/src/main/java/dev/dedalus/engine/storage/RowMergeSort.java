package dev.dedalus.engine.storage;

import java.util.Arrays;

/**
 * Sorts row numbers by the values of their rows, with a bottom-up merge sort that reuses its
 * buffer.
 */
public final class RowMergeSort {
  private final Table table;
  private final RowComparator order;
  private int[] merged = new int[8];

  public RowMergeSort(Table table, RowComparator order) {
    this.table = table;
    this.order = order;
  }

  /** Sorts a list. */
  public void sort(IntList rows) {
    if (isSorted(rows)) {
      return;
    }
    if (merged.length < rows.size) {
      merged = Arrays.copyOf(merged, rows.items.length);
    }
    for (int run = 1; run < rows.size; run *= 2) {
      for (int from = 0; from < rows.size; from += 2 * run) {
        merge(
            rows.items, from, Math.min(from + run, rows.size), Math.min(from + 2 * run, rows.size));
      }
      int[] sorted = merged;
      merged = rows.items;
      rows.items = sorted;
    }
  }

  private boolean isSorted(IntList rows) {
    int sorted = 1;
    while (sorted < rows.size && compare(rows.items[sorted - 1], rows.items[sorted]) <= 0) {
      sorted++;
    }
    return sorted >= rows.size;
  }

  private void merge(int[] rows, int from, int middle, int end) {
    if (middle == end || compare(rows[middle - 1], rows[middle]) <= 0) {
      System.arraycopy(rows, from, merged, from, end - from);
      return;
    }
    int left = from;
    int right = middle;
    for (int at = from; at < end; at++) {
      boolean takesLeft = right == end || (left < middle && compare(rows[left], rows[right]) <= 0);
      merged[at] = takesLeft ? rows[left++] : rows[right++];
    }
  }

  private int compare(int left, int right) {
    return order.compare(
        table.page(left), table.offset(left), table.page(right), table.offset(right));
  }

  /** Releases excessive capacity. */
  public void trim() {
    merged = Capacity.trim(merged, 0);
  }
}

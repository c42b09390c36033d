package dev.dedalus.engine.storage;

import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Resizes a <em>paged array</em>, which is an array of pages with {@link #ENTRIES} entries each. It
 * grows by one page at a time, so it never copies its entries and needs no reserve. Only the first
 * page starts small, and doubles until it has its full size.
 *
 * <p>An entry of {@code width} elements starts at {@code pages[entry >>> SHIFT][(entry & MASK) *
 * width]}. This is the engine's hottest path, and most arrays have one page. Owners therefore also
 * hold their first page in a field, which saves a load and a bounds check.
 */
public final class Pages {
  public static final int SHIFT = 12;
  public static final int ENTRIES = 1 << SHIFT;
  public static final int MASK = ENTRIES - 1;

  /** The capacity of a new array. */
  public static final int FIRST_ENTRIES = 8;

  private Pages() {}

  /** Returns the least capacity that includes an entry. */
  public static int capacityFor(int entry) {
    return entry < ENTRIES
        ? Math.max(FIRST_ENTRIES, 2 * Integer.highestOneBit(entry))
        : Math.addExact(entry | MASK, 1);
  }

  /** Returns the capacity that an array should keep if its entries are less than {@code top}. */
  public static int trimmedCapacity(int capacity, int top) {
    return capacity > Capacity.RETAINED && capacity - top > 2 * ENTRIES
        ? capacityFor(top)
        : capacity;
  }

  /**
   * Changes the capacity of an array. New entries are zero.
   *
   * @param before the current capacity
   * @param after a result of {@link #capacityFor}
   * @param allocator creates a page with a number of elements
   * @return the pages, which replace the given ones
   */
  public static <P> P[] resize(
      P[] pages, int before, int after, int width, IntFunction<P> allocator) {
    if (before == after) {
      return pages;
    }
    int count = Math.ceilDiv(after, ENTRIES);
    P[] resized = pages;
    if (after < before || count > pages.length) {
      resized = Arrays.copyOf(pages, after < before ? count : 2 * count);
    }
    int common = Math.min(before, after);
    if (common < ENTRIES) {
      P first = allocator.apply(Math.min(after, ENTRIES) * width);
      System.arraycopy(pages[0], 0, first, 0, common * width);
      resized[0] = first;
    }
    for (int page = Math.ceilDiv(before, ENTRIES); page < count; page++) {
      resized[page] = allocator.apply(ENTRIES * width);
    }
    return resized;
  }
}

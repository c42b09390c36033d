package dev.dedalus.engine.storage;

import java.util.Arrays;

/** A list of primitive integers, usually row numbers. A long list grows by a quarter. */
public final class IntList {
  public int[] items = new int[8];
  public int size;

  public void add(int number) {
    if (size == items.length) {
      items = Arrays.copyOf(items, size + (size < Capacity.RETAINED ? size : size / 4));
    }
    items[size++] = number;
  }

  public void clear() {
    size = 0;
  }

  long allocatedBytes() {
    return (long) Integer.BYTES * items.length;
  }

  /** Releases excessive capacity. */
  public void trim() {
    items = Capacity.trim(items, size);
  }
}

package dev.dedalus.testing;

import java.util.Arrays;

/** A set of 64-bit hashes with a limit on its size. It takes at most 32 bytes for each. */
final class FingerprintSet {
  private final int sizeMax;
  private long[] slots = new long[1024];
  private int size;

  FingerprintSet(int sizeMax) {
    this.sizeMax = sizeMax;
  }

  /** Adds a hash, and returns whether it is new. A full set adds nothing. */
  boolean add(long hash) {
    if (isFull() || contains(hash)) {
      return false;
    }
    if (++size * 2 > slots.length) {
      long[] old = slots;
      slots = new long[old.length * 2];
      Arrays.stream(old).filter(each -> each != 0).forEach(each -> slots[slot(each)] = each);
    }
    slots[slot(stored(hash))] = stored(hash);
    return true;
  }

  boolean contains(long hash) {
    return slots[slot(stored(hash))] != 0;
  }

  int size() {
    return size;
  }

  boolean isFull() {
    return size >= sizeMax;
  }

  /** Zero marks a free slot. */
  private static long stored(long hash) {
    return hash == 0 ? 1 : hash;
  }

  private int slot(long hash) {
    int slot = (int) hash & (slots.length - 1);
    while (slots[slot] != 0 && slots[slot] != hash) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }
}

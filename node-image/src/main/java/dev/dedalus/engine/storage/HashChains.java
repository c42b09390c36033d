package dev.dedalus.engine.storage;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntUnaryOperator;

/**
 * The buckets of a chained hash table whose entries are row numbers or blob handles. The caller
 * stores the values and compares them.
 */
final class HashChains {
  /** The size of an entry's hash and link, and of its two buckets. */
  static final int ENTRY_BYTES = 4 * Integer.BYTES;

  private static final int FIRST = 16;

  /** For each bucket, its first entry plus 1, or 0 if it is empty. */
  private int[] heads = new int[2 * FIRST];

  /** For each entry, its hash followed by the next entry of its chain. */
  private int[] links = new int[2 * FIRST];

  private int size;

  private final Growth linkGrowth;
  private final Growth bucketGrowth;

  HashChains(Growth linkGrowth, Growth bucketGrowth) {
    this.linkGrowth = linkGrowth;
    this.bucketGrowth = bucketGrowth;
  }

  /** Returns the first entry in the bucket of a hash, or {@link Table#NONE}. */
  int first(int hash) {
    return heads[hash & (heads.length - 1)] - 1;
  }

  /** Returns the next entry of the same chain, or {@link Table#NONE}. */
  int next(int number) {
    return links[2 * number + 1];
  }

  int hash(int number) {
    return links[2 * number];
  }

  /** Returns the number of entries. */
  int size() {
    return size;
  }

  /** Returns the number of buckets, which is a power of two. */
  int capacity() {
    return heads.length;
  }

  /** Whether the load factor calls for a {@link #rehash}. */
  boolean isFull() {
    return 2 * size > heads.length && size > bucketGrowth.limit(heads.length / 2);
  }

  void add(int number, int hash) {
    if (2 * number >= links.length) {
      makeRoom(number);
    }
    int at = hash & (heads.length - 1);
    links[2 * number] = hash;
    links[2 * number + 1] = heads[at] - 1;
    heads[at] = number + 1;
    size++;
  }

  private void makeRoom(int number) {
    links = Arrays.copyOf(links, 2 * linkGrowth.capacityFor(number));
  }

  void remove(int number) {
    int at = hash(number) & (heads.length - 1);
    int before = heads[at] - 1;
    if (before == number) {
      heads[at] = next(number) + 1;
    } else {
      while (next(before) != number) {
        before = next(before);
      }
      links[2 * before + 1] = next(number);
    }
    size--;
  }

  /**
   * Removes all entries, which must be less than {@code top}, in time proportional to {@code top}.
   */
  void clear(int top) {
    if (size == 0) {
      return;
    }
    if (top > heads.length / FIRST + 2) {
      Arrays.fill(heads, 0);
    } else {
      for (int number = 0; number < top && 2 * number < links.length; number++) {
        heads[hash(number) & (heads.length - 1)] = 0;
      }
    }
    size = 0;
  }

  /** Returns all entries in ascending order. */
  int[] all() {
    BitSet present = new BitSet();
    for (int head : heads) {
      for (int number = head - 1; number >= 0; number = next(number)) {
        present.set(number);
      }
    }
    int[] all = new int[size];
    for (int i = 0, number = -1; i < all.length; i++) {
      number = present.nextSetBit(number + 1);
      all[i] = number;
    }
    return all;
  }

  /** Reinserts {@link #all} entries with new hashes, doubling the buckets if they are full. */
  void rehash(int[] all, IntUnaryOperator hashes) {
    heads = new int[isFull() ? 2 * heads.length : heads.length];
    size = 0;
    for (int number : all) {
      add(number, hashes.applyAsInt(number));
    }
  }

  /** Returns the length of the longest chain. */
  int longest() {
    int longest = 0;
    for (int head : heads) {
      int length = 0;
      for (int number = head - 1; number >= 0; number = next(number)) {
        length++;
      }
      longest = Math.max(longest, length);
    }
    return longest;
  }

  /** Releases excessive capacity. All entries must be less than {@code top}. */
  void trim(int top) {
    if (Capacity.isExcessive(heads.length / 2, size)) {
      int[] all = all();
      heads = new int[2 * Capacity.of(size)];
      rehash(all, this::hash);
    }
    links = Capacity.trim(links, 2 * top);
  }
}

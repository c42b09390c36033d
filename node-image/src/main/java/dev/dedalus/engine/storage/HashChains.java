package dev.dedalus.engine.storage;

import static dev.dedalus.engine.storage.Pages.ENTRIES;
import static dev.dedalus.engine.storage.Pages.MASK;
import static dev.dedalus.engine.storage.Pages.SHIFT;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntUnaryOperator;

/**
 * The buckets of a chained hash table whose entries are row numbers or blob handles. The caller
 * stores the values and compares them.
 *
 * <p>A small table doubles its buckets in a {@link #rehash}. A large one grows without a pause, by
 * linear hashing (Litwin, 1980): each entry beyond the number of buckets splits one bucket.
 */
final class HashChains {
  /** The size of an entry's hash and link, and of its bucket in a large table. */
  static final int ENTRY_BYTES = 3 * Integer.BYTES;

  /** The number of buckets from which they are split instead of doubled. */
  static final int DOUBLED_BUCKETS_MAX = 1 << 17;

  private static final int FIRST = 16;
  private static final int LINK_INTS = 2;

  /** A table has up to four buckets for each entry, so both outgrow their first page together. */
  private static final int BUCKETS_PER_ENTRY = 4;

  private static final int PAGE_BUCKETS = BUCKETS_PER_ENTRY * ENTRIES;

  /** For each bucket, its first entry plus 1, or 0 if it is empty. */
  private int[][] heads = {new int[2 * FIRST]};

  private int[] firstHeads = heads[0];

  /** The integers of an entry: its hash, the next entry of its chain, and its owner's fields. */
  private final int stride;

  private int[][] links;

  private int[] firstLinks;

  private int capacity = FIRST;
  private int buckets = 2 * FIRST;

  /** Selects the bits of a hash that number the buckets, including those not yet split off. */
  private int mask = buckets - 1;

  private int size;

  HashChains() {
    this(0);
  }

  /** Creates a table whose entries have some fields of the owner in the same cache line. */
  HashChains(int fields) {
    this.stride = LINK_INTS + fields;
    this.firstLinks = new int[stride * FIRST];
    this.links = new int[][] {firstLinks};
  }

  /** Returns one of the owner's fields of an entry, which it keeps while it is not in the table. */
  int field(int number, int field) {
    return linksOf(number)[offset(number) + LINK_INTS + field];
  }

  void setField(int number, int field, int value) {
    linksOf(number)[offset(number) + LINK_INTS + field] = value;
  }

  /** Adds to a field, and returns the sum. */
  int addToField(int number, int field, int value) {
    return linksOf(number)[offset(number) + LINK_INTS + field] += value;
  }

  private int offset(int number) {
    return stride * (number & MASK);
  }

  /** Returns the bound on the entries that have space. */
  int capacity() {
    return capacity;
  }

  /** Returns the first entry in the bucket of a hash, or {@link Table#NONE}. */
  int first(int hash) {
    return head(bucket(hash));
  }

  private int bucket(int hash) {
    int bucket = hash & mask;
    return bucket < buckets ? bucket : hash & mask >>> 1;
  }

  private int head(int bucket) {
    return headsOf(bucket)[bucket & PAGE_BUCKETS - 1] - 1;
  }

  private void setHead(int bucket, int number) {
    headsOf(bucket)[bucket & PAGE_BUCKETS - 1] = number + 1;
  }

  private int[] headsOf(int bucket) {
    return bucket < PAGE_BUCKETS ? firstHeads : heads[bucket / PAGE_BUCKETS];
  }

  /** Returns the next entry of the same chain, or {@link Table#NONE}. */
  int next(int number) {
    return linksOf(number)[offset(number) + 1];
  }

  private void setNext(int number, int next) {
    linksOf(number)[offset(number) + 1] = next;
  }

  int hash(int number) {
    return linksOf(number)[offset(number)];
  }

  /** Returns the number of entries. */
  int size() {
    return size;
  }

  int buckets() {
    return buckets;
  }

  /** Whether the load factor calls for a {@link #rehash}. */
  boolean isFull() {
    return 2 * size > buckets && buckets < DOUBLED_BUCKETS_MAX;
  }

  void add(int number, int hash) {
    if (number >= capacity) {
      resize(Pages.capacityFor(number));
    }
    int bucket = bucket(hash);
    int[] ofEntry = linksOf(number);
    ofEntry[offset(number)] = hash;
    ofEntry[offset(number) + 1] = head(bucket);
    setHead(bucket, number);
    if (++size > buckets) {
      split();
    }
  }

  private void resize(int entries) {
    links = Pages.resize(links, capacity, entries, stride, int[]::new);
    firstLinks = links[0];
    capacity = entries;
  }

  private void resizeBuckets(int count) {
    int before = Pages.capacityFor((buckets - 1) / BUCKETS_PER_ENTRY);
    int after = Pages.capacityFor((count - 1) / BUCKETS_PER_ENTRY);
    heads = Pages.resize(heads, before, after, BUCKETS_PER_ENTRY, int[]::new);
    firstHeads = heads[0];
    buckets = count;
    mask = 2 * Integer.highestOneBit(count - 1) - 1;
  }

  /** Adds one bucket, and moves its entries out of the bucket that has held them so far. */
  private void split() {
    int added = buckets;
    resizeBuckets(buckets + 1);
    int divided = added & mask >>> 1;
    int number = head(divided);
    setHead(divided, Table.NONE);
    while (number >= 0) {
      int following = next(number);
      int bucket = hash(number) & mask;
      setNext(number, head(bucket));
      setHead(bucket, number);
      number = following;
    }
  }

  void remove(int number) {
    int bucket = bucket(hash(number));
    int before = head(bucket);
    if (before == number) {
      setHead(bucket, next(number));
    } else {
      while (next(before) != number) {
        before = next(before);
      }
      setNext(before, next(number));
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
    if (top > buckets / FIRST + 2) {
      clearBuckets();
    } else {
      for (int number = 0; number < top && number < capacity; number++) {
        setHead(bucket(hash(number)), Table.NONE);
      }
    }
    size = 0;
  }

  private void clearBuckets() {
    Arrays.fill(firstHeads, 0);
    for (int page = 1; page * PAGE_BUCKETS < buckets; page++) {
      Arrays.fill(heads[page], 0);
    }
  }

  /** Returns all entries in ascending order. */
  int[] all() {
    BitSet present = new BitSet();
    for (int bucket = 0; bucket < buckets; bucket++) {
      for (int number = head(bucket); number >= 0; number = next(number)) {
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
    rehash(all, hashes, isFull() ? 2 * buckets : buckets);
  }

  private void rehash(int[] all, IntUnaryOperator hashes, int count) {
    resizeBuckets(count);
    clearBuckets();
    size = 0;
    for (int number : all) {
      add(number, hashes.applyAsInt(number));
    }
  }

  /** Returns the length of the longest chain. */
  int longest() {
    int longest = 0;
    for (int bucket = 0; bucket < buckets; bucket++) {
      int length = 0;
      for (int number = head(bucket); number >= 0; number = next(number)) {
        length++;
      }
      longest = Math.max(longest, length);
    }
    return longest;
  }

  /** Returns the heap space of the arrays, with their spare capacity. */
  long allocatedBytes() {
    return Integer.BYTES * ((long) stride * capacity + buckets);
  }

  /** Releases the capacity beyond that of the owner. */
  void trim(int capacityMax) {
    if (Capacity.isExcessive(buckets / 2, size)) {
      rehash(all(), this::hash, 2 * Capacity.of(size));
    }
    resize(Math.min(capacity, capacityMax));
  }

  private int[] linksOf(int number) {
    return number < ENTRIES ? firstLinks : links[number >>> SHIFT];
  }
}

package dev.dedalus.wal;

import java.util.Arrays;

/**
 * A Bloom filter, with one hash function, of the rows that the older files of a compaction or of a
 * copy contain. A false positive only retains a deletion that has no effect.
 */
final class OlderRows {
  private static final int BITS_MIN = 1 << 19;

  private final long[] words;

  private OlderRows(int words) {
    this.words = new long[words];
  }

  /**
   * Creates an empty filter with about one bit for each byte of a snapshot.
   *
   * @param memoryBytes the filter takes at most an eighth of this, or 64 KiB
   */
  static OlderRows sizedFor(long snapshotBytes, int memoryBytes) {
    int bits = Math.max(BITS_MIN, (int) Math.min(2 * snapshotBytes, memoryBytes));
    return new OlderRows(Integer.highestOneBit(bits) / Long.SIZE);
  }

  /** Creates a filter that may contain any row. */
  static OlderRows unknown() {
    OlderRows all = new OlderRows(1);
    Arrays.fill(all.words, -1);
    return all;
  }

  void add(int hash) {
    words[word(hash)] |= 1L << hash;
  }

  boolean mayContain(int hash) {
    return (words[word(hash)] & 1L << hash) != 0;
  }

  private int word(int hash) {
    return Integer.divideUnsigned(hash, Long.SIZE) & (words.length - 1);
  }
}

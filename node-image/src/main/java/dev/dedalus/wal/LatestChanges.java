package dev.dedalus.wal;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.dedalus.frame.WireInput;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The latest change of each row, unordered and encoded as in {@link ChangeBuffer}. A deletion is
 * dropped if no older file has its row, so short-lived rows are never sorted or written.
 */
final class LatestChanges {
  private static final int BYTES_FIRST = 256 * 1024;
  private static final int CHANGES_FIRST = 1024;

  /** The memory of a change in the other arrays, and in those that sort it. */
  private static final int ENTRY_BYTES = 40;

  /** Seeded randomly in each process, so that a client cannot choose rows that collide. */
  private static final Hasher64 HASHES = Hashing.xxh3_64(new SplittableRandom().nextLong());

  /** The changes, concatenated. */
  private byte[] bytes = new byte[BYTES_FIRST];

  private int size;

  /** The large array of the last compaction, until the garbage collector needs its space. */
  private WeakReference<byte[]> released = new WeakReference<>(bytes);

  /** The offset of each change. */
  private int[] starts = new int[CHANGES_FIRST];

  private int[] hashes = new int[starts.length];
  private int count;

  /** An open-addressing hash table of change numbers, from 1; 0 marks an empty slot. */
  private int[] slots = new int[2 * starts.length];

  private int memoryBytes;
  private OlderRows older = OlderRows.unknown();
  private int rowBytesMax;

  /** The size at which needless deletions are next dropped. */
  private long purgeBytes = BYTES_FIRST / 2;

  /** Starts a compaction with an empty set, which is full at about the given size in memory. */
  void start(int memoryBytesMax, OlderRows olderRows) {
    clear();
    byte[] large = released.get();
    if (large != null && large.length > bytes.length) {
      bytes = large;
    }
    older = olderRows;
    memoryBytes = memoryBytesMax;
  }

  /** Ends a compaction. The next one reuses the arrays, unless they are large. */
  void end() {
    count = 0;
    older = OlderRows.unknown();
    if (bytes.length > memoryBytes / 2) {
      released = new WeakReference<>(bytes);
      bytes = new byte[BYTES_FIRST];
      starts = new int[CHANGES_FIRST];
      hashes = new int[CHANGES_FIRST];
      slots = new int[2 * CHANGES_FIRST];
    }
  }

  /** Returns whether another change of this size stays within the memory. The first always does. */
  private boolean fits(int length) {
    return count == 0 || size + length + (long) count * ENTRY_BYTES <= memoryBytes;
  }

  /** Adds the rows of a snapshot's block to a filter. */
  static void addRows(WireInput body, OlderRows older) {
    ChangeCursor rows = new ChangeCursor(body);
    for (int start = body.position(); rows.next(); start = rows.end()) {
      older.add(hash(body.array(), start, rows.end()));
    }
  }

  /** Drops the deletions of rows that no older file has. */
  void purge() {
    int kept = 0;
    size = 0;
    for (int change = 0; change < count; change++) {
      int start = starts[change];
      if (ChangeCursor.comes(bytes, start) || older.mayContain(hashes[change])) {
        int length = ChangeCursor.HEAD + ChangeCursor.length(bytes, start);
        System.arraycopy(bytes, start, bytes, size, length);
        starts[kept] = size;
        hashes[kept++] = hashes[change];
        size += length;
      }
    }
    count = kept;
    purgeBytes = Math.max(BYTES_FIRST / 2, 2L * size);
    Arrays.fill(slots, 0);
    index();
  }

  /** Removes all changes, which have been written to a file that precedes all later changes. */
  void clear() {
    for (int change = 0; change < count; change++) {
      older.add(hashes[change]);
    }
    purgeBytes = BYTES_FIRST / 2;
    size = 0;
    count = 0;
    rowBytesMax = 0;
    Arrays.fill(slots, 0);
  }

  /** Returns the size of the largest change. */
  int rowBytesMax() {
    return rowBytesMax;
  }

  /** Saves the changes elsewhere and clears them. */
  interface Spill {
    void run() throws IOException;
  }

  /**
   * Adds the changes of a block. They override earlier changes of the same rows.
   *
   * @param spill is called whenever the memory is full
   */
  void add(WireInput body, Spill spill) throws IOException {
    byte[] block = body.array();
    ChangeCursor rows = new ChangeCursor(body);
    for (int start = body.position(); rows.next(); start = rows.end()) {
      if (!rows.isLife()) {
        if (size >= purgeBytes) {
          purge();
        }
        if (!fits(rows.end() - start)) {
          spill.run();
        }
        add(block, start, rows.end(), rows.comes());
      }
    }
  }

  private void add(byte[] block, int start, int end, boolean comes) {
    int hash = hash(block, start, end);
    int mask = slots.length - 1;
    int at = hash & mask;
    for (; slots[at] != 0; at = (at + 1) & mask) {
      int found = slots[at] - 1;
      if (hashes[found] == hash && ChangeCursor.compare(bytes, starts[found], block, start) == 0) {
        ChangeCursor.turn(bytes, starts[found], comes);
        return;
      }
    }
    append(block, start, end, hash);
    slots[at] = count;
    if (2 * count > slots.length) {
      slots = new int[2 * slots.length];
      index();
    }
  }

  private static int hash(byte[] block, int start, int end) {
    int from = start + ChangeCursor.HEAD;
    return (int) HASHES.hashBytesToLong(block, from, end - from);
  }

  private void append(byte[] block, int start, int end, int hash) {
    int length = end - start;
    if (size + length > bytes.length) {
      bytes =
          Arrays.copyOf(bytes, Math.max(Math.min(2 * bytes.length, memoryBytes), size + length));
    }
    System.arraycopy(block, start, bytes, size, length);
    if (count == starts.length) {
      starts = Arrays.copyOf(starts, 2 * count);
      hashes = Arrays.copyOf(hashes, 2 * count);
    }
    starts[count] = size;
    hashes[count++] = hash;
    size += length;
    rowBytesMax = Math.max(rowBytesMax, length);
  }

  /** Enters all changes into the empty hash table. */
  private void index() {
    int mask = slots.length - 1;
    for (int change = 0; change < count; change++) {
      int at = hashes[change] & mask;
      while (slots[at] != 0) {
        at = (at + 1) & mask;
      }
      slots[at] = change + 1;
    }
  }

  /** Returns the array that contains the changes. */
  byte[] bytes() {
    return bytes;
  }

  /** Returns the offset of each change. */
  int[] starts() {
    return Arrays.copyOf(starts, count);
  }
}

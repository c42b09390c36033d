package dev.dedalus.transfer;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.dedalus.frame.WireInput;
import java.util.SplittableRandom;

/**
 * Records which source nodes hold which rows, so that merging a deletion needs no scan of the bulk
 * copy. It stores a 128-bit hash of each row and source, in 21 to 43 bytes.
 *
 * <p>The hashes are in one array that doubles, so they need half as much again while it grows. The
 * quota does not count them. The heap limits their number, and the array's length limits it to 402
 * million.
 */
final class RowHolders {
  private static final int SLOTS_FIRST = 1024;

  /** Seeded randomly, so that a client cannot choose rows that collide. */
  private final Hasher64 first = Hashing.xxh3_64(new SplittableRandom().nextLong());

  private final Hasher64 second = Hashing.xxh3_64(new SplittableRandom().nextLong());

  /** An open-addressing table with two numbers for each slot. The second is 0 in an empty slot. */
  private long[] slots = new long[2 * SLOTS_FIRST];

  private int count;

  /** Records that a source has gained or lost a row. Repeating a change has no effect. */
  void set(int source, int relation, WireInput row, boolean isHeld) {
    long high = high(source, relation, row);
    long low = low(source, row);
    int at = find(high, low);
    if (isHeld && slots[at + 1] == 0) {
      slots[at] = high;
      slots[at + 1] = low;
      if (++count > slots.length / 2 * 3L / 4) {
        grow();
      }
    } else if (!isHeld && slots[at + 1] != 0) {
      remove(at);
    }
  }

  /** Returns whether any of the first sources holds a row. */
  boolean isHeld(int sources, int relation, WireInput row) {
    for (int source = 0; source < sources; source++) {
      if (slots[find(high(source, relation, row), low(source, row)) + 1] != 0) {
        return true;
      }
    }
    return false;
  }

  private long high(int source, int relation, WireInput row) {
    long bytes = first.hashBytesToLong(row.array(), row.position(), row.left());
    return first.hashLongLongLongToLong(bytes, source, relation);
  }

  private long low(int source, WireInput row) {
    return (second.hashBytesToLong(row.array(), row.position(), row.left()) + 2L * source) | 1;
  }

  private int home(long high) {
    return (int) high & (slots.length - 2);
  }

  private int next(int at) {
    return (at + 2) & (slots.length - 1);
  }

  /** Returns the slot of a hash, or the empty slot where it belongs. */
  private int find(long high, long low) {
    int at = home(high);
    while (slots[at + 1] != 0 && (slots[at] != high || slots[at + 1] != low)) {
      at = next(at);
    }
    return at;
  }

  /** Empties a slot, and inserts the rest of its cluster again so that no search ends early. */
  private void remove(int slot) {
    count--;
    slots[slot + 1] = 0;
    for (int at = next(slot); slots[at + 1] != 0; at = next(at)) {
      long low = slots[at + 1];
      slots[at + 1] = 0;
      insert(slots[at], low);
    }
  }

  private void insert(long high, long low) {
    int at = find(high, low);
    slots[at] = high;
    slots[at + 1] = low;
  }

  private void grow() {
    long[] old = slots;
    slots = new long[2 * old.length];
    for (int at = 0; at < old.length; at += 2) {
      if (old[at + 1] != 0) {
        insert(old[at], old[at + 1]);
      }
    }
  }
}

package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.Pages;
import java.util.function.IntConsumer;

/**
 * The rows of one relation that forget rules have matched in this step.
 *
 * <p>Changes are propagated one at a time, so a rule can match in a state that the tick never has,
 * for example before a negated row is inserted. A match is therefore <em>tentative</em> until its
 * tick ends, and its derivations are counted until then. After that, it is final.
 */
final class ForgetMatches {
  /** The rows that may be deleted at the end of the step. */
  final IntList confirmed = new IntList();

  private final IntList tentative = new IntList();

  /** For a tentative row, one more than the number of its derivations; 0 for any other row. */
  private int[][] counts = {new int[Pages.FIRST_ENTRIES]};

  private int capacity = Pages.FIRST_ENTRIES;

  /** Adds a row that is neither tentative nor confirmed, with one derivation. */
  void add(int row) {
    if (row >= capacity) {
      resize(Pages.capacityFor(row));
    }
    setCount(row, 2);
    tentative.add(row);
  }

  /** Adds (1) or retracts (-1) a derivation of a row, if the row is tentative. */
  void count(int row, int sign) {
    if (row < capacity && countOf(row) > 0) {
      setCount(row, Math.max(1, countOf(row) + sign));
    }
  }

  int tentativeRows() {
    return tentative.size;
  }

  /** Removes the tentative rows without a derivation, and passes each to a consumer. */
  void withdraw(IntConsumer withdrawn) {
    int kept = 0;
    for (int i = 0; i < tentative.size; i++) {
      int row = tentative.items[i];
      if (countOf(row) > 1) {
        tentative.items[kept++] = row;
      } else {
        setCount(row, 0);
        withdrawn.accept(row);
      }
    }
    tentative.size = kept;
  }

  /** Confirms all tentative rows. */
  void confirm() {
    for (int i = 0; i < tentative.size; i++) {
      setCount(tentative.items[i], 0);
      confirmed.add(tentative.items[i]);
    }
    tentative.clear();
  }

  /** Releases the capacity beyond that of the owner. */
  void trim(int capacityMax) {
    resize(Math.min(capacity, capacityMax));
    tentative.trim();
    confirmed.trim();
  }

  long allocatedBytes() {
    return (long) Integer.BYTES * capacity;
  }

  private int countOf(int row) {
    return counts[row >>> Pages.SHIFT][row & Pages.MASK];
  }

  private void setCount(int row, int count) {
    counts[row >>> Pages.SHIFT][row & Pages.MASK] = count;
  }

  private void resize(int rows) {
    counts = Pages.resize(counts, capacity, rows, 1, int[]::new);
    capacity = rows;
  }
}

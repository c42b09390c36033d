package dev.dedalus.engine.operators;

import static dev.dedalus.engine.operators.RowStates.FORGETTABLE;

import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.Pages;
import dev.dedalus.engine.storage.Table;

/**
 * The rows of one relation that forget rules have matched in this step.
 *
 * <p>Changes are propagated one at a time, so a rule can match in a state that the tick never has,
 * for example before a negated row is inserted. A match is therefore <em>tentative</em> until its
 * tick ends, and its derivations are counted until then. After that, it is final.
 */
public final class ForgetMatches {
  private final CountedRelation relation;
  private final StageWorklist worklist;
  private final int store;

  /** The rows that may be deleted at the end of the step. */
  private final IntList confirmed = new IntList();

  private final IntList tentative = new IntList();

  /** For a tentative row, one more than the number of its derivations; 0 for any other row. */
  private int[][] counts = {new int[Pages.FIRST_ENTRIES]};

  private int capacity = Pages.FIRST_ENTRIES;

  ForgetMatches(CountedRelation relation, StageWorklist worklist, int store) {
    this.relation = relation;
    this.worklist = worklist;
    this.store = store;
  }

  /** Like {@link #allow(int, int)}, for the row in the relation's key. */
  void allow(int sign) {
    int row = sign > 0 ? relation.find() : relation.table.find();
    if (row != Table.NONE) {
      allow(row, sign);
    }
  }

  /** Allows (1) a row to be deleted after this step, or retracts (-1) that within the tick. */
  public void allow(int row, int sign) {
    if (sign > 0 && relation.states.trySet(row, FORGETTABLE)) {
      add(row);
    } else if (row < capacity && countOf(row) > 0) {
      setCount(row, Math.max(1, countOf(row) + sign));
    }
  }

  private void add(int row) {
    if (tentative.size == 0) {
      worklist.matching.add(store);
    }
    if (row >= capacity) {
      resize(Pages.capacityFor(row));
    }
    setCount(row, 2);
    tentative.add(row);
  }

  /** Whether a forget rule can skip its retractions, because this tick has matched no row. */
  public boolean ignoresRetractions() {
    return tentative.size == 0;
  }

  int tentativeRows() {
    return tentative.size;
  }

  /** Removes the tentative rows without a derivation. */
  void withdraw() {
    int kept = 0;
    for (int i = 0; i < tentative.size; i++) {
      int row = tentative.items[i];
      if (countOf(row) > 1) {
        tentative.items[kept++] = row;
      } else {
        setCount(row, 0);
        relation.states.unset(row, FORGETTABLE);
        relation.drop(row);
      }
    }
    tentative.size = kept;
  }

  /** Decides, after the stages of a tick, which of its matches are final. */
  public void confirm() {
    withdraw();
    if (confirmed.size == 0) {
      worklist.scheduleForget(store);
    }
    for (int i = 0; i < tentative.size; i++) {
      setCount(tentative.items[i], 0);
      confirmed.add(tentative.items[i]);
    }
    tentative.clear();
  }

  /** Deletes the confirmed rows at the end of a step, and returns whether any was retained. */
  public boolean forget() {
    boolean any = false;
    for (int i = 0; i < confirmed.size; i++) {
      relation.states.unset(confirmed.items[i], FORGETTABLE);
      any |= relation.forget(confirmed.items[i]);
    }
    confirmed.clear();
    return any;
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

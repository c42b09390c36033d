package dev.dedalus.engine;

import org.jspecify.annotations.Nullable;

/** Rows of a relation that may vanish between steps. They do after the step that permits it. */
final class Forgettable {
  private static final int PERMITTED = Rows.FREE_FLAG << 3;

  private final Rows rows;
  private final Turns turns;
  private final int number;
  private final Numbers permitted = new Numbers();
  private @Nullable Register register;

  Forgettable(Rows rows, Turns turns, int number) {
    this.rows = rows;
    this.turns = turns;
    this.number = number;
  }

  /** The rows are those that a register holds. */
  void heldBy(Register by) {
    register = by;
  }

  /** The row of the key may vanish. */
  void permit() {
    permit(rows.find());
  }

  /** A row that is there may vanish. */
  void permit(int row) {
    if (row != Table.NONE && (rows.flags[row] & PERMITTED) == 0) {
      rows.flags[row] |= PERMITTED;
      permitted.add(row);
      turns.forget(number);
    }
  }

  /**
   * The step is over: rows that may vanish do, if they were carried over.
   *
   * @return whether there were any
   */
  boolean forget() {
    boolean any = false;
    for (int i = 0; i < permitted.size; i++) {
      int row = permitted.items[i];
      rows.flags[row] &= ~PERMITTED;
      if (register != null && (rows.flags[row] & Rows.PRESENT) != 0) {
        register.release(row);
        any = true;
      } else {
        any |= rows.vanish(row);
      }
    }
    permitted.clear();
    return any;
  }
}

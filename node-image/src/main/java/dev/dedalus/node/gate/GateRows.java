package dev.dedalus.node.gate;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.IntValue;

/** Reads the integer columns of gate messages. */
final class GateRows {
  private GateRows() {}

  /**
   * Returns the integer in a column.
   *
   * @throws IllegalStateException if the value is not an integer
   */
  static long integer(Fact fact, int column) {
    if (fact.row().get(column) instanceof IntValue number) {
      return number.value();
    }
    throw new IllegalStateException("gate: no number in column " + column + " of " + fact.row());
  }
}

package dev.dedalus.evaluate;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;

/** What a running join knows: the values bound so far and the change that it follows from. */
final class Frame {
  /** No store changes: a rule is evaluated as a whole. */
  static final int NO_CHANGE = 2;

  final Value[] slots;
  final RowStore[] stores;
  final WorkMeter work;

  /** The changed row. */
  Row changed = Row.EMPTY;

  /** 1 where the row came, -1 where it goes. */
  int storeSign = NO_CHANGE;

  /** 1 where derivations are added, -1 where they are taken away. */
  int sign = 1;

  private final Derivations derivations;

  Frame(RowStore[] stores, int slots, Derivations derivations, WorkMeter work) {
    this.work = work;
    this.stores = stores;
    this.slots = new Value[slots];
    this.derivations = derivations;
  }

  /** Adds or takes away a derivation of the head's row. */
  void derive(Instruction.Emit rule, Row row) {
    if (sign > 0) {
      derivations.count(rule.rule(), rule.head());
      derivations.countValues(row);
    } else {
      derivations.retract(rule.rule());
    }
    if (rule.recursive()) {
      derivations.recursive(stores, rule.head(), row, sign);
    } else {
      stores[rule.head()].add(row, sign);
    }
  }

  /** Counts the values of a range before they are enumerated. */
  void enumerate(Instruction.Enumerate range, long low, long high) {
    derivations.countRange(range.head(), StepAllowance.rangeSize(low, high), range.nested());
  }
}

package dev.dedalus.gate;

import static dev.dedalus.gate.MessageKind.integer;

import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Collection;

/** A partition's row of {@link Gate#applied}. Without a row, the number is 0. */
final class AppliedNumber {
  private final String relation;
  private final int partition;
  private long number;

  AppliedNumber(Gate gate, int partition, Collection<Fact> stored) {
    this.relation = gate.applied().name();
    this.partition = partition;
    for (Fact fact : stored) {
      if (fact.relation().equals(relation) && integer(fact.row(), 0) == partition) {
        number = integer(fact.row(), 1);
      }
    }
  }

  long get() {
    return number;
  }

  /** Replaces the number, unless it is at least as high. */
  void raise(long to, Journal journal) {
    if (to > number) {
      if (number > 0) {
        journal.change(fact(), false);
      }
      number = to;
      journal.change(fact(), true);
    }
  }

  private Fact fact() {
    return new Fact(relation, Row.of(Value.of(partition), Value.of(number)));
  }
}

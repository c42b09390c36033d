package dev.dedalus.evaluate;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks the retained rows that {@code forget} allows a node to drop between steps, and those that
 * are being dropped.
 */
final class ForgettableRows {
  private final SequencedSet<Fact> permitted = new LinkedHashSet<>();
  private final Set<Fact> vanishing = new HashSet<>();

  /** Allows a row to be dropped, now or later. */
  void permit(Fact fact) {
    permitted.add(fact);
  }

  /**
   * Returns the rows to drop now, and stops tracking rows that are no longer retained.
   *
   * @param forgets selects which of the forgettable rows to drop
   */
  List<Fact> forget(Predicate<Fact> forgets, Predicate<Fact> isCarried) {
    List<Fact> gone = new ArrayList<>();
    for (Iterator<Fact> facts = permitted.iterator(); facts.hasNext(); ) {
      Fact fact = facts.next();
      boolean carried = isCarried.test(fact);
      if (carried && forgets.test(fact)) {
        gone.add(fact);
        facts.remove();
      } else if (!carried) {
        facts.remove();
      }
    }
    vanishing.addAll(gone);
    return gone;
  }

  /** Removes a row from those that are expected to vanish, and returns whether it was one. */
  boolean removeExpected(String relation, Row row) {
    return !vanishing.isEmpty() && vanishing.remove(new Fact(relation, row));
  }

  /** The rows that were dropped but that the rules derived again. */
  List<Fact> derivedAgain() {
    List<Fact> again = List.copyOf(vanishing);
    vanishing.clear();
    return again;
  }
}

package dev.dedalus.evaluate;

import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The row of {@code self::clock}. Evaluators have no clock, so their caller adds this row to the
 * arrivals of every step that has any, provided that the rules read it.
 *
 * @param wallMillis the time since 1970, which can jump in both directions
 * @param elapsedMillis the time since an arbitrary origin, which never falls within an incarnation
 */
public record ClockReading(long wallMillis, long elapsedMillis) {
  /** Returns the arrivals of a step, followed by this row. */
  public List<Fact> addedTo(List<Fact> arrivals) {
    List<Fact> all = new ArrayList<>(arrivals.size() + 1);
    all.addAll(arrivals);
    all.add(new Fact(Relation.CLOCK, Row.of(Value.of(wallMillis), Value.of(elapsedMillis))));
    return all;
  }

  /** Whether a fact is a row of {@code self::clock}. */
  public static boolean is(Fact fact) {
    return fact.relation().equals(Relation.CLOCK);
  }

  /**
   * Counts the arrivals that raise the limits of a step. The clock does not, or a request would
   * have a larger allowance alone than in a batch.
   */
  public static long countOthers(Collection<Fact> arrivals) {
    return arrivals.isEmpty() ? 0 : arrivals.stream().filter(fact -> !is(fact)).count();
  }
}

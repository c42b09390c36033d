package dev.dedalus.evaluate;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * What a step took.
 *
 * @param ticks at least two
 * @param rows derivations that were new in their tick, those of intermediate results included
 * @param derived of these, the facts per rule, by the rule's id; in the order of the rules; rules
 *     without any are left out
 * @param fired the rules that ended a tick with more derivations than they began it
 * @param abandoned the requests that the step abandoned
 */
public record StepCounts(
    long ticks,
    long rows,
    SequencedMap<String, Long> derived,
    List<String> fired,
    List<Abandonment> abandoned) {
  public StepCounts {
    derived = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(derived));
  }

  /** Creates the counts of a step that abandoned nothing. */
  public StepCounts(long ticks, long rows, SequencedMap<String, Long> derived) {
    this(ticks, rows, derived, List.copyOf(derived.keySet()), List.of());
  }
}

package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the events that can stay in a partition without a key
 * (docs/internals/rewrites.md#keyless-events).
 *
 * <pre>
 * page(c, id, v)           :- list(c, id, topic), log(topic, v).     // drops the key
 * rows@c(id, collect(v))   :~ page(c, id, v).
 * </pre>
 *
 * Such rows follow from the arrivals of one partition's step, and lead only to its messages.
 */
public final class KeylessEvents {
  private KeylessEvents() {}

  /** Returns the largest set of keyless events among some relations. */
  public static Set<String> of(
      Placement placement, Part part, EdbRelations edb, Predicate<String> isCandidate) {
    Optional<Gate> gate = placement.gateAt(part.name());
    if (gate.isPresent() && placement.keyedGateTo(part.name()).isEmpty()) {
      return Set.of();
    }
    Set<String> events = ownEvents(edb, gate.<Set<String>>map(Gate::channels).orElse(Set.of()));
    events.removeIf(isCandidate.negate());
    List<CheckedRule> rules = edb.idbRules();
    int before;
    do {
      before = events.size();
      for (CheckedRule rule : rules) {
        List<String> read = edb.changing(rule).stream().map(BodyItem.Literal::relation).toList();
        boolean staysKeyless = rule.rule().kind() == Rule.Kind.SEND || events.contains(head(rule));
        if (!staysKeyless || !events.containsAll(read)) {
          read.forEach(events::remove);
        }
      }
    } while (events.size() < before);
    return events;
  }

  /** The derived relations that have rows only in the first tick of a partition's own step. */
  private static Set<String> ownEvents(EdbRelations edb, Set<String> throughGate) {
    List<CheckedRule> rules = edb.idbRules();
    Set<String> events = new TreeSet<>();
    rules.stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NOW)
        .forEach(rule -> events.add(head(rule)));
    Predicate<String> isOwn =
        name ->
            events.contains(name)
                || (edb.isArrival(name)
                    && !throughGate.contains(name)
                    && !name.equals(Relation.CLOCK));
    int before;
    do {
      before = events.size();
      for (CheckedRule rule : rules) {
        if (rule.rule().kind() != Rule.Kind.NOW
            || rule.positiveRelations().stream().noneMatch(isOwn)) {
          events.remove(head(rule));
        }
      }
    } while (events.size() < before);
    return events;
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }
}

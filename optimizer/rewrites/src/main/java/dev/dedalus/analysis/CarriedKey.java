package dev.dedalus.analysis;

import dev.dedalus.analysis.JoinedRelations.Atom;
import dev.dedalus.placement.Computation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Propagates one term of a partition key from a relation to all relations that rules join with it,
 * directly or indirectly. In each of these relations, the term becomes a column or, if computed
 * keys are allowed, a function of columns.
 */
final class CarriedKey {
  private final JoinedRelations joined;
  private final boolean computing;
  private final SequencedMap<String, Computation> terms = new LinkedHashMap<>();
  private final List<String> open = new ArrayList<>();
  private final SequencedMap<String, Atom> losses = new LinkedHashMap<>();
  private final boolean goingOn;

  private CarriedKey(JoinedRelations joined, boolean computing, boolean goingOn) {
    this.joined = joined;
    this.computing = computing;
    this.goingOn = goingOn;
  }

  /**
   * Propagates a key term, and stops at the first relation that cannot express it.
   *
   * @param computing whether the term may become a function of columns instead of a single column
   */
  static CarriedKey from(
      String relation, Computation term, JoinedRelations joined, boolean computing) {
    return new CarriedKey(joined, computing, false).from(relation, term);
  }

  /** Propagates a key term as a plain column, and collects all relations that cannot express it. */
  static CarriedKey past(String relation, Computation term, JoinedRelations joined) {
    return new CarriedKey(joined, false, true).from(relation, term);
  }

  private CarriedKey from(String relation, Computation term) {
    reach(relation, term);
    for (int i = 0; i < open.size() && (goingOn || losses.isEmpty()); i++) {
      carry(open.get(i));
    }
    return this;
  }

  /** The key term of each relation that was reached. */
  SequencedMap<String, Computation> terms() {
    return terms;
  }

  /** The first place where propagation failed, or empty if it reached every joined relation. */
  Optional<Violation> loss() {
    return losses.values().stream().map(Atom::loss).findFirst();
  }

  /** One occurrence of each relation that cannot express the key term. */
  List<Atom> lacking() {
    return List.copyOf(losses.values());
  }

  private void reach(String relation, Computation term) {
    terms.put(relation, term);
    open.add(relation);
  }

  private void carry(String relation) {
    for (List<Atom> rule : joined.rulesOf(relation)) {
      for (int from = 0; from < rule.size(); from++) {
        if (rule.get(from).relation().equals(relation)) {
          carry(from, rule);
        }
      }
    }
  }

  private void carry(int start, List<Atom> rule) {
    Atom from = rule.get(start);
    int value = value(from);
    for (int i = 0; i < rule.size() && (goingOn || losses.isEmpty()); i++) {
      Atom to = rule.get(i);
      if (i == start || losses.containsKey(to.relation())) {
        continue;
      }
      if (terms.containsKey(to.relation())) {
        if (!from.values().areEqual(value, value(to))) {
          lose(from, to);
        }
        continue;
      }
      express(value, to).ifPresentOrElse(term -> reach(to.relation(), term), () -> lose(from, to));
    }
  }

  private int value(Atom atom) {
    Computation term = terms.getOrDefault(atom.relation(), new Computation.Input(0));
    return atom.values().value(term, atom.columns());
  }

  private Optional<Computation> express(int value, Atom to) {
    return to.values()
        .express(value, to.columns())
        .filter(term -> term instanceof Computation.Input || (computing && term.depends()));
  }

  private void lose(Atom from, Atom to) {
    boolean named =
        to.isHead()
            || !(terms.get(from.relation()) instanceof Computation.Input(int column))
            || RuleValues.isValue(from.terms().get(column));
    Atom lost = named ? to : from;
    losses.putIfAbsent(lost.relation(), lost);
  }
}

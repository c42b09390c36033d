package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that one half of a part is independent of the other
 * (docs/internals/rewrites.md#decouplings).
 *
 * <p>C1 is independent of C2 if no rule of C1 reads a relation that is the head of a rule of C2,
 * and no arrival is read by both halves. EDB relations do not count, because each half has its own
 * copy.
 */
public final class Independence {
  private Independence() {}

  /**
   * Returns the first literal of C1 that reads a head of C2, or an arrival that C2 also reads.
   *
   * @param one C1
   * @param other C2
   */
  public static Optional<Violation> check(
      List<CheckedRule> one, List<CheckedRule> other, EdbRelations edb) {
    return first(one, heads(other), arrivals(other, edb), edb);
  }

  /**
   * Returns the first literal of C1 that reads a head of C2. Both halves may read the same arrival.
   *
   * @param one C1
   * @param other C2
   */
  public static Optional<Violation> dependence(
      List<CheckedRule> one, List<CheckedRule> other, EdbRelations edb) {
    return first(one, heads(other), Set.of(), edb);
  }

  /**
   * Returns the first literal of one half that reads an arrival which the other half also reads.
   */
  public static Optional<Violation> sharedArrival(
      List<CheckedRule> one, List<CheckedRule> other, EdbRelations edb) {
    return first(one, Set.of(), arrivals(other, edb), edb);
  }

  /** Like {@link #check}, but C1 may read the messages that C2 sends, and the given timers. */
  public static Optional<Violation> apartFromChannels(
      List<CheckedRule> one, List<CheckedRule> other, Set<String> timers, EdbRelations edb) {
    Set<String> exclusive = arrivals(other, edb);

    exclusive.removeAll(timers);
    return first(
        one,
        heads(other.stream().filter(rule -> rule.rule().kind() != Rule.Kind.SEND).toList()),
        exclusive,
        edb);
  }

  private static Optional<Violation> first(
      List<CheckedRule> rules, Set<String> heads, Set<String> arrivals, EdbRelations edb) {
    for (CheckedRule rule : rules) {
      for (BodyItem.Literal literal : edb.changing(rule)) {
        if (heads.contains(literal.relation())) {
          return Optional.of(dependent(rule, literal));
        }
        if (arrivals.contains(literal.relation())) {
          return Optional.of(shared(rule, literal));
        }
      }
    }
    return Optional.empty();
  }

  private static Set<String> heads(List<CheckedRule> rules) {
    Set<String> heads = new TreeSet<>();
    rules.forEach(rule -> heads.add(rule.rule().head().relation()));
    return heads;
  }

  private static Violation dependent(CheckedRule rule, BodyItem.Literal literal) {
    String message =
        rule.id()
            + " reads `"
            + GeneratedNames.shown(literal.relation())
            + "`, which is derived on the other side of the split";
    return Violation.of("independence", rule, literal, message);
  }

  private static Set<String> arrivals(List<CheckedRule> rules, EdbRelations edb) {
    Set<String> arrivals = new TreeSet<>();
    for (CheckedRule rule : rules) {
      edb.changing(rule).stream()
          .map(BodyItem.Literal::relation)
          .filter(edb::isArrival)
          .forEach(arrivals::add);
    }
    return arrivals;
  }

  private static Violation shared(CheckedRule rule, BodyItem.Literal literal) {
    String message =
        rule.id()
            + " reads the arrival `"
            + literal.relation()
            + "`, which the other side of the split also reads";
    return Violation.of("shared-arrival", rule, literal, message);
  }
}

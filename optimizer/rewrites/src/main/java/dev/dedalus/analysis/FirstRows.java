package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Checks the rules of a monotone half that react to {@code new r(x)}. Such a literal holds only in
 * the tick in which a row first appears. The same is true of a relation that {@code :-} rules
 * derive from it, unless that relation is a grow-only table or register.
 *
 * <p>After a decoupling, a row can appear later than before, and together with different rows. A
 * rule still derives the same facts from the row, exactly once, if:
 *
 * <ul>
 *   <li>{@code r} never loses a row, so that each row is new only once;
 *   <li>the rule has no other changing literal, no negation of a changing relation and no
 *       aggregate, so that its result depends on this row alone;
 *   <li>the rule is not a {@code :+} rule.
 * </ul>
 *
 * <p>Two rows that appeared in one tick can now appear in different steps. The caller must
 * therefore also check the resulting messages with {@link DuplicateTolerance#checkFirstRows}.
 */
final class FirstRows {
  private static final String MONOTONE = "monotone";

  private final List<CheckedRule> rules;
  private final EdbRelations edb;
  private final Predicate<String> carried;
  private final Set<String> registers;
  private final SortedSet<String> found = new TreeSet<>();
  private final SortedSet<String> told;

  /**
   * Finds the uses of {@code new} in the given rules.
   *
   * @param carried whether a relation loses rows only in a crash
   * @param registers the registers whose values only grow
   */
  FirstRows(
      List<CheckedRule> rules, EdbRelations edb, Predicate<String> carried, Set<String> registers) {
    this.rules = rules;
    this.edb = edb;
    this.carried = carried;
    this.registers = registers;
    rules.stream().filter(this::finds).forEach(rule -> found.add(rule.rule().head().relation()));
    this.told = told();
  }

  private boolean finds(CheckedRule rule) {
    return rule.implied()
        && rule.rule().head().relation().equals(GeneratedNames.firstRows(table(rule)));
  }

  private static String table(CheckedRule rule) {
    return GeneratedNames.shown(rule.rule().head().relation());
  }

  private SortedSet<String> told() {
    SortedSet<String> names = new TreeSet<>(found);
    boolean grown = !names.isEmpty();
    while (grown) {
      grown = false;
      for (CheckedRule rule : rules) {
        String head = rule.rule().head().relation();
        if (rule.rule().kind() == Rule.Kind.NOW
            && !names.contains(head)
            && !registers.contains(head)
            && rule.literals().stream().anyMatch(read -> names.contains(read.relation()))
            && !carried.test(head)) {
          grown |= names.add(head);
        }
      }
    }
    return names;
  }

  /** The generated relations that hold the new rows of a table. */
  SortedSet<String> found() {
    return found;
  }

  /**
   * Whether a rule is part of the desugaring of {@code new}: it finds new rows or records old rows.
   */
  boolean define(CheckedRule rule) {
    return finds(rule)
        || (rule.implied()
            && found.contains(GeneratedNames.firstRows(table(rule)))
            && rule.rule().head().relation().endsWith(GeneratedNames.SEEN));
  }

  /** The rules for which {@link #tells} holds. */
  List<CheckedRule> telling() {
    return rules.stream().filter(this::tells).toList();
  }

  /**
   * Whether a rule reads new rows, or a relation that holds only in the tick in which a row is new.
   */
  boolean tells(CheckedRule rule) {
    return edb.changing(rule).stream().anyMatch(read -> told.contains(read.relation()));
  }

  /**
   * Says why a rule's result may depend on when a row appears. The result is empty if it cannot.
   */
  Optional<Violation> check(CheckedRule rule) {
    String id = rule.id();
    if (define(rule)) {
      return carried.test(table(rule))
          ? Optional.empty()
          : reader(rule)
              .map(reader ->
                  Violation.ofHead(
                      MONOTONE,
                      reader,
                      reader.id()
                          + " reads new rows of `"
                          + table(rule)
                          + "`, from which rows can be deleted"));
    }
    if (rule.rule().head().arguments().stream().anyMatch(Term.Aggregate.class::isInstance)) {
      return Optional.of(
          Violation.ofHead(
              MONOTONE, rule, id + " aggregates rows that may arrive in different steps"));
    }
    if (rule.rule().kind() == Rule.Kind.NEXT) {
      return Optional.of(
          Violation.ofHead(
              "persistence", rule, id + " derives rows that last only for the next tick"));
    }
    List<BodyItem.Literal> changing = edb.changing(rule);
    for (BodyItem.Literal literal : changing) {
      if (literal.negated()) {
        return Optional.of(
            Violation.of(MONOTONE, rule, literal, id + " negates a non-constant relation"));
      }
    }
    if (changing.size() > 1) {
      BodyItem.Literal other =
          changing.stream()
              .filter(read -> !told.contains(read.relation()))
              .findFirst()
              .orElse(changing.get(1));
      String message =
          id
              + " joins a `new` row with rows whose arrival order the split may change:"
              + " join into a table first, then read that table with `new`";
      return Optional.of(Violation.of(MONOTONE, rule, other, message));
    }
    return Optional.empty();
  }

  private Optional<CheckedRule> reader(CheckedRule finding) {
    return rules.stream()
        .filter(rule -> rule.reads(GeneratedNames.firstRows(table(finding))))
        .findFirst();
  }
}

package dev.dedalus.certificate.gates;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Checks that the cycles which a batch reaches come to an end: clauses 3 and 4 of
 * docs/internals/gates.md#batches-that-cannot-fail.
 *
 * @param reached the reached {@code :-} and {@code :+} rules
 */
record BatchCycles(PartRules part, List<CheckedRule> unguarded, List<CheckedRule> reached) {
  Optional<GateCheck.Failure> failure() {
    return GateCheck.first(
            "batch", reached, rule -> computes(rule) && isRecursive(rule), "computes in a cycle")
        .or(() ->
            GateCheck.first(
                "batch",
                reached,
                rule -> PartRules.retains(rule) && mayOscillate(rule),
                "can insert and delete rows forever"));
  }

  private boolean computes(CheckedRule rule) {
    String head = PartRules.head(rule);
    String table = GeneratedNames.shown(head);
    if (head.equals(GeneratedNames.best(table)) || head.equals(GeneratedNames.top(table))) {
      return false;
    }
    Set<String> copied = new HashSet<>();
    rule.literals().stream()
        .filter(literal -> !literal.negated() && !part.isFunction(literal.relation()))
        .forEach(literal -> copied.addAll(BatchRules.bound(literal.arguments())));
    return !rule.rule().head().arguments().stream()
        .allMatch(column ->
            isConstant(column)
                || (column instanceof Term.Variable variable && copied.contains(variable.name())));
  }

  private static boolean isConstant(Term term) {
    return term instanceof Term.Constant || term instanceof Term.Named;
  }

  private boolean isRecursive(CheckedRule rule) {
    BiPredicate<CheckedRule, Set<String>> joins =
        (one, found) -> !Collections.disjoint(one.positiveRelations(), found);
    return joins.test(rule, PartRules.closure(Set.of(PartRules.head(rule)), reached, joins));
  }

  private boolean mayOscillate(CheckedRule retaining) {
    String table = PartRules.head(retaining);
    // A rule of the table reads its component exactly if it reads one of the table's dependents.
    Set<String> dependents = PartRules.closure(Set.of(table), reached, PartRules::readsAny);
    if (!PartRules.readsAny(retaining, dependents)) {
      return false;
    }
    List<CheckedRule> rules =
        reached.stream()
            .filter(rule -> PartRules.head(rule).equals(table))
            .filter(rule -> PartRules.readsAny(rule, dependents))
            .toList();
    return !rules.stream().allMatch(BatchCycles::selectsOwnRows)
        && rules.stream().noneMatch(rule -> keepsInsertions(rule, rules, dependents));
  }

  private static boolean selectsOwnRows(CheckedRule rule) {
    List<Term> row = rule.rule().head().arguments();
    String table = PartRules.head(rule);
    return PartRules.retains(rule)
        && Stream.of(table, GeneratedNames.top(table))
            .map(name -> BodyItem.Literal.of(name, row, Span.NONE))
            .anyMatch(rule.literals()::contains);
  }

  /** Whether a rule retains every row that the other rules of its relation can insert. */
  private boolean keepsInsertions(
      CheckedRule retaining, List<CheckedRule> rules, Set<String> dependents) {
    List<Term> row = retaining.rule().head().arguments();
    List<BodyItem> conditions = new ArrayList<>(retaining.rule().body());
    if (!PartRules.retains(retaining)
        || !conditions.remove(retaining.rule().head().literal())
        || !row.stream().allMatch(Term.Variable.class::isInstance)
        || Set.copyOf(row).size() < row.size()) {
      return false;
    }
    return conditions.isEmpty()
        || (conditions.size() == 1
            && conditions.getFirst() instanceof BodyItem.Literal until
            && until.negated()
            && !dependents.contains(until.relation())
            && rules.stream().allMatch(rule -> excludes(rule, until, row)));
  }

  /** Whether a rule derives no {@code row} for which the negated literal fails. */
  private boolean excludes(CheckedRule rule, BodyItem.Literal until, List<Term> row) {
    return renamed(until, row, rule.rule().head().arguments())
        .filter(wanted ->
            rule.literals().stream().anyMatch(one -> one.equals(wanted) || implies(one, wanted)))
        .isPresent();
  }

  private boolean implies(BodyItem.Literal view, BodyItem.Literal wanted) {
    if (view.negated()
        || !part.is(view.relation(), Relation.Kind.LOCAL)
        || part.retained().contains(view.relation())) {
      return false;
    }
    return PartRules.local(unguarded).stream()
        .filter(rule -> PartRules.head(rule).equals(view.relation()))
        .allMatch(rule ->
            renamed(wanted, view.arguments(), rule.rule().head().arguments())
                .filter(rule.literals()::contains)
                .isPresent());
  }

  /**
   * Replaces each variable of a literal with the variable in the same column of another row.
   * Returns empty if there is none, or if the literal has a computed column.
   */
  private static Optional<BodyItem.Literal> renamed(
      BodyItem.Literal literal, List<Term> from, List<Term> to) {
    List<Term> columns = new ArrayList<>();
    for (Term column : literal.arguments()) {
      int index = from.indexOf(column);
      if (isConstant(column) || column instanceof Term.Wildcard) {
        columns.add(column);
      } else if (column instanceof Term.Variable
          && index >= 0
          && to.get(index) instanceof Term.Variable) {
        columns.add(to.get(index));
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(literal.with(columns, List.of()));
  }
}

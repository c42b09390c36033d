package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A rule of a service, with each variable replaced by the column that supplies it, such as {@code
 * pay.2}. The readings of two rules can thus be compared, whatever they call their variables.
 */
final class RuleReading {
  /** A larger term is not substituted, so that nested events cannot make terms grow. */
  private static final int TERMS_MAX = 64;

  /** The relations that must have a row, including those of the events that were unfolded. */
  final Set<String> present = new HashSet<>();

  private final Set<String> absent = new HashSet<>();

  /** The derived relations that are negated, or could not be unfolded. */
  private final Set<String> opaque = new HashSet<>();

  /** The conditions on each column. */
  private final Map<String, Set<String>> tests = new HashMap<>();

  private final Map<String, Term> values = new HashMap<>();
  private final Scope scope;
  final Rule rule;

  /**
   * Reads a rule.
   *
   * @param events returns the reading of an event or view that has one rule without aggregates
   */
  RuleReading(Rule rule, Scope scope, Function<String, Optional<RuleReading>> events) {
    this.rule = rule;
    this.scope = scope;
    List<BodyItem> body = Fallbacks.present(rule.body());
    // A field of the request names a variable, even if a table is read first.
    for (boolean tables : List.of(false, true)) {
      for (BodyItem item : body) {
        if (item instanceof BodyItem.Literal literal
            && scope.isTable(literal.relation()) == tables) {
          read(literal, events);
        }
      }
    }
    for (BodyItem item : body) {
      if (item instanceof BodyItem.Binding(Term.Variable(String name, _), Term value, _)
          && !values.containsKey(name)) {
        values.put(name, resolved(value));
      } else if (!(item instanceof BodyItem.Literal)) {
        BodyItem test = TermTree.map(item, this::resolved);
        test(TermTree.of(test), Printer.print(test));
      }
    }
  }

  private void read(BodyItem.Literal literal, Function<String, Optional<RuleReading>> events) {
    String relation = literal.relation();
    Optional<RuleReading> event = literal.negated() ? Optional.empty() : events.apply(relation);
    if (event.isEmpty() && scope.isDerived(relation)) {
      opaque.add((literal.negated() ? "!" : "") + relation);
    }
    (literal.negated() ? absent : present).add(relation);
    event.ifPresent(this::include);
    List<Term> supplied = event.map(RuleReading::head).orElse(List.of());
    for (int i = 0; i < literal.arguments().size() && !literal.negated(); i++) {
      Term argument = literal.arguments().get(i);
      Term column =
          i < supplied.size()
              ? supplied.get(i)
              : new Term.Variable(relation + "." + i, argument.span());
      if (argument instanceof Term.Variable(String name, _) && !isConstant(argument)) {
        values.putIfAbsent(name, column);
      } else if (!(argument instanceof Term.Wildcard)) {
        test(List.of(column), Printer.print(argument));
      }
    }
  }

  private void include(RuleReading event) {
    present.addAll(event.present);
    absent.addAll(event.absent);
    opaque.addAll(event.opaque);
    event.tests.forEach(
        (column, all) -> tests.computeIfAbsent(column, _ -> new HashSet<>()).addAll(all));
  }

  private void test(List<Term> operands, String text) {
    TermTree.variables(operands).keySet().stream()
        .filter(name -> !scope.constants.contains(name))
        .forEach(column -> tests.computeIfAbsent(column, _ -> new HashSet<>()).add(text));
  }

  private Term resolved(Term term) {
    Term result =
        TermTree.map(
            term,
            leaf ->
                leaf instanceof Term.Variable one ? values.getOrDefault(one.name(), one) : leaf);
    return TermTree.all(List.of(result)).size() > TERMS_MAX ? term : result;
  }

  /** Returns the columns of the head. */
  List<Term> head() {
    return rule.head().arguments().stream().map(this::resolved).toList();
  }

  boolean isConstant(Term term) {
    return term instanceof Term.Constant
        || (term instanceof Term.Variable(String name, _) && scope.constants.contains(name));
  }

  /** Whether anything in two rules suggests that they never match together. */
  boolean mayExclude(RuleReading other) {
    return !opaque.equals(other.opaque)
        || !Collections.disjoint(ownAbsent(other), other.present)
        || !Collections.disjoint(other.ownAbsent(this), present)
        || tests.entrySet().stream()
            .anyMatch(column -> {
              Set<String> theirs = other.tests.getOrDefault(column.getKey(), Set.of());
              return !theirs.containsAll(column.getValue())
                  && !column.getValue().containsAll(theirs);
            });
  }

  private Set<String> ownAbsent(RuleReading other) {
    return absent.stream().filter(one -> !other.absent.contains(one)).collect(Collectors.toSet());
  }
}

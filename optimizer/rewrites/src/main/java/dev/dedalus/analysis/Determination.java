package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Function;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Finds the variables of a rule that its head determines: two matches of the body that give the
 * same head fact, including its destination, agree on these variables.
 *
 * <p>A variable is determined if the head contains it outside any computation. Bindings and
 * equalities pass this property from one side to the other, and a declared function passes it from
 * its arguments to its results. Negated literals and other comparisons determine nothing.
 */
final class Determination {
  private final SortedMap<String, Function> functions;
  private final Set<String> known = new TreeSet<>();

  private Determination(SortedMap<String, Function> functions) {
    this.functions = functions;
  }

  /** Analyzes a rule. */
  static Determination ofHead(CheckedRule rule, SortedMap<String, Function> functions) {
    Determination determination = new Determination(functions);
    TermTree.of(rule.rule().head()).forEach(determination::learn);
    int before;
    do {
      before = determination.known.size();
      rule.rule().body().forEach(determination::follow);
    } while (determination.known.size() > before);
    return determination;
  }

  /** Whether the head determines every column of a literal. */
  boolean determines(BodyItem.Literal literal) {
    return literal.arguments().stream().allMatch(this::isKnown);
  }

  private boolean isKnown(Term term) {
    return RuleValues.isValue(term)
        && known.containsAll(TermTree.variables(List.of(term)).keySet());
  }

  /** Records that a term is determined, and with it the variables that it binds as a pattern. */
  private void learn(Term term) {
    TermTree.binds(term).forEach(variable -> known.add(variable.name()));
  }

  private void follow(BodyItem item) {
    switch (item) {
      case BodyItem.Binding(var pattern, var expression, var _) -> unite(pattern, expression);
      case BodyItem.Comparison(var comparator, var left, var right, var _)
          when comparator == BodyItem.Comparator.EQUAL ->
          unite(left, right);
      case BodyItem.Literal literal
          when !literal.negated() && functions.containsKey(literal.relation()) ->
          call(literal, functions.get(literal.relation()).arguments().size());
      case BodyItem.Comparison _ -> {}
      case BodyItem.Literal _ -> {}
      case BodyItem.Range _ -> {}
      case BodyItem.Element _ -> {}
    }
  }

  private void call(BodyItem.Literal literal, int arguments) {
    if (literal.arguments().subList(0, arguments).stream().allMatch(this::isKnown)) {
      literal.arguments().subList(arguments, literal.arguments().size()).forEach(this::learn);
    }
  }

  private void unite(Term left, Term right) {
    if (isKnown(right)) {
      learn(left);
    }
    if (isKnown(left)) {
      learn(right);
    }
  }
}

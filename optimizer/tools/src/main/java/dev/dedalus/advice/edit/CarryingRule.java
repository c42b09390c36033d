package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds a key to one rule. In a keyed component, all literals get the same key. In another
 * component, only a widened head and its supplier do.
 *
 * <pre>
 * known(c, id)       :+ given(c, id, _, _).     known(c, id, series) :+ given(c, id, series, _).
 * turn(s, index())   :- next(_, _, s).          turn(s, index(; s))  :- next(_, _, s).
 * </pre>
 */
record CarryingRule(KeyPropagation propagation, String component) {
  /** Returns empty if the rule has an expression, or several values, in the place of the key. */
  Optional<Rule> apply(Rule rule) {
    List<BodyItem.Literal> agreeing = agreeing(rule);
    List<Term> present =
        agreeing.stream()
            .flatMap(literal ->
                propagation.position(component, literal).map(literal.arguments()::get).stream())
            .filter(term -> !(term instanceof Term.Wildcard))
            .distinct()
            .toList();
    if (present.size() > 1 || !present.stream().allMatch(Term.Variable.class::isInstance)) {
      return Optional.empty();
    }
    Term any = new Term.Wildcard(Span.NONE);
    Term value = present.isEmpty() ? freshVariable(rule) : present.getFirst();
    return Optional.of(
        StatementRules.mapLiterals(
            rule,
            literal ->
                withKey(literal, agreeing.size() > 1 && agreeing.contains(literal) ? value : any)));
  }

  private List<BodyItem.Literal> agreeing(Rule rule) {
    if (propagation.isKeyed(component)) {
      return StatementRules.withHead(rule).stream()
          .filter(literal ->
              propagation.isWidened(component, literal.relation())
                  || propagation.position(component, literal).isPresent())
          .toList();
    }
    return rule.kind() != Rule.Kind.FORGET
            && propagation.isWidened(component, rule.head().relation())
        ? List.of(rule.head().literal(), propagation.supplier(component, rule).orElseThrow())
        : List.of();
  }

  private Term freshVariable(Rule rule) {
    Set<String> taken = Names.constants(propagation.key().flow().program().source());
    taken.addAll(TermTree.variables(TermTree.of(rule)).keySet());
    return new Term.Variable(Names.fresh(propagation.key().name(), taken), Span.NONE);
  }

  private BodyItem.Literal withKey(BodyItem.Literal literal, Term value) {
    List<Term> columns = new ArrayList<>(literal.arguments());
    if (propagation.isWidened(component, literal.relation())) {
      columns.add(value);
    }
    propagation
        .position(component, literal)
        .filter(at -> columns.get(at) instanceof Term.Wildcard)
        .ifPresent(at -> columns.set(at, value));
    if (propagation.isKeyed(component) && value instanceof Term.Variable) {
      columns.replaceAll(column -> numberedWithin(column, value));
    }
    return literal.with(columns, literal.rows());
  }

  private static Term numberedWithin(Term column, Term key) {
    return column instanceof Term.Aggregate(var kind, var arguments, var keys, var span)
            && kind == Term.AggregateKind.INDEX
            && !keys.contains(key)
        ? new Term.Aggregate(kind, arguments, Names.appended(keys, key), span)
        : column;
  }
}

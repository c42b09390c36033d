package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Replaces a rule with {@code else} by one rule for each combination of present and missing rows. A
 * head with an aggregate reads the union of these rules.
 *
 * <pre>
 * h(x) :- r(k), t(k, x else 0)      h(x) :- r(k), t(k, x)
 *                                   h(x) :- r(k), !t(k, _), x = 0
 * </pre>
 */
final class Fallbacks {
  /** The limit of the literals with {@code else} in a rule. */
  static final int LITERALS_MAX = 5;

  private final Scope scope;
  private final List<Declaration> out = new ArrayList<>();
  private int copiedTerms;

  private Fallbacks(Scope scope) {
    this.scope = scope;
  }

  static List<Declaration> lower(List<Declaration> body, Scope scope) {
    Fallbacks fallbacks = new Fallbacks(scope);
    for (Declaration statement : body) {
      Statements.rule(statement)
          .filter(rule -> rule.body().stream().anyMatch(Fallbacks::hasElse))
          .ifPresentOrElse(
              rule -> fallbacks.split(statement, rule), () -> fallbacks.out.add(statement));
    }
    return fallbacks.out;
  }

  static boolean hasElse(BodyItem item) {
    return item instanceof BodyItem.Literal literal
        && !literal.negated()
        && literal.arguments().stream().anyMatch(Fallbacks::isElse);
  }

  private static boolean isElse(Term term) {
    return term instanceof Term.Sugar sugar && sugar.kind() == Term.SugarKind.ELSE;
  }

  /** Returns the items as they are if every row is present. */
  static List<BodyItem> present(List<BodyItem> body) {
    return body.stream()
        .map(item ->
            hasElse(item)
                ? TermTree.replace(
                    item, term -> isElse(term) ? ((Term.Sugar) term).operands().getFirst() : term)
                : item)
        .toList();
  }

  private static List<BodyItem> missing(BodyItem.Literal literal) {
    List<BodyItem> items = new ArrayList<>();
    items.add(
        TermTree.replace(
            literal.negation(), term -> isElse(term) ? new Term.Wildcard(term.span()) : term));
    for (Term column : literal.arguments()) {
      if (isElse(column) && column instanceof Term.Sugar(_, _, List<Term> operands, Span span)) {
        items.add(new BodyItem.Binding(operands.getFirst(), operands.getLast(), span));
      }
    }
    return items;
  }

  private void split(Declaration statement, Rule rule) {
    long literals = rule.body().stream().filter(Fallbacks::hasElse).count();
    if (rule.kind() == Rule.Kind.FORGET && hasElse(rule.body().getFirst())) {
      scope.report(
          DiagnosticCode.SYNTAX,
          rule.span(),
          "the rows to remove cannot have `else`",
          "remove `else` and its value");
      return;
    }
    if (literals > LITERALS_MAX || copiedTerms > Limits.TEXT_BYTES) {
      scope.report(
          DiagnosticCode.TOO_LARGE,
          rule.span(),
          "too many literals have `else`",
          "use at most "
              + LITERALS_MAX
              + " in a rule, and derive the other values in a relation of their own");
      return;
    }
    copiedTerms += TermTree.all(TermTree.of(rule)).size() << literals;
    List<List<BodyItem>> bodies =
        IntStream.range(0, 1 << literals).mapToObj(combination -> body(rule, combination)).toList();
    if (!Statements.aggregates(rule)) {
      bodies.forEach(body -> out.add(Statements.with(statement, rule.with(rule.head(), body))));
      return;
    }
    BodyItem.Literal union =
        BodyItem.Literal.of(GeneratedNames.MATCHES + out.size(), aggregated(rule), rule.span());
    bodies.forEach(body -> out.add(new Declaration.RuleStatement(Rule.deriving(union, body))));
    out.add(Statements.with(statement, rule.with(rule.head(), List.of(union))));
  }

  /** Each bit of the combination says whether the row of one literal is missing. */
  private static List<BodyItem> body(Rule rule, int combination) {
    List<BodyItem> body = new ArrayList<>();
    int bit = 0;
    for (BodyItem item : rule.body()) {
      boolean isMissing = hasElse(item) && ((combination >> bit++) & 1) != 0;
      body.addAll(isMissing ? missing((BodyItem.Literal) item) : present(List.of(item)));
    }
    return body;
  }

  private List<Term> aggregated(Rule rule) {
    Set<String> names = BodyFlow.names(TermTree.of(rule.head()));
    if (rule.head().arguments().stream().anyMatch(CollapsedValues::countsRows)) {
      names.addAll(scope.flow.binds(present(rule.body())));
    }
    return names.stream()
        .filter(name -> !scope.constants.contains(name))
        .<Term>map(name -> new Term.Variable(name, rule.head().span()))
        .toList();
  }
}

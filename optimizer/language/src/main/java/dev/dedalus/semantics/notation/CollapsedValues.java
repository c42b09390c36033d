package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reports a {@code sum}, a {@code count(*)} or an increment in which different rows give equal
 * values, which then count once. That cannot happen if the counted variables determine the row of
 * each literal, through its key.
 */
final class CollapsedValues {
  /** The end of the help for an aggregate. */
  static final String FOR_DISTINCT =
      "; for distinct values, derive them in a relation of their own";

  private final Scope scope;
  private final Declaration.Form form;
  private final List<BodyItem> body;
  private final KnownVariables known;

  private CollapsedValues(
      Rule rule, Rule written, Declaration.Form form, Scope scope, ValueShapes shapes) {
    this.scope = scope;
    this.form = form;
    this.known = new KnownVariables(rule, written, form, scope, shapes);
    this.body = known.body;
  }

  /** Checks a rule, given also as it was before its {@link StructuredValues} were lowered. */
  static void check(
      Rule rule, Rule written, Declaration.Form form, Scope scope, ValueShapes shapes) {
    if (rule.body().size() > KnownVariables.ITEMS_MAX) {
      return;
    }
    for (Term column : rule.head().arguments()) {
      if (column instanceof Term.Aggregate aggregate
          && (countsRows(column) || aggregate.kind() == Term.AggregateKind.SUM)) {
        new CollapsedValues(rule, written, form, scope, shapes)
            .checkAggregate(aggregate, rule.head());
      }
    }
    if (rule.head().relation().startsWith(Handling.SENT) && !Statements.aggregates(rule)) {
      new CollapsedValues(rule, written, form, scope, shapes).checkMessage(rule.head());
    }
    if (form == Declaration.Form.SERVICE && rule.kind() == Rule.Kind.NEXT && increments(rule)) {
      new CollapsedValues(rule, written, form, scope, shapes).checkIncrement(rule.head());
    }
  }

  /** Whether a term is {@code count(*)}. */
  static boolean countsRows(Term term) {
    return term instanceof Term.Aggregate one
        && one.kind() == Term.AggregateKind.COUNT
        && one.arguments().isEmpty();
  }

  /** Whether a rule computes a column from the value that the column has now. */
  static boolean increments(Rule rule) {
    List<Term> written = rule.head().arguments();
    return rule.literals().stream()
        .filter(read -> !read.negated() && read.relation().equals(rule.head().relation()))
        .anyMatch(read ->
            IntStream.range(0, Math.min(written.size(), read.arguments().size()))
                .anyMatch(i ->
                    !Collections.disjoint(
                        BodyFlow.names(computations(written.get(i), rule.body())),
                        BodyFlow.names(List.of(read.arguments().get(i))))));
  }

  /** Returns the arithmetic that gives a column its value, in the head or in bindings. */
  private static List<Term> computations(Term column, List<BodyItem> body) {
    List<Term> found = new ArrayList<>(List.of(column));
    Set<String> expanded = new HashSet<>();
    for (int i = 0; i < found.size(); i++) {
      Set<String> names = BodyFlow.names(List.of(found.get(i)));
      for (BodyItem item : body) {
        if (item instanceof BodyItem.Binding(Term.Variable(String name, _), Term value, _)
            && names.contains(name)
            && expanded.add(name)) {
          found.add(value);
        }
      }
    }
    return found.stream().filter(Term.Arithmetic.class::isInstance).toList();
  }

  /** Finds the first {@code in} whose elements the variables of the head do not tell apart. */
  private Optional<BodyItem> collapsedElement(Rule.Head head) {
    known.learn(List.copyOf(TermTree.variables(head.arguments()).values()));
    return body.stream()
        .filter(
            item -> item instanceof BodyItem.Element && !known.areKnown(known.key(item).values()))
        .findFirst();
  }

  private void checkMessage(Rule.Head head) {
    collapsedElement(head)
        .ifPresent(item ->
            scope.report(
                DiagnosticCode.COLLAPSED_VALUES,
                item.span(),
                "two elements with equal values send only one `" + head.relation() + "`",
                "give the channel a column for the element's position, or add up the values for each key first"));
  }

  private void checkIncrement(Rule.Head head) {
    head.arguments()
        .forEach(column -> BodyFlow.names(computations(column, body)).forEach(known::assume));
    collapsedElement(head)
        .ifPresent(item ->
            scope.report(
                DiagnosticCode.COLLAPSED_VALUES,
                item.span(),
                "two elements with equal values change the row of `"
                    + head.relation()
                    + "` only once",
                "add up the changes for each key first, as in `total(key, sum(n; i)) :- .., (i, (key, n)) in lines.`"));
  }

  private void checkAggregate(Term.Aggregate aggregate, Rule.Head head) {
    if (countsRows(aggregate)) {
      scope.flow.binds(body).forEach(known::assume);
    }
    known.learn(
        Statements.joined(
            TermTree.of(head), Statements.joined(aggregate.arguments(), aggregate.keys())));
    List<Term> keys = new ArrayList<>(aggregate.keys());
    List<String> steps = new ArrayList<>();
    for (BodyItem item : body) {
      known
          .key(item)
          .forEach((column, term) -> {
            if (!known.areKnown(List.of(term)) && !isTrigger(item, aggregate)) {
              keys.add(named(term, column, item, steps));
            }
          });
      known.learn(item instanceof BodyItem.Binding ? List.of() : scope.flow.patterns(item));
    }
    if (keys.size() == aggregate.keys().size()) {
      return;
    }
    if (!countsRows(aggregate)) {
      steps.add(
          "write `"
              + shown(new Term.Aggregate(aggregate.kind(), aggregate.arguments(), keys, Span.NONE))
              + "`");
    }
    scope.report(
        form == Declaration.Form.SERVICE
            ? DiagnosticCode.COLLAPSED_VALUES
            : DiagnosticCode.DISTINCT_VALUES,
        aggregate.span(),
        "`" + shown(aggregate) + "` counts rows with equal values only once",
        String.join(", and ", steps) + FOR_DISTINCT);
  }

  /**
   * Whether an item is a message that only asks for a sum with keys, and supplies none of its
   * operands.
   */
  private boolean isTrigger(BodyItem item, Term.Aggregate sum) {
    return !sum.keys().isEmpty()
        && item instanceof BodyItem.Literal literal
        && scope
            .declared(literal.relation())
            .filter(one -> !(one.source() instanceof Declaration.Table))
            .isPresent()
        && Collections.disjoint(BodyFlow.names(TermTree.of(item)), BodyFlow.names(List.of(sum)));
  }

  /** Replaces each {@code _} by a new variable, and adds that step to the cure. */
  private Term named(Term term, String column, BodyItem item, List<String> steps) {
    return TermTree.map(
        term,
        leaf -> {
          if (!(leaf instanceof Term.Wildcard)) {
            return leaf;
          }
          String name = column;
          for (int n = 2;
              scope.constants.contains(name)
                  || BodyFlow.names(TermTree.of(body)).contains(name)
                  || !known.assume(name);
              n++) {
            name = column + n;
          }
          steps.add(
              item instanceof BodyItem.Literal literal
                      && scope.declared(literal.relation()).isPresent()
                  ? "bind column `%s` of `%s` to `%s`".formatted(column, literal.relation(), name)
                  : "replace `_` by `%s` in `%s`"
                      .formatted(name, GeneratedNames.withMembers(Printer.print(item))));
          return new Term.Variable(name, leaf.span());
        });
  }

  private static String shown(Term term) {
    return GeneratedNames.withMembers(Printer.print(term));
  }
}

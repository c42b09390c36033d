package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.advice.source.TableCopy;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a watermark that only {@code forget} reads for each stripe of the numbers, so that the
 * stripe can be a partition key. Unlike the rewrite {@code watermark-partitioning}, this edit does
 * not prove that all stripes advance.
 *
 * <pre>
 * top(n) :- put(n).                          top(n, n % 64) :- put(n).
 * forget r(n) :- top(m), n < m - window.     forget r(n) :- top(m, n % 64), n < m - window.
 * </pre>
 */
record StripedWatermark(Declaration.Table table, int valueColumn) {
  private static final int STRIPES = 64;

  static List<CandidateEdit> of(CandidateEdit edit, String component) {
    List<CandidateEdit> found = new ArrayList<>();
    for (Declaration.Table table : edit.component(component).statements(Declaration.Table.class)) {
      table
          .keep()
          .filter(Declaration.Keep::max)
          .map(keep ->
              table.columns().stream()
                  .map(Declaration.Column::name)
                  .toList()
                  .indexOf(keep.column()))
          .flatMap(column -> new StripedWatermark(table, column).apply(edit, component))
          .ifPresent(found::add);
    }
    return found;
  }

  private Optional<CandidateEdit> apply(CandidateEdit edit, String component) {
    List<Declaration> body = new ArrayList<>();
    boolean isRead = false;
    for (Declaration statement : edit.statements(component)) {
      List<BodyItem.Literal> uses =
          StatementRules.of(statement).stream()
              .flatMap(rule -> StatementRules.withHead(rule).stream())
              .filter(this::isWatermark)
              .toList();
      Optional<Term> number =
          uses.size() == 1 ? number(statement, uses.getFirst()) : Optional.empty();
      if (number.isPresent()) {
        isRead |= statement instanceof Declaration.Forget;
        body.add(StatementRules.map(statement, rule -> striped(rule, number.get())));
      } else if (uses.isEmpty()) {
        body.add(statement.equals(table) ? stripedTable() : statement);
      } else {
        return Optional.empty();
      }
    }
    Set<String> widened = Set.of(ObservedRelations.name(component, table.name()));
    List<Declaration> whole =
        edit.replaced(component, body).stream()
            .map(one ->
                one instanceof Declaration.Test test
                    ? AdaptedTests.withNewColumn(test, widened)
                    : one)
            .toList();
    Change change =
        new Change(
            "keep `%s` for each of %d stripes".formatted(table.name(), STRIPES),
            List.of("A stripe keeps its rows until it gets a later number itself."),
            List.of());
    return isRead ? edit.with(whole, change) : Optional.empty();
  }

  private boolean isWatermark(BodyItem.Literal literal) {
    return literal.relation().equals(table.name());
  }

  /**
   * Returns the number that a statement writes to the watermark, or that it forgets behind a
   * window.
   */
  private Optional<Term> number(Declaration statement, BodyItem.Literal use) {
    Term value = use.arguments().get(valueColumn);
    if (statement instanceof Declaration.RuleStatement(Rule rule)
        && isWatermark(rule.head().literal())) {
      return Optional.of(value).filter(term -> !(term instanceof Term.Aggregate));
    }
    if (statement instanceof Declaration.Forget forget
        && !use.negated()
        && !use.fresh()
        && Collections.frequency(TermTree.all(TermTree.of(forget.body())), value) == 2) {
      for (BodyItem item : forget.body()) {
        if (item
                instanceof
                BodyItem.Comparison(var comparator, Term.Variable number, Term.Arithmetic bound, _)
            && (comparator == BodyItem.Comparator.LESS
                || comparator == BodyItem.Comparator.LESS_OR_EQUAL)
            && bound.operator() == Term.Operator.SUBTRACT
            && bound.left().equals(value)) {
          return Optional.of(number);
        }
      }
    }
    return Optional.empty();
  }

  private Rule striped(Rule rule, Term number) {
    Term stripe =
        new Term.Arithmetic(
            Term.Operator.REMAINDER,
            number,
            new Term.Constant(Value.of(STRIPES), Span.NONE),
            Span.NONE);
    return StatementRules.mapLiterals(
        rule,
        literal ->
            isWatermark(literal)
                ? literal.with(Names.appended(literal.arguments(), stripe), List.of())
                : literal);
  }

  private Declaration stripedTable() {
    return new TableCopy(table)
        .withoutInit()
        .addKeyColumn(
            new Declaration.Column("stripe", new TypeName.Simple("int", Span.NONE), Span.NONE))
        .build();
  }
}

package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.TableCopy;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * Gives each key its own copy of a table's {@code init} rows. The keys are not known in advance, so
 * every arrival derives the rows for its key:
 *
 * <pre>
 * table last(n: int) init (0) keep max(n);     table last(n: int, shop: string) keep max(n);
 *                                              last(0, shop) :- buy(_, _, shop).
 * </pre>
 *
 * Deriving the rows again has no effect, provided that the table never deletes rows.
 */
final class InitialRowsPerKey {
  private InitialRowsPerKey() {}

  /**
   * Returns the table without {@code init}, followed by the rules; empty if that would differ.
   *
   * @param table a table whose last column is the key, and whose {@code init} rows lack it
   * @param statements all statements of the component
   * @param position finds the key in a literal of a request or channel
   */
  static Optional<List<Declaration>> of(
      Declaration.Table table,
      List<Declaration> statements,
      String key,
      Function<BodyItem.Literal, Optional<Integer>> position) {
    if (table.until().isPresent()
        || statements.stream().anyMatch(one -> noticesRepeats(one, table.name()))) {
      return Optional.empty();
    }
    Term variable = new Term.Variable(key, Span.NONE);
    SequencedMap<String, BodyItem> arrivals = new LinkedHashMap<>();
    for (Declaration statement : statements) {
      if (statement instanceof Declaration.RuleStatement(Rule rule)) {
        Names.literals(rule.body())
            .forEach(read ->
                position
                    .apply(read)
                    .ifPresent(
                        at -> arrivals.putIfAbsent(read.relation(), onlyKey(read, at, variable))));
      }
    }
    List<Declaration> replaced =
        new ArrayList<>(List.of(new TableCopy(table).withoutInit().build()));
    for (List<Term> row : table.init()) {
      List<Term> columns = new ArrayList<>(row);
      columns.add(variable);
      Rule.Head head = new Rule.Head(table.name(), Optional.empty(), columns, List.of(), Span.NONE);
      for (BodyItem arrival : arrivals.values()) {
        replaced.add(
            new Declaration.RuleStatement(
                new Rule(Rule.Kind.NOW, head, List.of(arrival), Span.NONE)));
      }
    }
    return Optional.of(replaced);
  }

  /** A forgotten row would come back, and {@code new} would match a row that {@code init} hides. */
  private static boolean noticesRepeats(Declaration statement, String table) {
    return switch (statement) {
      case Declaration.Forget forget -> forget.relation().equals(table);
      case Declaration.RuleStatement(Rule rule) ->
          Names.literals(rule.body())
              .anyMatch(read -> read.fresh() && read.relation().equals(table));
      default -> false;
    };
  }

  private static BodyItem onlyKey(BodyItem.Literal arrival, int position, Term key) {
    List<Term> columns =
        new ArrayList<>(
            Collections.nCopies(arrival.arguments().size(), new Term.Wildcard(Span.NONE)));
    columns.set(position, key);
    return new BodyItem.Literal(false, false, arrival.relation(), columns, List.of(), Span.NONE);
  }
}

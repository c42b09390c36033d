package dev.dedalus.engine.plan;

import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An optimization that joins only the greatest or least row of a literal. It applies if the literal
 * binds one variable, which is used in one comparison only. In {@code forget vote(s) :- settled(m),
 * s < m} the greatest m derives everything that the others do, so the votes are scanned once
 * however many rows arrive.
 *
 * @param column the column that is compared
 * @param sign 1 to join the greatest row, -1 to join the least
 */
public record MinMaxPruning(int column, int sign) {
  /** Finds the greatest or least row of a transient table. */
  public record Search(Table table, RowComparator order, int sign) {
    /** Returns the row's number, or {@link Table#NONE} if the table is empty. */
    public int row() {
      int best = table.top - 1;
      for (int row = 0; row < table.top - 1; row++) {
        if (sign
                * order.compare(
                    table.page(row), table.offset(row), table.page(best), table.offset(best))
            > 0) {
          best = row;
        }
      }
      return best;
    }
  }

  /** Returns the pruning for a literal of a rule's body, if it applies. */
  static Optional<MinMaxPruning> of(PlainRule rule, int literal) {
    List<PlainItem> others = new ArrayList<>(rule.body());
    if (!(others.remove(literal) instanceof PlainItem.Match(_, var columns))) {
      return Optional.empty();
    }
    List<String> names = columns.stream().flatMap(Optional::stream).toList();
    if (names.size() != 1 || has(rule.columns(), names.getFirst())) {
      return Optional.empty();
    }
    String name = names.getFirst();
    others.removeIf(item -> !has(item, name));
    int sign =
        others.size() == 1 && others.getFirst() instanceof PlainItem.Test test
            ? direction(test, name)
            : 0;
    return sign == 0
        ? Optional.empty()
        : Optional.of(new MinMaxPruning(columns.indexOf(Optional.of(name)), sign));
  }

  /**
   * Returns 0 unless the bare variable is one side, because an expression over it may have no
   * value.
   */
  private static int direction(PlainItem.Test test, String name) {
    int ofRight =
        switch (test.comparator()) {
          case LESS, LESS_OR_EQUAL -> 1;
          case GREATER, GREATER_OR_EQUAL -> -1;
          case EQUAL, NOT_EQUAL -> 0;
        };
    if (test.right() instanceof Term.Variable && !has(List.of(test.left()), name)) {
      return ofRight;
    }
    return test.left() instanceof Term.Variable && !has(List.of(test.right()), name) ? -ofRight : 0;
  }

  private static boolean has(PlainItem item, String name) {
    return switch (item) {
      case PlainItem.Match(_, var columns) -> columns.contains(Optional.of(name));
      case PlainItem.Absent(_, var variables) -> variables.contains(name);
      case PlainItem.Test(_, Term left, Term right) -> has(List.of(left, right), name);
      case PlainItem.Let(Term pattern, Term value) -> has(List.of(pattern, value), name);
      case PlainItem.Between(String variable, Term low, Term high) ->
          variable.equals(name) || has(List.of(low, high), name);
      case PlainItem.In(Term pattern, Term set) -> has(List.of(pattern, set), name);
      case PlainItem.Apply call -> has(call.arguments(), name) || has(call.results(), name);
    };
  }

  private static boolean has(List<Term> terms, String name) {
    return TermTree.variables(terms).containsKey(name);
  }

  /** Binds the search to the literal's table. */
  public Search in(Table table, RowLayout columns, LeafCodec codec) {
    int[] leaves =
        IntStream.range(columns.offsets().get(column), columns.offsets().get(column + 1)).toArray();
    return new Search(table, new RowComparator(columns.leaves(), leaves, codec), sign);
  }
}

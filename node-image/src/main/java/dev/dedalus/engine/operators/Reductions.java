package dev.dedalus.engine.operators;

import dev.dedalus.engine.operators.Stage.Source;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Fold;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberColumn;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.syntax.Term.AggregateKind;
import java.util.List;
import java.util.Optional;

/** Finds the result that an aggregate or a numbering has for a body of one row. */
final class Reductions {
  private Reductions() {}

  /** Returns the stage of an aggregate of a transient body. */
  static Stage of(AggregateRule rule, Catalog catalog, Runnable operator) {
    List<Source> columns = rule.columns().stream().flatMap(fold -> source(fold).stream()).toList();
    return columns.size() < rule.columns().size()
        ? new Stage.Operator(operator)
        : new Stage.Reduction(
            catalog.origin(rule.rule(), rule.head()), rule.body(), rule.head(), columns, operator);
  }

  /** Returns the stage of a numbering of a transient body. */
  static Stage of(NumberingRule rule, Catalog catalog, Runnable operator) {
    List<Source> columns = rule.columns().stream().map(Reductions::source).toList();
    return new Stage.Reduction(
        catalog.origin(rule.rule(), rule.head()), rule.body(), rule.head(), columns, operator);
  }

  /** Returns empty for a set, which must be built. */
  private static Optional<Source> source(Fold fold) {
    return switch (fold) {
      case Fold.Same(int column) -> Optional.of(new Source.Column(column));
      case Fold.Choose(int column, _) -> Optional.of(new Source.Column(column));
      case Fold.Over(AggregateKind kind, List<Integer> over, _) ->
          switch (kind) {
            case COUNT -> Optional.of(new Source.Constant(1));
            case MIN, MAX, SUM -> Optional.of(new Source.Column(over.getFirst()));
            case COLLECT, CHOOSE, INDEX -> Optional.empty();
          };
    };
  }

  private static Source source(NumberColumn column) {
    return column.counts()
        ? new Source.Constant(0)
        : new Source.Column(column.columns().getFirst());
  }
}

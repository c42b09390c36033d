package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Fold;
import dev.dedalus.function.ExactSum;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One column of a large group's head, which follows each change instead of reading all rows again.
 */
final class RunningFold {
  private final Fold fold;
  private final List<Integer> columns;

  /** How many rows have each combination of the folded columns. */
  private final TreeMap<Row, Integer> counts = new TreeMap<>();

  private long sum;
  private long upperHalves;

  RunningFold(Fold fold) {
    this.fold = fold;
    this.columns =
        switch (fold) {
          case Fold.Same(int column) -> List.of(column);
          case Fold.Over over -> over.columns();
          case Fold.Choose choice -> choice.order();
        };
  }

  void change(Row row, int sign) {
    Value[] values = new Value[columns.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = row.get(columns.get(i));
    }
    int before = counts.size();
    counts.merge(Row.wrap(values), sign, (count, more) -> count + more == 0 ? null : count + more);
    if (counts.size() != before
        && values.length > 0
        && values[0] instanceof Value.IntValue(long value)) {
      sum += sign * value;
      upperHalves += sign * (value >> ExactSum.UPPER_SHIFT);
    }
  }

  /** Returns what {@link Fold#of} returns for the present rows, of which there is at least one. */
  @Nullable Value value() {
    return switch (fold) {
      case Fold.Same _ -> counts.firstKey().get(0);
      case Fold.Choose choice -> counts.firstKey().get(columns.indexOf(choice.column()));
      case Fold.Over over ->
          switch (over.kind()) {
            case COUNT -> Value.of(counts.size());
            case SUM -> over.admit(sum, upperHalves) ? Value.of(sum) : null;
            case MIN -> counts.firstKey().get(0);
            case MAX -> counts.lastKey().get(0);
            case COLLECT ->
                new Value.SetValue(counts.keySet().stream().map(row -> row.get(0)).toList());
            case CHOOSE, INDEX -> throw new IllegalStateException("not folded: " + over.kind());
          };
    };
  }
}

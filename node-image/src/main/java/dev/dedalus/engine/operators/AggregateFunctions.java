package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.ScanPlan;
import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.OrderedIndex;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.RowOrder.Direction;
import dev.dedalus.engine.storage.StoredRows;
import dev.dedalus.evaluate.ir.Fold;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.function.ExactSum;
import dev.dedalus.syntax.Term.AggregateKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Computes the head of an aggregate rule from the rows of one group. */
final class AggregateFunctions {
  /** The head row that was computed last. */
  final long[] made;

  private final RowLayout columns;
  private final LeafCodec codec;
  private final StepBudget budget;
  private final Folded[] folds;
  private final int[] starts;
  private final List<Accumulator> accumulators = new ArrayList<>();
  private final List<DistinctValues> distinctValues = new ArrayList<>();

  /** The order in which the best row comes first, by the place of its accumulator. */
  private final SortedMap<Integer, List<ScanPlan.Column>> orders = new TreeMap<>();

  private @Nullable OrderedIndex[] sorted = {};
  private final StoredRows body;
  private boolean readsAllRows;

  /** The values of the {@link Accumulator}s, group by group. */
  private long[] numbers = {};

  /** The group whose head is being computed. */
  private long[] cells = {};

  private int from;
  private int count;
  private int group;
  private IntList rows = new IntList();

  /** False once a sum of that group has overflowed. */
  private boolean hasValue;

  /** Computes one column of the head, and writes its leaves at an offset. */
  private interface Folded {
    void write(int at);
  }

  /**
   * Prepares the functions of a rule.
   *
   * @param columns the layout of the body
   * @param head the layout of the head
   */
  AggregateFunctions(
      AggregateRule rule,
      StoredRows body,
      RowLayout columns,
      RowLayout head,
      LeafCodec codec,
      StepBudget budget) {
    this.budget = budget;
    this.columns = columns;
    this.codec = codec;
    this.made = new long[head.width()];
    this.starts = head.offsets().stream().mapToInt(Integer::intValue).toArray();
    this.body = body;
    this.folds = rule.columns().stream().map(fold -> folded(rule, fold)).toArray(Folded[]::new);
  }

  private Folded folded(AggregateRule rule, Fold fold) {
    return switch (fold) {
      case Fold.Same(int column) -> {
        int[] leaves = columns.leavesOf(List.of(column));
        yield at -> copy(cells, from, leaves, at);
      }
      case Fold.Over over when addsUp(rule, columns, fold) ->
          over.kind() == AggregateKind.COUNT ? at -> made[at] = count : sum(over);
      case Fold.Over(AggregateKind kind, List<Integer> over, _)
          when kind == AggregateKind.MAX || kind == AggregateKind.MIN ->
          best(over, kind == AggregateKind.MAX ? 1 : -1, over.getFirst());
      case Fold.Over over -> different(over);
      case Fold.Choose(int column, List<Integer> order) -> best(order, -1, column);
    };
  }

  /** Whether an aggregate is a count or a sum to which every row of a group contributes. */
  private static boolean addsUp(AggregateRule rule, RowLayout columns, Fold fold) {
    return fold instanceof Fold.Over(AggregateKind kind, List<Integer> over, _)
        && (kind == AggregateKind.COUNT || kind == AggregateKind.SUM)
        && over.stream().distinct().count() == columns.types().size() - rule.groupSize();
  }

  /** Whether the rule may have to scan the rows of a group, so that its body needs an index. */
  static boolean needsRowScan(AggregateRule rule, RowLayout columns) {
    return !rule.columns().stream()
        .allMatch(fold -> fold instanceof Fold.Same || addsUp(rule, columns, fold));
  }

  private void copy(long[] cells, int from, int[] leaves, int at) {
    for (int i = 0; i < leaves.length; i++) {
      made[at + i] = cells[from + leaves[i]];
    }
  }

  /** Selects a column of the row that is greatest (1) or least (-1) in the given columns. */
  private Folded best(List<Integer> by, int sign, int column) {
    int[] leaves = columns.leavesOf(List.of(column));
    int place = accumulators.size();
    Direction direction = sign > 0 ? Direction.DESCENDING : Direction.ASCENDING;
    orders.put(place, by.stream().map(each -> new ScanPlan.Column(each, direction)).toList());
    accumulators.add(
        new Accumulator.Best(
            body, new RowComparator(columns.leaves(), columns.leavesOf(by), codec), sign));
    return at -> {
      int row = (int) numbers[group * accumulators.size() + place] - 1;
      copy(body.page(row), body.offset(row), leaves, at);
    };
  }

  private Folded sum(Fold.Over sum) {
    int place = accumulators.size();
    int leaf = columns.offsets().get(sum.columns().getFirst());
    accumulators.add(new Accumulator.Sum(leaf, 0));
    if (sum.check().isEmpty()) {
      return at -> made[at] = numbers[group * accumulators.size() + place];
    }
    accumulators.add(new Accumulator.Sum(leaf, ExactSum.UPPER_SHIFT));
    return at -> {
      int first = group * accumulators.size() + place;
      made[at] = numbers[first];
      hasValue = sum.admit(made[at], numbers[first + 1]);
    };
  }

  /** Aggregates the distinct values of some columns. */
  private Folded different(Fold.Over fold) {
    AggregateKind kind = fold.kind();
    List<Integer> over = fold.columns();
    readsAllRows = true;
    DistinctValues values =
        new DistinctValues(
            columns, kind == AggregateKind.COLLECT ? over.subList(0, 1) : over, codec);
    distinctValues.add(values);
    return switch (kind) {
      case COUNT -> at -> made[at] = values.collect(body, rows).count();
      case SUM ->
          at -> {
            made[at] = values.collect(body, rows).sum(0);
            hasValue = fold.admit(made[at], values.sum(ExactSum.UPPER_SHIFT));
          };
      case COLLECT -> at -> made[at] = values.collect(body, rows).set(budget);
      case MIN, MAX, CHOOSE, INDEX -> throw new IllegalArgumentException("not of values: " + kind);
    };
  }

  /** Resets the accumulators of a group. */
  void begin(int group) {
    int end = (group + 1) * accumulators.size();
    if (end > numbers.length) {
      numbers = Arrays.copyOf(numbers, 2 * end);
    }
    for (int at = group * accumulators.size(); at < end; at++) {
      numbers[at] = 0;
    }
  }

  /**
   * Updates the accumulators of a group for an insertion (1) or a deletion (-1).
   *
   * @param row the number of the row in the body, which counts and sums do not need
   */
  void follow(int group, int row, long[] cells, int from, int sign) {
    for (int i = 0; i < accumulators.size(); i++) {
      int at = group * accumulators.size() + i;
      numbers[at] = accumulators.get(i).follow(numbers[at], row, cells, from, sign);
    }
  }

  /** Whether a group needs a {@link #rescan} before its head is computed. */
  boolean needsRows(int group) {
    for (int i = 0; i < accumulators.size(); i++) {
      if (accumulators.get(i) instanceof Accumulator.Best
          && numbers[group * accumulators.size() + i] == Accumulator.Best.LOST) {
        return true;
      }
    }
    return readsAllRows;
  }

  /** Creates the indexes for {@link #tryReplaceLost}, unless every change scans its group. */
  void useOrders(OrderedIndexes ordered, Index byGroup) {
    if (!readsAllRows) {
      sorted = new OrderedIndex[accumulators.size()];
      orders.forEach((place, order) -> sorted[place] = ordered.of(byGroup, columns, order));
    }
  }

  /**
   * Finds the successors of a group's deleted best rows, and returns whether this saves the {@link
   * #rescan}. The key of the index by group must hold the group.
   */
  boolean tryReplaceLost(int group) {
    for (int place = 0; place < sorted.length; place++) {
      OrderedIndex index = sorted[place];
      int at = group * accumulators.size() + place;
      if (index != null && numbers[at] == Accumulator.Best.LOST) {
        numbers[at] = index.first() + 1L;
      }
    }
    return sorted.length > 0;
  }

  /** Recomputes the accumulators of a group from all its rows. */
  void rescan(int group, IntList rows) {
    this.rows = rows;
    begin(group);
    for (int i = 0; i < rows.size && !accumulators.isEmpty(); i++) {
      int row = rows.items[i];
      follow(group, row, body.page(row), body.offset(row), 1);
    }
  }

  /**
   * Computes the head of a group, and returns whether it has one. It has none if a sum overflows.
   *
   * @param cells holds the group's key at offset {@code from}
   * @param count the number of rows in the group
   */
  boolean make(int group, long[] cells, int from, int count) {
    this.group = group;
    this.cells = cells;
    this.from = from;
    this.count = count;
    hasValue = true;
    for (int i = 0; i < folds.length && hasValue; i++) {
      folds[i].write(starts[i]);
    }
    return hasValue;
  }

  /** Releases excessive capacity. All groups must have numbers less than {@code top}. */
  void trim(int top) {
    numbers = Capacity.trim(numbers, top * accumulators.size());
    distinctValues.forEach(DistinctValues::trim);
    // This may be a page that its table has released.
    cells = made;
  }

  /** An incrementally maintained number for each group, which saves a scan of the group. */
  private sealed interface Accumulator {
    /** Returns the value after an insertion (1) or a deletion (-1). The initial value is 0. */
    long follow(long before, int row, long[] cells, int from, int sign);

    /** The wrapping sum of a leaf, with each value shifted to the right. */
    record Sum(int leaf, int shift) implements Accumulator {
      @Override
      public long follow(long before, int row, long[] cells, int from, int sign) {
        return before + sign * (cells[from + leaf] >> shift);
      }
    }

    /** The number of the greatest (1) or least (-1) row, plus 1. */
    record Best(StoredRows body, RowComparator order, int direction) implements Accumulator {
      /** The best row was deleted, so its successor must be found. */
      static final long LOST = -1;

      @Override
      public long follow(long before, int row, long[] cells, int from, int sign) {
        if (sign < 0 || before == LOST) {
          return before == row + 1L ? LOST : before;
        }
        int best = (int) before - 1;
        return before == 0
                || direction * order.compare(cells, from, body.page(best), body.offset(best)) > 0
            ? row + 1L
            : before;
      }
    }
  }
}

package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates an aggregate rule by hash aggregation. It tracks the row count and the current result
 * of each group, and recomputes the groups whose rows changed.
 */
final class GroupByOperator implements MemoryOwner {
  private final Table body;
  private final Index byGroup;
  private final HeadSink head;

  /** The head's relation, if its rows can be retracted by number. */
  private final @Nullable CountedRelation headRows;

  private final Table groups;
  private final StepBudget budget;
  private final int store;
  private final AggregateRule rule;
  private final AggregateFunctions folds;
  private final long[] made;
  private final IntList rows = new IntList();
  private final IntList touched = new IntList();

  /** The rows of a transient body at which the group changes, and its end. */
  private final IntList runs = new IntList();

  private int[] counts = new int[8];
  private boolean[] marked = new boolean[8];
  private boolean[] hasHead = new boolean[8];
  private int[] rowOfHead = new int[8];
  private long[] heads;

  /**
   * Creates an operator without groups.
   *
   * @param columns the layout of the body
   * @param byGroup the body's index on the group key
   * @param made the layout of the head
   */
  GroupByOperator(
      AggregateRule rule,
      RowLayout columns,
      Table body,
      Index byGroup,
      HeadSink head,
      RowLayout made,
      LeafCodec codec,
      StepBudget budget) {
    this.budget = budget;
    this.store = rule.body();
    this.rule = rule;
    this.body = body;
    this.byGroup = byGroup;
    this.head = head;
    this.headRows = head instanceof CountedRelation rows ? rows : null;
    this.groups = new Table(columns.offsets().get(rule.groupSize()));
    this.folds = new AggregateFunctions(rule, body, columns, made, codec, budget);
    this.made = folds.made;
    this.heads = new long[8 * made.width()];
  }

  /** Makes ordered indexes replace the least or greatest row of a group when it is deleted. */
  void useOrders(OrderedIndexes ordered) {
    folds.useOrders(ordered, byGroup);
  }

  /** Applies an insertion (1) or a deletion (-1) in the body. */
  void mark(int row, int sign) {
    mark(row, body.page(row), body.offset(row), sign);
  }

  /** Applies the change of a row outside the table, which suffices for counts and sums. */
  void mark(long[] cells, int from, int sign) {
    mark(Table.NONE, cells, from, sign);
  }

  private void mark(int row, long[] cells, int from, int sign) {
    mark(groupOf(cells, from), row, cells, from, sign);
  }

  private int groupOf(long[] cells, int from) {
    int group = groups.add(cells, from);
    if (group < 0) {
      return ~group;
    }
    add(group);
    return group;
  }

  private void mark(int group, int row, long[] cells, int from, int sign) {
    counts[group] += sign;
    folds.follow(group, row, cells, from, sign);
    if (!marked[group]) {
      marked[group] = true;
      touched.add(group);
    }
  }

  private void add(int group) {
    if (group >= Capacity.RETAINED && group == counts.length - 1) {
      budget.checkRoom(store, usedBytes());
    }
    if (group >= counts.length) {
      int size = 2 * counts.length;
      budget.reserve((long) size * made.length * Long.BYTES);
      counts = Arrays.copyOf(counts, size);
      marked = Arrays.copyOf(marked, size);
      hasHead = Arrays.copyOf(hasHead, size);
      rowOfHead = Arrays.copyOf(rowOfHead, size);
      heads = Arrays.copyOf(heads, size * made.length);
    }
    counts[group] = 0;
    folds.begin(group);
    marked[group] = false;
    hasHead[group] = false;
  }

  /** Derives the heads of the groups that changed. */
  void fold() {
    for (int i = 0; i < touched.size; i++) {
      int group = touched.items[i];
      marked[group] = false;
      int from = group * made.length;
      boolean hasRows = counts[group] > 0;
      boolean derives = hasRows && make(group);
      if (hasHead[group] && !(derives && isMade(from))) {
        withdraw(group);
      }
      if (!hasRows) {
        groups.remove(group);
      } else if (derives && !hasHead[group]) {
        hasHead[group] = true;
        System.arraycopy(made, 0, heads, from, made.length);
        System.arraycopy(made, 0, head.key(), 0, made.length);
        if (headRows == null) {
          head.support(1);
        } else {
          rowOfHead[group] = headRows.hold();
        }
      }
    }
    touched.clear();
  }

  private void withdraw(int group) {
    if (headRows == null) {
      System.arraycopy(heads, group * made.length, head.key(), 0, made.length);
      head.support(-1);
    } else {
      headRows.hold(rowOfHead[group], -1);
    }
    hasHead[group] = false;
  }

  /** Aggregates a transient body. */
  void foldTransient() {
    budget.enter(rule.rule(), rule.head(), 0);

    try {
      int current = Table.NONE;
      for (int row = 0; row < body.top; row++) {
        budget.work.visit();
        long[] cells = body.page(row);
        int from = body.offset(row);
        // A join derives the rows of a group together.
        if (current == Table.NONE || !groups.isSame(current, cells, from)) {
          current = groupOf(cells, from);
          runs.add(row);
        }
        mark(current, row, cells, from, 1);
      }
      runs.add(body.top);
      for (int group = 0; group < groups.top; group++) {
        budget.work.visit();
        if (make(group)) {
          head.derive(made, 0);
        }
      }
    } finally {
      touched.clear();
      groups.clear();
      runs.clear();
    }
  }

  private boolean isMade(int from) {
    return Arrays.equals(heads, from, from + made.length, made, 0, made.length);
  }

  private boolean make(int group) {
    if (folds.needsRows(group)) {
      groups.copy(group, byGroup.key);
      if (!folds.tryReplaceLost(group)) {
        listRows(group);
        budget.enter(rule.rule(), rule.head(), rows.size);
        folds.rescan(group, rows);
      }
    }
    return folds.make(group, groups.page(group), groups.offset(group), counts[group]);
  }

  private void listRows(int group) {
    rows.clear();
    if (runs.size == groups.top + 1) {
      for (int row = runs.items[group]; row < runs.items[group + 1]; row++) {
        rows.add(row);
      }
    } else {
      for (int row = byGroup.first(); row != Table.NONE; row = byGroup.next(row)) {
        rows.add(row);
      }
    }
  }

  @Override
  public long usedBytes() {
    return groups.usedBytes() + groups.size() * (made.length + 2L) * Long.BYTES;
  }

  @Override
  public void trim() {
    groups.trim();
    counts = Capacity.trim(counts, groups.top);
    marked = Capacity.trim(marked, groups.top);
    hasHead = Capacity.trim(hasHead, groups.top);
    rowOfHead = Capacity.trim(rowOfHead, groups.top);
    if (heads.length > counts.length * made.length) {
      heads = Arrays.copyOf(heads, counts.length * made.length);
    }
    rows.clear();
    rows.trim();
    touched.trim();
    runs.trim();
    folds.trim(groups.top);
  }
}

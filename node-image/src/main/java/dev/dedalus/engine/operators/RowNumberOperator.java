package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.RowMergeSort;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.ir.RuleSet.NumberColumn;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Evaluates a rule that numbers rows with {@code index}. Any change renumbers all rows. */
final class RowNumberOperator implements MemoryOwner {

  private final NumberingRule rule;
  private final StepBudget budget;
  private final Table body;
  private final Index all;
  private final HeadSink head;
  private final RowMergeSort sort;

  private final int othersWidth;
  private final int width;
  private final Numbered[] numbered;
  private final IntList rows = new IntList();
  private long[] heads = {};
  private int headCount;

  /** The source of one column of the head. */
  private sealed interface Numbered {
    /** These leaves of the body. */
    record Copied(int first, int count) implements Numbered {}

    /** The number among all rows. */
    record OfAll() implements Numbered {}

    /** The number among the rows with equal keys. */
    record OfKey(KeyedNumbers numbers) implements Numbered {}
  }

  /**
   * Creates an operator without rows.
   *
   * @param columns the layout of the body
   * @param all the body's index with an empty key
   * @param width the number of leaves in a row of the head
   */
  RowNumberOperator(
      NumberingRule rule,
      RowLayout columns,
      Table body,
      Index all,
      HeadSink head,
      int width,
      LeafCodec codec,
      StepBudget budget) {
    this.rule = rule;
    this.budget = budget;

    this.body = body;
    this.all = all;
    this.head = head;

    this.width = width;
    this.othersWidth = columns.offsets().get(rule.others());
    this.sort = new RowMergeSort(body, RowComparator.of(columns, codec));
    List<Numbered> made = new ArrayList<>();
    for (NumberColumn column : rule.columns()) {
      made.add(
          !column.counts()
              ? new Numbered.Copied(
                  columns.offsets().get(column.columns().getFirst()),
                  columns.leavesOf(column.columns()).length)
              : column.columns().isEmpty()
                  ? new Numbered.OfAll()
                  : new Numbered.OfKey(new KeyedNumbers(columns.leavesOf(column.columns()))));
    }
    this.numbered = made.toArray(Numbered[]::new);
  }

  /** Retracts the previous results and numbers all rows again. */
  void renumber() {
    support(-1);
    rows.clear();
    for (int row = all.first(); row != Table.NONE; row = all.next(row)) {
      rows.add(row);
    }
    number();
    support(1);
  }

  private void support(int sign) {
    for (int i = 0; i < headCount; i++) {
      System.arraycopy(heads, i * width, head.key(), 0, width);
      head.support(sign);
    }
  }

  /** Numbers the rows of a transient body. */
  void numberTransient() {
    rows.clear();
    for (int row = 0; row < body.top; row++) {
      rows.add(row);
    }
    try {
      number();
      for (int i = 0; i < headCount; i++) {
        budget.work.visit();
        head.derive(heads, i * width);
      }
    } finally {
      headCount = 0;
    }
  }

  private void number() {
    budget.enter(rule.rule(), rule.head(), rows.size);
    sort.sort(rows);
    if (heads.length < rows.size * width) {
      int size = (rows.size + rows.size / 8) * width;
      budget.reserve((long) size * Long.BYTES);
      heads = new long[size];
    }
    headCount = rows.size;
    int different = 0;
    for (int i = 0; i < headCount; i++) {
      if (i > 0 && !isSame(rows.items[i - 1], rows.items[i])) {
        different++;
      }
      make(rows.items[i], different, i * width);
    }
    for (Numbered column : numbered) {
      if (column instanceof Numbered.OfKey(KeyedNumbers numbers)) {
        numbers.clear();
      }
    }
  }

  private void make(int row, int different, int from) {
    int at = from;
    for (Numbered column : numbered) {
      switch (column) {
        case Numbered.Copied(int first, int count) -> {
          System.arraycopy(body.page(row), body.offset(row) + first, heads, at, count);
          at += count;
        }
        case Numbered.OfAll() -> heads[at++] = different;
        case Numbered.OfKey(KeyedNumbers numbers) ->
            heads[at++] = numbers.of(body.page(row), body.offset(row), different);
      }
    }
  }

  private boolean isSame(int row, int other) {
    int from = body.offset(row);
    int to = body.offset(other);
    return Arrays.equals(
        body.page(row), from, from + othersWidth, body.page(other), to, to + othersWidth);
  }

  /** Numbers rows from 0 for each key: {@code index(; g)}. */
  private static final class KeyedNumbers {
    private final int[] leaves;
    private final Table keys;

    /** For each key, the overall number and the number within the key of its last row. */
    private final IntList lastOfAll = new IntList();

    private final IntList last = new IntList();

    KeyedNumbers(int[] leaves) {
      this.leaves = leaves;
      this.keys = new Table(leaves.length);
    }

    /**
     * The number of a row among those of its key.
     *
     * @param ofAll its number among all rows; not less than that of the row before
     */
    int of(long[] cells, int from, int ofAll) {
      for (int i = 0; i < leaves.length; i++) {
        keys.key[i] = cells[from + leaves[i]];
      }
      int key = keys.add();
      if (key >= 0) {
        lastOfAll.add(ofAll);
        last.add(0);
        return 0;
      }
      if (lastOfAll.items[~key] != ofAll) {
        lastOfAll.items[~key] = ofAll;
        last.items[~key]++;
      }
      return last.items[~key];
    }

    void trim() {
      keys.trim();
      lastOfAll.trim();
      last.trim();
    }

    /** Forgets all keys. */
    void clear() {
      keys.clear();
      lastOfAll.clear();
      last.clear();
    }
  }

  @Override
  public long usedBytes() {
    return (long) headCount * (width + 1) * Long.BYTES;
  }

  @Override
  public void trim() {
    heads = Capacity.trim(heads, headCount * width);
    rows.clear();
    rows.trim();
    sort.trim();
    for (Numbered column : numbered) {
      if (column instanceof Numbered.OfKey(KeyedNumbers numbers)) {
        numbers.trim();
      }
    }
  }
}

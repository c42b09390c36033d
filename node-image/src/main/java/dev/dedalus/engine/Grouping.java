package dev.dedalus.engine;

import dev.dedalus.evaluate.RuleSet.AggregateRule;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A rule that folds groups of rows. Of each group it knows how many rows it has and which row of
 * the head they make; where rows came or went that is made anew.
 */
final class Grouping {
  private final Table body;
  private final Index byGroup;
  private final Head head;

  /** The head, where its rows can be taken back by their numbers. */
  private final @Nullable Rows headRows;

  private final Table groups;
  private final Folds folds;
  private final long[] made;
  private final Numbers rows = new Numbers();
  private final Numbers touched = new Numbers();
  private int[] counts = new int[8];
  private boolean[] marked = new boolean[8];
  private boolean[] hasHead = new boolean[8];
  private int[] rowOfHead = new int[8];
  private long[] heads;

  /**
   * Without groups.
   *
   * @param columns of the body
   * @param byGroup the body's index on the group
   * @param made columns of the head
   */
  Grouping(
      AggregateRule rule,
      Columns columns,
      Table body,
      Index byGroup,
      Head head,
      Columns made,
      Codec codec) {
    this.body = body;
    this.byGroup = byGroup;
    this.head = head;
    this.headRows = head instanceof Rows rows ? rows : null;
    this.groups = new Table(columns.starts().get(rule.groupSize()));
    this.folds = new Folds(rule, columns, made, codec);
    this.made = folds.made;
    this.heads = new long[8 * made.width()];
  }

  /** A row of the body comes (1) or goes (-1). */
  void mark(int row, int sign) {
    mark(body.cells, row * body.width, sign);
  }

  /** The same for a row that lies elsewhere, where rows are only added up. */
  void mark(long[] cells, int from, int sign) {
    int group = groups.add(cells, from);
    if (group < 0) {
      group = ~group;
    } else {
      add(group);
    }
    counts[group] += sign;
    folds.follow(group, cells, from, sign);
    if (!marked[group]) {
      marked[group] = true;
      touched.add(group);
    }
  }

  private void add(int group) {
    if (group >= counts.length) {
      int size = 2 * counts.length;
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
      boolean is = counts[group] > 0;
      if (is) {
        make(group);
      }
      if (hasHead[group] && !(is && isMade(from))) {
        withdraw(group);
      }
      if (!is) {
        groups.remove(group);
      } else if (!hasHead[group]) {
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

  /** Derives the heads of rows that go with the tick. */
  void foldMoment() {
    for (int row = 0; row < body.top; row++) {
      mark(row, 1);
    }
    for (int group = 0; group < groups.top; group++) {
      make(group);
      head.derive(made, 0);
    }
    touched.clear();
    groups.clear();
  }

  private boolean isMade(int from) {
    return Arrays.equals(heads, from, from + made.length, made, 0, made.length);
  }

  private void make(int group) {
    int from = group * groups.width;
    if (folds.needsRows(group)) {
      rows.clear();
      System.arraycopy(groups.cells, from, byGroup.key, 0, groups.width);
      for (int row = byGroup.first(); row != Table.NONE; row = byGroup.next(row)) {
        rows.add(row);
      }
      folds.shown(group, body.cells, rows);
    }
    folds.make(group, groups.cells, from, counts[group], body.cells);
  }
}

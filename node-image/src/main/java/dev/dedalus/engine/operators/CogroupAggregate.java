package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import java.util.Objects;
import java.util.stream.IntStream;

/** Evaluates an aggregate rule over the rows of one cogroup. */
public final class CogroupAggregate {
  private final SmallRowSet body;
  private final int width;
  private final int[] group;
  private final HeadSink head;
  private final AggregateFunctions folds;
  private final IntList rows = new IntList();

  static CogroupAggregate of(
      AggregateRule rule, CogroupOperator cogroups, NodeStores stores, LeafCodec codec) {
    SmallRowSet body = Objects.requireNonNull(cogroups.smallSet(rule.body()));
    RowLayout columns = stores.columns(rule.body());
    int[] group =
        IntStream.range(0, columns.offsets().get(rule.groupSize()))
            .filter(body::mayDiffer)
            .toArray();
    AggregateFunctions folds =
        new AggregateFunctions(
            rule, body, columns, stores.columns(rule.head()), codec, stores.budget());
    return new CogroupAggregate(body, columns.width(), group, cogroups.headOf(rule.head()), folds);
  }

  /**
   * Creates the operator for a rule.
   *
   * @param width the number of leaves in a row of the body
   * @param group the leaves of the group key that can differ within a cogroup
   */
  private CogroupAggregate(
      SmallRowSet body, int width, int[] group, HeadSink head, AggregateFunctions folds) {
    this.body = body;
    this.width = width;
    this.group = group;
    this.head = head;
    this.folds = folds;
  }

  /** Derives the heads of all groups. */
  public void fold() {
    for (int row = 0; row < body.top; row++) {
      if (collect(row)) {
        folds.rescan(0, rows);
        if (folds.make(0, body.cells, row * width, rows.size)) {
          head.derive(folds.made, 0);
        }
      }
      if (group.length == 0) {
        return;
      }
    }
  }

  /** Collects the rows of a row's group, and returns false if the row is not the first of them. */
  private boolean collect(int row) {
    rows.clear();
    for (int other = 0; other < body.top; other++) {
      if (isSame(row, other)) {
        if (other < row) {
          return false;
        }
        rows.add(other);
      }
    }
    return true;
  }

  private boolean isSame(int row, int other) {
    for (int leaf : group) {
      if (body.cells[row * width + leaf] != body.cells[other * width + leaf]) {
        return false;
      }
    }
    return true;
  }
}

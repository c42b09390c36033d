package dev.dedalus.engine.operators;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes the body rows of an incremental count or sum to its operator without storing them. This
 * requires that no row has two derivations.
 */
final class StreamedAggregateInput implements HeadSink {
  private final long[] key;
  private final StageWorklist worklist;

  private @Nullable GroupByOperator groups;
  private int stage;

  StreamedAggregateInput(int width, StageWorklist worklist) {
    this.key = new long[width];
    this.worklist = worklist;
  }

  /** Sets the operator that receives the rows, and its stage. */
  void feed(GroupByOperator groupBy, int in) {
    groups = groupBy;
    stage = in;
  }

  @Override
  public long[] key() {
    return key;
  }

  @Override
  public void derive() {
    throw new IllegalStateException("a transient rule derived a row of a retained aggregate input");
  }

  @Override
  public void support(int sign) {
    if (sign > 0) {
      worklist.budget.countDerivation();
    }
    Objects.requireNonNull(groups).mark(key, 0, sign);
    worklist.schedule(stage);
  }
}

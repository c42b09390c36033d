package dev.dedalus.evaluate;

import dev.dedalus.evaluate.CompiledRules.Stage;
import dev.dedalus.evaluate.ir.TickOrder;
import java.util.BitSet;
import java.util.List;

/** The stages of a tick that have pending work, so that the evaluator can skip the others. */
final class PendingStages {
  private final BitSet due = new BitSet();

  /** Tells stores in which stage their changes are settled. */
  static void settle(List<Stage> stages, RowStore[] stores) {
    for (int i = 0; i < stages.size(); i++) {
      switch (stages.get(i)) {
        case Stage.Settle(int store) -> stores[store].settleIn(i);
        case Stage.Close(TickOrder.Group group) -> {
          for (int store : group.inner()) {
            stores[store].settleIn(i);
          }
        }
        case Stage.Fold ignored -> {}
        case Stage.Renumber ignored -> {}
      }
    }
  }

  /**
   * Marks a stage as pending, for this tick if the stage is still ahead, otherwise for the next.
   */
  void add(int stage) {
    due.set(stage);
  }

  /** Removes and returns the first pending stage of a range, or -1 if there is none. */
  int take(int from, int end) {
    int stage = due.nextSetBit(from);
    if (stage < 0 || stage >= end) {
      return -1;
    }
    due.clear(stage);
    return stage;
  }
}

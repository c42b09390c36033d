package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.ContainedStores;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.Abandonment;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.function.FunctionException;
import java.util.List;

/**
 * Runs the stages of the {@link ContainedStores} under a request's budget. If they exceed a limit,
 * or a function throws, it clears those stores and adds the row of {@code self::abandoned}. The
 * tick then continues as if that row had been present from its start.
 */
final class ContainedStages implements Runnable {
  private final StepRules given;
  private final ContainedStores contained;
  private final NodeStores stores;
  private final LeafCodec codec;
  private final StageWorklist worklist;
  private final StepBudget budget;
  private final List<Stage> stages;
  private final Table offers;
  private final RequestMemory memory;
  private final int first;
  private int end;

  /**
   * Creates the stage that the caller adds next.
   *
   * @param stages the stages of a tick, to which the contained ones will be added after this one
   */
  ContainedStages(
      StepRules given,
      ContainedStores contained,
      NodeStores stores,
      LeafCodec codec,
      StageWorklist worklist,
      List<Stage> stages) {
    this.given = given;
    this.contained = contained;
    this.stores = stores;
    this.codec = codec;
    this.worklist = worklist;
    this.budget = worklist.budget;
    this.stages = stages;
    this.offers = stores.table(contained.budget());
    this.memory = new RequestMemory(contained, stores, codec.blobs(), budget, given.errors());
    this.first = stages.size() + 1;
  }

  /** Declares that the stages that were added so far are contained. */
  void extend() {
    end = stages.size();
  }

  boolean contains(int stage) {
    return stage >= first && stage < end;
  }

  @Override
  public void run() {
    int least = 0;
    for (int row = 1; row < offers.top; row++) {
      least = offers.cell(row, 0) < offers.cell(least, 0) ? row : least;
    }
    long percent = offers.cell(least, 0);
    if (percent <= 0) {
      return; // The tick loop runs the stages.
    }
    memory.start(percent);
    budget.startRequest(percent, memory);
    try {
      worklist.run(first, end);
      memory.checkResult(offers.cell(least, 1) != 0);
      budget.endRequest();
    } catch (StepException | FunctionException failure) {
      abandon(percent, failure);
    }
  }

  private void abandon(long percent, RuntimeException failure) {
    String request =
        given
            .containment()
            .requestsOf(name -> stores.table(given.store(name).orElseThrow()).top > 0);
    Abandonment abandonment =
        Abandonment.of(request, percent, failure, given.errors(), budget.work.rule());
    budget.abandonRequest(abandonment);
    worklist.cancel(first, end);
    contained.all().forEach(store -> ((TransientRelation) stores.headOf(store)).discard());
    HeadSink signal = stores.headOf(contained.abandoned());
    codec.write(abandonment.fact().row(), signal.key());
    signal.derive();
  }
}

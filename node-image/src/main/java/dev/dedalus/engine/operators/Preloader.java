package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.PartPlan;
import dev.dedalus.engine.plan.PreloadPlan;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.ir.Catalog.Role;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the incremental part of a node's first tick ahead of time, as often as the recovered rows
 * change. Indexes, views and aggregates thus follow the rows, and the first step finds only the
 * work that the {@link PreloadPlan} has deferred. No tick ends here, and no transient rule runs.
 */
public final class Preloader {
  private final PreloadPlan plan;
  private final CompiledRuleSet code;
  private final StageWorklist worklist;
  private final NodeMemory memory;
  private final StepLimits limits;
  private final List<Runnable> stages = new ArrayList<>();
  private final List<CountedRelation> relations = new ArrayList<>();
  private final int constantRules;
  private boolean constantRulesRan;

  public Preloader(
      PartPlan planned,
      NodeStores stores,
      CompiledRuleSet code,
      StageWorklist worklist,
      StageSchedule schedule,
      DeltaWiring wiring,
      StepLimits limits) {
    this.plan = planned.preload();
    this.code = code;
    this.worklist = worklist;
    this.memory = stores.memory();
    this.limits = limits;
    this.constantRules = planned.joins().constant().size();
    for (int store : planned.rules().order()) {
      stages.addAll(schedule.incrementalAggregates(store));
      if (stores.owner(store) instanceof CountedRelation rows) {
        PreloadPlan.Mode mode = plan.mode(store);
        boolean isTimer = planned.given().catalog().shape(store).role() == Role.STANDING;
        relations.add(rows);
        // A caller that runs the timers itself would be told of every change.
        stages.add(() -> rows.preload(isTimer && !wiring.isTimed() ? PreloadPlan.Mode.NONE : mode));
      }
    }
  }

  /** Whether the recovered rows of a durable relation go straight to its table. */
  public boolean isPreloaded(String relation) {
    return plan.isPreloaded(relation);
  }

  /** Runs the rules without a positive literal that can change, unless they have run. */
  public void runConstantRules() {
    if (!constantRulesRan) {
      constantRulesRan = true;
      for (int i = 0; i < constantRules; i++) {
        code.runConstant(i);
      }
    }
  }

  /** Like {@link #propagate}, outside a step, for a node with this many recovered rows. */
  public void propagateBeforeStep(long recoveredRows) {
    worklist.budget.startStep(limits.forRecovery(recoveredRows));
    propagate();
    memory.endStep(worklist.budget.derived(), worklist.budget.deleted());
  }

  /** Propagates the rows that were loaded or unloaded since the last call. */
  public void propagate() {
    if (plan.isEnabled()) {
      worklist.setPreloading(true);
      runConstantRules();
      stages.forEach(Runnable::run);
      relations.forEach(CountedRelation::discardSettledWork);
      worklist.setPreloading(false);
    }
  }

  /** Returns the number of rows in tables that the first step must still visit. */
  public long pendingRows() {
    return relations.stream().mapToLong(CountedRelation::pendingRows).sum();
  }
}

package dev.dedalus.engine;

import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.operators.FixpointOperator;
import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.RegisterRelation;
import dev.dedalus.engine.operators.StageSchedule;
import dev.dedalus.engine.operators.StageWorklist;
import dev.dedalus.engine.operators.TransientRelation;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatchBuilder;
import dev.dedalus.evaluate.StepException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the ticks of a step until the node is quiescent. In each tick, every stage that has work
 * runs once, in dependency order. The end of a tick determines the rows that the next tick starts
 * with.
 */
final class TickLoop {
  /**
   * The ticks that are allowed beyond the limit. After the rows have stopped changing, this engine
   * can need a few more ticks to expire derivations for the next tick and to spill cogroups.
   */
  static final int BOOKKEEPING_TICKS = 4;

  private final StageWorklist worklist;
  private final NodeStores stores;
  private final @Nullable RegisterRelation[] registers;
  private final StepBatchBuilder batchBuilder;
  private final FixpointOperator[] recursions;
  private final CogroupOperator[] allCogroups;
  private final @Nullable HeadSink full;
  private final List<Integer> levelStarts;
  private final int stageCount;
  private long ticks;
  private int level;

  /** The stores that still change, once the step is about to run out of ticks. */
  private List<Integer> changing = List.of();

  /**
   * Creates the loop of a node that has not run yet.
   *
   * @param registers indexed by the store of the register's current values
   * @param full the sink of {@code self::full}, if rules read it
   */
  TickLoop(
      StageSchedule schedule,
      StageWorklist worklist,
      NodeStores stores,
      @Nullable RegisterRelation[] registers,
      StepBatchBuilder batchBuilder,
      @Nullable HeadSink full) {
    this.full = full;
    this.batchBuilder = batchBuilder;
    this.stageCount = schedule.stages().size();
    this.levelStarts = schedule.levelStarts();
    this.worklist = worklist;
    this.stores = stores;
    this.registers = registers;

    this.recursions = stores.recursions().toArray(FixpointOperator[]::new);
    this.allCogroups = stores.cogroups().toArray(CogroupOperator[]::new);
  }

  /**
   * Runs ticks until another tick would change nothing.
   *
   * @param input the changes that come through a gate
   * @return the number of ticks
   * @throws StepException if the step exceeds a limit
   */
  long run(GateInput input) {
    start();
    do {
      if (ticks <= input.last()) {
        input.take((int) ticks);
      }
      beginTick();
      worklist.run(0, stageCount);
      finishTick();
    } while (!worklist.isQuiet() || ticks <= input.last());
    return end();
  }

  private void start() {
    ticks = 0;
    changing = List.of();
    batchBuilder.start();
  }

  /** Ends the ticks of a step, and returns their number. */
  long end() {
    batchBuilder.end();
    return ticks;
  }

  private long ticksMax() {
    return worklist.budget.ticksMax() + BOOKKEEPING_TICKS;
  }

  private void beginTick() {
    if (++ticks > ticksMax()) {
      throw worklist.budget.tooManyTicks(changing);
    }
    if (full != null && worklist.budget.isFull()) {
      full.derive();
    }
  }

  private void finishTick() {
    confirmForgets();
    worklist.endTick();
    changing = endTick(ticks + 1 > ticksMax());
    batchBuilder.nextTick();
  }

  /** Starts a step that runs by {@link #runLevel}, and that the caller must {@link #end}. */
  void startPaused() {
    start();
    var _ = batchBuilder.takeRecent();
  }

  /** Runs the next level, and ends the tick after its last. */
  PausedStep.Output runLevel() {
    if (level == 0) {
      beginTick();
    }
    worklist.run(levelStarts.get(level), levelStarts.get(level + 1));
    level = (level + 1) % (levelStarts.size() - 1);
    if (level == 0) {
      finishTick();
    }
    return new PausedStep.Output(batchBuilder.takeRecent(), level == 0 && worklist.isQuiet());
  }

  private void confirmForgets() {
    for (int i = 0; i < worklist.matching.size; i++) {
      stores.rows(worklist.matching.items[i]).forgettable.confirm();
    }
    worklist.matching.clear();
  }

  private List<Integer> endTick(boolean last) {
    IntList ending = worklist.takeEnding();
    List<Integer> changed = last ? new ArrayList<>() : List.of();
    for (int i = 0; i < ending.size; i++) {
      int store = ending.items[i];
      if (endTick(store) && last) {
        changed.add(store);
      }
    }
    for (FixpointOperator fixpoint : recursions) {
      fixpoint.endTick();
    }
    for (CogroupOperator cogroups : allCogroups) {
      if (cogroups.endTick() && last) {
        changed.addAll(cogroups.plan().stores());
      }
    }
    return changed;
  }

  private boolean endTick(int store) {
    if (stores.owner(store) instanceof TransientRelation relation) {
      return relation.endTick();
    }
    RegisterRelation register = registers[store];
    return register != null ? register.endTick() : stores.rows(store).endTick();
  }

  /**
   * Deletes the rows that forget rules have matched.
   *
   * @return whether any row was deleted
   */
  boolean forget() {
    boolean any = false;
    for (int i = 0; i < worklist.forgetting.size; i++) {
      any |= stores.rows(worklist.forgetting.items[i]).forgettable.forget();
    }
    worklist.forgetting.clear();
    return any;
  }
}

package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BatchQueue;
import dev.dedalus.engine.storage.IntList;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Tracks the stages that must run in this tick, and the stores that have work at the end of the
 * tick or step.
 */
public final class StageWorklist {
  /** The limits of the current step. */
  public final StepBudget budget;

  private final long[] due;
  private final int[] stages;

  private final BatchQueue ending = new BatchQueue();

  /** The stores whose rows a forget rule has matched in this tick, possibly more than once each. */
  public final IntList matching = new IntList();

  /** The stores that have rows to forget. */
  public final IntList forgetting = new IntList();

  private boolean first = true;
  private boolean preloading;

  /** A set of stages, as the words of a bit set without the leading zero words. */
  static final class Stages {
    private final int firstWord;
    private final long[] words;

    private Stages(int firstWord, long[] words) {
      this.firstWord = firstWord;
      this.words = words;
    }

    /** Adds a stage that was removed. */
    void add(int stage) {
      words[stage / Long.SIZE - firstWord] |= 1L << stage;
    }

    void remove(int stage) {
      words[stage / Long.SIZE - firstWord] &= ~(1L << stage);
    }

    static Stages of(int... stages) {
      BitSet set = new BitSet();
      Arrays.stream(stages).forEach(set::set);
      long[] all = set.toLongArray();
      int first = Math.max(0, set.nextSetBit(0)) / Long.SIZE;
      return new Stages(first, Arrays.copyOfRange(all, first, all.length));
    }
  }

  /**
   * Creates an empty worklist.
   *
   * @param stages for each store, the stage that propagates its changes
   * @param count the number of stages in a tick
   */
  public StageWorklist(int[] stages, int count, StepBudget budget) {
    this.stages = stages;
    this.due = new long[count / Long.SIZE + 1];
    this.budget = budget;
  }

  /** Reports that all stages of a tick have run. */
  public void endTick() {
    first = false;
    budget.nextTick();
  }

  /** Whether the node's first tick has not ended yet. */
  boolean isFirst() {
    return first;
  }

  /** Whether the {@link Preloader} is propagating rows. */
  boolean isPreloading() {
    return preloading;
  }

  void setPreloading(boolean now) {
    preloading = now;
  }

  /** Schedules a stage. */
  void schedule(int stage) {
    due[stage / Long.SIZE] |= 1L << stage;
  }

  /** Schedules several stages. */
  void schedule(Stages some) {
    for (int i = 0; i < some.words.length; i++) {
      due[some.firstWord + i] |= some.words[i];
    }
  }

  /** Schedules the stage that propagates a store's changes. */
  void scheduleStore(int store) {
    schedule(stages[store]);
  }

  /** Schedules a store for the end of the tick. */
  void scheduleTickEnd(int store) {
    ending.add(store);
  }

  /** Takes the stores that are scheduled for the end of this tick. */
  public IntList takeEnding() {
    return ending.take();
  }

  /** Schedules a store that has rows to forget for the end of the step. */
  void scheduleForget(int store) {
    forgetting.add(store);
  }

  /** Takes the first scheduled stage at or after {@code from}, or returns -1. */
  public int take(int from) {
    int word = from / Long.SIZE;
    long left = due[word] & (-1L << from);
    while (left == 0) {
      if (++word == due.length) {
        return -1;
      }
      left = due[word];
    }
    due[word] &= ~Long.lowestOneBit(left);
    return word * Long.SIZE + Long.numberOfTrailingZeros(left);
  }

  /** Like {@link #take(int)}, but leaves the stages from {@code end} on. */
  public int take(int from, int end) {
    int stage = take(from);
    if (stage >= end) {
      schedule(stage);
      return -1;
    }
    return stage;
  }

  /** Whether nothing is scheduled, so that another tick would change nothing. */
  public boolean isQuiet() {
    for (long word : due) {
      if (word != 0) {
        return false;
      }
    }
    return ending.isEmpty();
  }
}

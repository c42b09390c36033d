package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BatchQueue;
import dev.dedalus.engine.storage.IntList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks the stages that must run in this tick, and the stores that have work at the end of the
 * tick or step.
 */
public final class StageWorklist {
  /** The limits of the current step. */
  public final StepBudget budget;

  /** One bit for each stage, which is set while it is scheduled. Generated code changes it. */
  public final long[] due;

  /** The transient relations that have rows. */
  public final FilledTables filled;

  private CompiledStages[] code = {};
  private final int[] stages;

  private final BatchQueue ending = new BatchQueue();

  /** The stores whose rows a forget rule has matched in this tick, possibly more than once each. */
  public final IntList matching = new IntList();

  /** The stores that have rows to forget. */
  public final IntList forgetting = new IntList();

  private boolean first = true;
  private boolean preloading;

  /** The bits of one word of a bit set. */
  public record Bits(int word, long mask) {
    /** Returns the words of a set of numbers that are not zero. */
    static List<Bits> of(Collection<Integer> numbers) {
      SortedMap<Integer, Long> words = new TreeMap<>();
      numbers.forEach(number -> words.merge(number / Long.SIZE, 1L << number, (a, b) -> a | b));
      return words.entrySet().stream()
          .map(each -> new Bits(each.getKey(), each.getValue()))
          .toList();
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
    this.filled = new FilledTables(stages.length);
    this.budget = budget;
  }

  /** Reports that all stages of a tick have run. */
  public void endTick() {
    first = false;
    budget.nextTick();
    filled.endTick(budget.tick());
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
  void schedule(Bits[] some) {
    for (Bits bits : some) {
      due[bits.word()] |= bits.mask();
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

  /** Sets the code of the stages, with one element for each word of {@link #due}. */
  public void runWith(List<CompiledStages> generated) {
    code = generated.toArray(CompiledStages[]::new);
  }

  /** Runs the scheduled stages from {@code from} up to, but excluding, {@code end}. */
  public void run(int from, int end) {
    for (int word = from / Long.SIZE; word * Long.SIZE < end; word++) {
      if (due[word] != 0) {
        code[word].run(mask(word, from, end));
      }
    }
  }

  /** Unschedules the stages that {@link #run} would run. */
  void cancel(int from, int end) {
    for (int word = from / Long.SIZE; word * Long.SIZE < end; word++) {
      due[word] &= ~mask(word, from, end);
    }
  }

  private static long mask(int word, int from, int end) {
    long fromFirst = word == from / Long.SIZE ? -1L << from : -1L;
    return word == end / Long.SIZE ? fromFirst & ~(-1L << end) : fromFirst;
  }

  /** Whether nothing is scheduled, so that another tick would change nothing. */
  public boolean isQuiet() {
    if (!ending.isEmpty() || !filled.isEmpty()) {
      return false;
    }
    for (long word : due) {
      if (word != 0) {
        return false;
      }
    }
    return true;
  }
}

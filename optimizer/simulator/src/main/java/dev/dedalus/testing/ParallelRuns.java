package dev.dedalus.testing;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.ScriptedTest;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Executes batches of runs on all workers. The results do not depend on the number of workers. */
final class ParallelRuns {
  private final Workers workers;
  private final List<TestSetup> setups = new ArrayList<>();

  ParallelRuns(Placement placement, ScriptedTest test, Workers workers) {
    this.workers = workers;
    while (setups.size() < workers.count()) {
      setups.add(new TestSetup(placement, test));
    }
  }

  /** Returns the setup that the calling thread may use between batches. */
  TestSetup setup() {
    return setups.getFirst();
  }

  /**
   * Maps inputs to results, in order. The results end early with the first one that is final, or
   * when the time is up, but there is at least one.
   */
  <I, R> List<R> map(List<I> inputs, BiFunction<TestSetup, I, R> function, Predicate<R> isFinal) {
    Batch<R> batch = new Batch<>(inputs.size());
    workers.runAll(
        setups.stream()
            .<Runnable>map(setup ->
                () -> {
                  for (int index = batch.take(); index >= 0; index = batch.take()) {
                    R result = function.apply(setup, inputs.get(index));
                    batch.put(index, result, isFinal.test(result));
                  }
                })
            .toList());
    return batch.results();
  }

  private final class Batch<R> {
    private final SortedMap<Integer, R> results = new TreeMap<>();
    private int next;
    private int end;

    private Batch(int size) {
      this.end = size;
    }

    synchronized int take() {
      return next < end && (next == 0 || workers.hasTime()) ? next++ : -1;
    }

    synchronized void put(int index, R result, boolean isFinal) {
      results.put(index, result);
      end = isFinal ? Math.min(end, index + 1) : end;
    }

    synchronized List<R> results() {
      return List.copyOf(results.headMap(end).values());
    }
  }
}

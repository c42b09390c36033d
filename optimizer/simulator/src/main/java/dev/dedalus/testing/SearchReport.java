package dev.dedalus.testing;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the runs of a test have covered.
 *
 * @param steps the steps of all nodes in all runs
 * @param states the distinct states, each consisting of the retained rows of all nodes; in an
 *     exhaustive search, also of the messages in flight and the history
 * @param statesCapped whether there were more states than the search counts
 * @param shardedRuns the runs with several shards
 * @param answeredRequests the requests that got a reply
 * @param undecidedHistories the runs whose linearizability check reached its limit
 * @param faults the injected faults, with an entry for every kind that applies to the program
 * @param unfiredRules the rules that derived nothing in any run, each as its place and its head
 * @param bounds the bounds of an exhaustive search
 * @param counterexample present if a search has found a failure
 */
public record SearchReport(
    long steps,
    long states,
    boolean statesCapped,
    long shardedRuns,
    long answeredRequests,
    long undecidedHistories,
    SortedMap<FaultKind, Long> faults,
    List<String> unfiredRules,
    Optional<ExhaustiveSearch.Bounds> bounds,
    Optional<Counterexample> counterexample) {
  public SearchReport {
    faults = Collections.unmodifiableSortedMap(new TreeMap<>(faults));
    unfiredRules = List.copyOf(unfiredRules);
  }

  /**
   * A failed run, after shrinking.
   *
   * @param replay the argument of {@code --replay} that repeats it
   * @param events the scheduler's decisions in it
   * @param faults the injected faults among these
   * @param originalEvents the decisions before shrinking
   */
  public record Counterexample(String replay, int events, int faults, int originalEvents) {}
}

package dev.dedalus.testing;

import dev.dedalus.trace.RecordedRun;
import java.util.List;
import java.util.Optional;

/**
 * The result of a test.
 *
 * @param runs the number of seeds that were run, including the failed one
 * @param failure empty if all runs satisfied the assertions
 * @param shards present if plain runs of a test of the final state have used shards
 * @param search present for a search, and for a test that has properties, clients or a clock
 */
public record TestResult(
    String name,
    long runs,
    Optional<Failure> failure,
    Optional<ShardCoverage> shards,
    Optional<SearchReport> search) {
  /**
   * Why a test failed.
   *
   * @param seed of the run that failed; empty if no single run is to blame
   * @param reason a sentence without its full stop
   * @param lacking the rows of {@code pre} that have no row in {@code post}, as text
   * @param trace the first and the last events of that run, one per line
   * @param sharded present if that run had shards or splits
   * @param recorded the whole run; empty if no single run is to blame
   */
  public record Failure(
      Optional<Long> seed,
      String reason,
      List<String> lacking,
      List<String> trace,
      Optional<ShardedFailure> sharded,
      Optional<RecordedRun> recorded) {
    public Failure {
      lacking = List.copyOf(lacking);
      trace = List.copyOf(trace);
    }

    /** Returns a failure for which no single run is to blame. */
    static Failure withoutRun(String reason) {
      return new Failure(
          Optional.empty(), reason, List.of(), List.of(), Optional.empty(), Optional.empty());
    }

    /** Returns all events of the run, one per line. */
    public List<String> completeTrace() {
      return recorded.map(RecordedRun::lines).orElse(trace);
    }
  }

  /**
   * The shards of a failed run.
   *
   * @param schedule their number, their splits and the scope of crashes, as a phrase
   * @param passesUnsharded whether the test passes in {@value TestRunner#CONTROL_RUNS} runs of the
   *     unsharded program
   */
  public record ShardedFailure(String schedule, boolean passesUnsharded) {}

  /**
   * How the runs of a sharded program used shards.
   *
   * @param countMax the largest number of shards in any run
   * @param shardedRuns the runs that ended with several shards
   * @param splitRuns the runs with at least one split
   * @param simplifiedRuns the runs that were repeated without splits and crashes of single shards,
   *     because the unsharded program also fails the test under the corresponding faults
   */
  public record ShardCoverage(int countMax, long shardedRuns, long splitRuns, long simplifiedRuns) {
    static final ShardCoverage NONE = new ShardCoverage(1, 0, 0, 0);

    ShardCoverage plus(int count, int splits, boolean simplified) {
      return new ShardCoverage(
          Math.max(countMax, count),
          shardedRuns + (count > 1 ? 1 : 0),
          splitRuns + (splits > 0 ? 1 : 0),
          simplifiedRuns + (simplified ? 1 : 0));
    }
  }
}

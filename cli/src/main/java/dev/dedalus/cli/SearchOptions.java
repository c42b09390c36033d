package dev.dedalus.cli;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.DurationConverter;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.testing.ExhaustiveSearch;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code test} that search for a failure, or repeat one that a search has found. */
final class SearchOptions {
  private static final Duration STANDARD_BUDGET = Duration.ofSeconds(60);
  private static final int THREADS_MAX = 64;
  private static final long RUNS_MAX = 1_000_000_000;
  private static final int BOUND_MAX = 100;

  @Option(
      names = "--explore",
      description =
          "Search for a failure with injected crashes, partitions, pauses, and lost and delayed messages.")
  private boolean explore;

  @Option(
      names = "--exhaustive",
      description = "Try every schedule within the --max-* bounds. For small scripts.")
  private boolean exhaustive;

  @Option(
      names = "--replay",
      paramLabel = "SCHEDULE",
      description = "Repeat a failure that a search has printed.")
  private Optional<String> replay = Optional.empty();

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "Time for the search, shared by all tests (default: 60s, or no limit with --runs).")
  private Optional<Duration> budget = Optional.empty();

  @Option(names = "--runs", paramLabel = "N", description = "Explore each test for at most N runs.")
  private Optional<Long> runs = Optional.empty();

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Threads of the search (default: one for each core).")
  private Optional<Integer> threads = Optional.empty();

  @Option(
      names = "--lose-disks",
      description = "Let the search also lose the disks of nodes that recover from peers.")
  private boolean loseDisks;

  @Option(
      names = "--max-faults",
      paramLabel = "N",
      description = "Faults in each schedule of --exhaustive (default: 1).")
  private Optional<Integer> faultsMax = Optional.empty();

  @Option(
      names = "--max-timers",
      paramLabel = "N",
      description = "Timer firings in each schedule of --exhaustive (default: 2).")
  private Optional<Integer> timersMax = Optional.empty();

  @Option(
      names = "--max-batch",
      paramLabel = "N",
      description = "Arrivals in each step of --exhaustive (default: 2).")
  private Optional<Integer> batchMax = Optional.empty();

  boolean isGiven() {
    return explore || exhaustive || replay.isPresent();
  }

  Optional<String> replay() {
    return replay;
  }

  boolean isSearch() {
    return explore || exhaustive;
  }

  /** Checks that the options fit together and are in range. */
  void check(SeedOptions seeds) throws CommandException {
    if (Stream.of(explore, exhaustive, replay.isPresent()).filter(given -> given).count() > 1) {
      throw CommandException.usage("use only one of --explore, --exhaustive and --replay");
    }
    String searches = "--explore or --exhaustive";
    requires(budget.isPresent(), "--budget", isSearch(), searches);
    requires(threads.isPresent(), "--threads", isSearch(), searches);
    requires(loseDisks, "--lose-disks", isSearch(), searches);
    requires(runs.isPresent(), "--runs", explore, "--explore");
    requires(faultsMax.isPresent(), "--max-faults", exhaustive, "--exhaustive");
    requires(timersMax.isPresent(), "--max-timers", exhaustive, "--exhaustive");
    requires(batchMax.isPresent(), "--max-batch", exhaustive, "--exhaustive");
    if (seeds.hasCount() && isGiven()) {
      throw CommandException.usage(
          "--seeds is for plain runs; limit --explore with --runs or --budget");
    }
    if (seeds.isSingle() && isGiven() && !explore) {
      throw CommandException.usage("--exhaustive and --replay make no random choice; omit --seed");
    }
    Ranges.check("--runs", runs, 1, RUNS_MAX);
    Ranges.check("--threads", threads, 1, THREADS_MAX);
    Ranges.check("--max-faults", faultsMax, 0, BOUND_MAX);
    Ranges.check("--max-timers", timersMax, 0, BOUND_MAX);
    Ranges.check("--max-batch", batchMax, 1, BOUND_MAX);
    if (replay.isPresent() && !Explorer.isSchedule(replay.get())) {
      throw CommandException.usage(
          "--replay: the schedule is incomplete or corrupt; copy the whole printed command");
    }
  }

  private static void requires(boolean given, String option, boolean present, String needed)
      throws CommandException {
    if (given && !present) {
      throw CommandException.usage(option + " needs " + needed);
    }
  }

  /** Checks that the options make sense for a program and its selected tests. */
  void check(CheckedProgram program, List<ScriptedTest> tests) throws CommandException {
    if (replay.isPresent() && tests.size() > 1) {
      throw CommandException.usage("--replay repeats a run of one test; name that test");
    }
    if (loseDisks && program.components().stream().noneMatch(Explorer::canLoseDisk)) {
      throw CommandException.usage(
          "--lose-disks needs a component with several instances and `recovers from peers`, without `by merging`");
    }
  }

  int threads() {
    return threads.orElse(Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors()));
  }

  /** Returns the time for all tests together; empty if only the number of runs is limited. */
  Optional<Duration> budget() {
    return runs.isPresent() ? budget : budget.or(() -> Optional.of(STANDARD_BUDGET));
  }

  /** Runs the search or the replay that {@link #isGiven}. */
  TestResult run(Placement placement, ScriptedTest test, long seed, Workers workers) {
    if (replay.isPresent()) {
      return Explorer.replay(placement, test, replay.get());
    }
    if (explore) {
      return Explorer.explore(
          placement, test, new Explorer.Options(seed, runs.orElse(RUNS_MAX), loseDisks), workers);
    }
    ExhaustiveSearch.Bounds bounds =
        new ExhaustiveSearch.Bounds(
            faultsMax.orElse(1), timersMax.orElse(2), batchMax.orElse(2), loseDisks);
    return ExhaustiveSearch.run(placement, test, bounds, workers);
  }
}

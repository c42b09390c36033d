package dev.dedalus.testing;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.trace.RecordedRun;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches for a run that fails a test, with faults that the test's script does not name.
 *
 * <p>The search proceeds in batches. Each run of a batch either starts afresh or continues an entry
 * of the {@link Corpus}, under a {@link RandomScheduler} with a new mix of faults. The same seed
 * gives the same sequence of runs for any number of workers.
 */
public final class Explorer {
  private static final int BATCH = 64;

  /** The shortest runs have this many events for each process, and the longest 32 times as many. */
  private static final int EVENTS_PER_PROCESS = 12;

  private static final int LENGTH_CLASSES = 6;
  private static final int EVENTS_MAX = 20_000;

  private Explorer() {}

  /**
   * The settings of a search.
   *
   * @param runsMax the number of runs after which the search ends, at least 1
   * @param losesDisks whether nodes that declare {@code recovers from peers} lose their disks
   */
  public record Options(long seed, long runsMax, boolean losesDisks) {}

  /**
   * A run before its random choices.
   *
   * @param finishes whether the faults stop at the end, so that progress is checked
   */
  private record Plan(Schedule start, int events, long seed, boolean finishes) {}

  /** Searches until a run fails, the runs are used up, or the workers have no more time. */
  public static TestResult explore(
      Placement placement, ScriptedTest test, Options options, Workers workers) {
    ParallelRuns runs = new ParallelRuns(placement, test, workers);
    TestSetup setup = runs.setup();
    SearchTotals totals = new SearchTotals(setup);
    Corpus single = new Corpus(events(setup, setup.shardsMax, LENGTH_CLASSES));
    Corpus combined = new Corpus(events(setup, setup.shardsMax, LENGTH_CLASSES));
    SplittableRandom random = new SplittableRandom(options.seed());
    FaultMix.Scope scope =
        options.losesDisks() ? FaultMix.Scope.WITH_LOST_DISKS : FaultMix.Scope.STANDARD;
    do {
      List<Plan> plans =
          Stream.generate(() -> plan(setup, random.nextInt(3) == 0 ? combined : single, random))
              .limit(Math.min(BATCH, options.runsMax() - totals.runs()))
              .toList();
      List<TestRun.Outcome> outcomes =
          runs.map(
              plans,
              (own, plan) -> execute(own, plan, scope),
              outcome -> outcome.violation().isPresent());
      for (int i = 0; i < outcomes.size(); i++) {
        RunCoverage coverage = outcomes.get(i).coverage();
        int inherited = plans.get(i).start().actions().size();
        totals.add(coverage);
        single.add(outcomes.get(i).schedule(), coverage.features, inherited, random);
        combined.add(outcomes.get(i).schedule(), coverage.combinedFeatures, inherited, random);
      }
      workers.progress(totals.runs());
      TestRun.Outcome last = outcomes.getLast();
      if (last.violation().isPresent()) {
        workers.found();
        return totals.failed(last, Shrinker.shrink(setup, last), Optional.of(options.seed()));
      }
    } while (totals.runs() < options.runsMax() && workers.hasTime());
    return totals.passed();
  }

  /**
   * Runs a short search for tools, whose runs all start afresh, and does not shrink a failure. Half
   * of the runs have no fault but a migration under load. The result depends only on the arguments.
   *
   * @param stepsMax the number of steps after which no further run starts
   * @param isKnown whether a failure of a check, by its name, lets the search continue
   * @return the reason of the first other failure
   */
  public static Optional<String> findFailure(
      Placement placement,
      ScriptedTest test,
      long stepsMax,
      Runnable beforeRun,
      Predicate<String> isKnown) {
    TestSetup setup = new TestSetup(placement, test);
    SplittableRandom random = new SplittableRandom(1);
    for (long steps = 0; steps < stepsMax; ) {
      beforeRun.run();
      TestRun.Outcome outcome =
          random.nextBoolean()
              ? migrateUnderLoad(setup, random)
              : execute(setup, fresh(setup, random), FaultMix.Scope.STANDARD);
      Optional<Violation> violation = outcome.violation().filter(one -> !isKnown.test(one.check()));
      if (violation.isPresent()) {
        return violation.map(Violation::reason);
      }
      steps += Math.max(1, outcome.coverage().steps);
    }
    return Optional.empty();
  }

  /** A migration restarts all nodes from their durable rows at once, and can split a shard. */
  private static TestRun.Outcome migrateUnderLoad(TestSetup setup, SplittableRandom random) {
    int events = 1 + random.nextInt(events(setup, 1, random.nextInt(LENGTH_CLASSES - 2)));
    return TestRun.run(
        setup,
        new Schedule(1, random.nextInt(1 << 14), List.of()),
        Narration.NONE,
        run -> {
          new RandomScheduler(run, FaultMix.Scope.NONE, random.split()).run(events);
          if (setup.shardsMax > 1) {
            run.apply(new Action.Split());
          } else {
            IntStream.range(0, setup.nodes.size())
                .forEach(node -> run.apply(new Action.NodeEvent(Action.NodeChange.CRASH, node)));
          }
          run.finish(FairScheduler.STEPS_MAX);
        });
  }

  private static int events(TestSetup setup, int shards, int lengthClass) {
    return (int)
        Math.min(
            EVENTS_MAX,
            ((long) EVENTS_PER_PROCESS * shards * setup.processes.size()) << lengthClass);
  }

  /** One in four runs of a sharded program starts with several shards. */
  private static Plan fresh(TestSetup setup, SplittableRandom random) {
    int shards = random.nextInt(4) == 0 ? setup.shardsMax : 1;
    Schedule start = new Schedule(shards, random.nextInt(1 << 14), List.of());
    return new Plan(
        start, events(setup, shards, random.nextInt(LENGTH_CLASSES)), random.nextLong(), true);
  }

  private static Plan plan(TestSetup setup, Corpus corpus, SplittableRandom random) {
    if (corpus.isEmpty() || random.nextInt(4) == 0) {
      return fresh(setup, random);
    }
    Schedule start = corpus.choose(random);
    // The fair end of a run can cost as much as the rest, and safety can be checked without it.
    boolean finishes = !setup.checksSafety() || random.nextInt(3) == 0;
    return new Plan(
        start,
        events(setup, start.shards(), random.nextInt(LENGTH_CLASSES - 2)),
        random.nextLong(),
        finishes);
  }

  private static TestRun.Outcome execute(TestSetup setup, Plan plan, FaultMix.Scope scope) {
    return TestRun.run(setup, plan.start(), Narration.NONE, continuation(plan, scope));
  }

  private static Consumer<TestRun> continuation(Plan plan, FaultMix.Scope scope) {
    return run -> {
      new RandomScheduler(run, scope, new SplittableRandom(plan.seed())).run(plan.events());
      if (plan.finishes()) {
        run.finish(FairScheduler.STEPS_MAX);
      } else {
        run.checkHistory();
      }
    };
  }

  /** Whether a search can lose disks of a component. It does not simulate repair by merging. */
  public static boolean canLoseDisk(Component component) {
    return component.recoversFromPeers()
        && component.merge().isEmpty()
        && component.instances() > 1;
  }

  /** Whether a word is a complete argument for {@link #replay}. */
  public static boolean isSchedule(String word) {
    return ScheduleCodec.parse(word)
        .filter(schedule -> Shard.isCount(schedule.shards()))
        .isPresent();
  }

  /**
   * Repeats a counterexample. If the program has changed since, the decisions that no longer apply
   * are skipped.
   *
   * @param word satisfies {@link #isSchedule}
   */
  public static TestResult replay(Placement placement, ScriptedTest test, String word) {
    TestSetup setup = new TestSetup(placement, test);
    SearchTotals totals = new SearchTotals(setup);
    TestRun.Outcome outcome =
        TestRun.run(
            setup,
            schedule(setup, word),
            Narration.NONE,
            run -> run.finish(FairScheduler.STEPS_MAX));
    totals.add(outcome.coverage());
    return outcome.violation().isPresent()
        ? totals.failed(outcome, outcome, Optional.empty())
        : totals.passedOnce();
  }

  /** Returns the trace of a {@link #replay} that passes. */
  public static RecordedRun record(Placement placement, ScriptedTest test, String word) {
    TestSetup setup = new TestSetup(placement, test);
    return SearchTotals.record(
        setup, schedule(setup, word), run -> run.finish(FairScheduler.STEPS_MAX));
  }

  private static Schedule schedule(TestSetup setup, String word) {
    Schedule parsed = ScheduleCodec.parse(word).orElseThrow();
    return new Schedule(
        Math.min(parsed.shards(), setup.shardsMax), parsed.seed(), parsed.actions());
  }

  /**
   * Whether a test needs more than its final state, which is all that a {@link ScriptScheduler}
   * checks.
   */
  static boolean watchesRun(ScriptedTest test) {
    return !test.properties().equals(TestProperties.NONE)
        || test.clients().isPresent()
        || test.observer().component(ScriptedTest.NODE).rules().stream()
            .flatMap(rule -> rule.literals().stream())
            .map(BodyItem.Literal::relation)
            .anyMatch(name ->
                ObservedRelations.isAboutRun(name) && test.observer().globals().containsKey(name));
  }

  /** Runs such a test once for each seed, with only the faults of its script. */
  static TestResult runSeeds(
      Placement placement, ScriptedTest test, long first, long seeds, LongConsumer beforeRun) {
    TestSetup setup = new TestSetup(placement, test);
    SearchTotals totals = new SearchTotals(setup);
    for (long run = 0; run < seeds; run++) {
      beforeRun.accept(first + run);
      TestRun.Outcome outcome =
          execute(setup, fresh(setup, new SplittableRandom(first + run)), FaultMix.Scope.NONE);
      totals.add(outcome.coverage());
      if (outcome.violation().isPresent()) {
        return totals.failedWithSeed(outcome, first + run);
      }
    }
    return totals.passed();
  }

  /** Returns the trace of one run of {@link #runSeeds}. */
  static RecordedRun recordSeed(Placement placement, ScriptedTest test, long seed) {
    TestSetup setup = new TestSetup(placement, test);
    Plan plan = fresh(setup, new SplittableRandom(seed));
    return SearchTotals.record(setup, plan.start(), continuation(plan, FaultMix.Scope.NONE));
  }
}

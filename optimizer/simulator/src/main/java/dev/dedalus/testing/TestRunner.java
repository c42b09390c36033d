package dev.dedalus.testing;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Runs a test once for each of several seeds, and stops at the first failure.
 *
 * <p>For a sharded program, the seed also chooses a {@link ShardSchedule}. Splits and crashes of
 * single shards are faults that the script does not name, and a correct test may not hold under
 * them: it may read volatile state after a split, or expect the effect of a crash in every shard.
 * So when such a run fails, the runner injects the corresponding faults into the unsharded program.
 * If they fail the test there too, sharding is not the cause, and the seed is repeated without
 * them.
 */
public final class TestRunner {
  /** The number of unsharded runs with which a failed sharded run is compared, for each control. */
  public static final int CONTROL_RUNS = 20;

  /** The number of offending rows that a failure lists. */
  static final int ROWS_MAX = 20;

  /** The reason why a test fails that has shown nothing. */
  static final String VACUOUS = "`pre` had no row in any run";

  private final TestSetup setup;
  private final ScriptedTest test;
  private final boolean sharded;
  private final List<Value> keys;
  private final Map<ShardSchedule, Boolean> controlResults = new HashMap<>();
  private TestResult.ShardCoverage coverage = TestResult.ShardCoverage.NONE;
  private boolean held;

  private TestRunner(Placement given, ScriptedTest test) {
    this.setup = new TestSetup(given, test);
    this.test = test;
    this.sharded = ShardedNetwork.isShardable(setup.placement);
    this.keys = keys(setup.program, test);
  }

  private static List<Value> keys(CheckedProgram program, ScriptedTest test) {
    Set<Value> keys = new LinkedHashSet<>();
    for (ScriptEvent event : test.script()) {
      if (event.action() instanceof ScriptEvent.Ask ask) {
        ShardedNetwork.key(program, ask.request(), ScriptProgress.columns(ask))
            .ifPresent(keys::add);
      }
    }
    return List.copyOf(keys);
  }

  /**
   * Runs a test. The same seeds give the same result. A crashed node recovers the relations that
   * its component {@code keeps}, even if the manifest disables write-ahead logs, because the test
   * is about the program. A replicated service runs as its one-node meaning.
   *
   * @param placement the unoptimized or rewritten program; all parts of a logical node crash
   *     together, and the node's relations are the union of those of its parts
   * @param test a test of that program
   * @param first the first seed
   * @param seeds the number of consecutive seeds, at least 1
   * @param beforeRun receives each seed before its run
   */
  public static TestResult run(
      Placement placement, ScriptedTest test, long first, long seeds, LongConsumer beforeRun) {
    Optional<ReplicatedService> service = placement.program().service();
    if (service.isPresent()) {
      return new OneNodeRunner(service.get(), test).run(first, seeds, beforeRun);
    }
    if (Explorer.watchesRun(test)) {
      return Explorer.runSeeds(placement, test, first, seeds, beforeRun);
    }
    TestRunner trial = new TestRunner(placement, test);
    for (long run = 0; run < seeds; run++) {
      beforeRun.accept(first + run);
      Optional<TestResult.Failure> failure = trial.failure(first + run);
      if (failure.isPresent()) {
        return trial.result(run + 1, failure);
      }
    }
    return trial.result(seeds, trial.vacuity());
  }

  private TestResult result(long runs, Optional<TestResult.Failure> failure) {
    return new TestResult(
        test.name(),
        runs,
        failure,
        sharded ? Optional.of(coverage) : Optional.empty(),
        Optional.empty());
  }

  /**
   * Finds a relation that the test observes but that a step has inlined, so that no part derives
   * it. Such a test cannot validate the placement.
   *
   * @return the relation's name in the test, such as {@code store::rows}; empty if there is none
   */
  public static Optional<String> inlined(Placement placement, ScriptedTest test) {
    CheckedProgram program = placement.program();
    boolean isService = program.service().isPresent();
    ScriptedTest run = isService ? ServerTest.of(program, test) : test;
    List<CheckedRule> observing = run.observer().component(ScriptedTest.NODE).rules();
    List<String> stamps =
        isService ? List.of(StampRecorder.EXECUTED, StampRecorder.SERVED) : List.of();
    for (Component component : placement.program().components()) {
      List<CheckedRule> left =
          placement.partsOf(component.name()).stream()
              .flatMap(part -> part.rules().stream())
              .toList();
      for (Relation relation : ObservedRelations.of(component)) {
        String name = ObservedRelations.name(component.name(), relation.name());
        String ever = ObservedRelations.ever(component.name(), relation.name());
        if ((stamps.contains(relation.name())
                || observing.stream().anyMatch(rule -> rule.reads(name) || rule.reads(ever)))
            && derives(component.rules(), relation)
            && !derives(left, relation)) {
          return Optional.of(name);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean derives(List<CheckedRule> rules, Relation relation) {
    return rules.stream().anyMatch(rule -> rule.rule().head().relation().equals(relation.name()));
  }

  /** Repeats the run of one seed, whether it passes or fails, and returns its trace. */
  public static RecordedRun record(Placement placement, ScriptedTest test, long seed) {
    Optional<ReplicatedService> service = placement.program().service();
    if (service.isPresent()) {
      return new OneNodeRunner(service.get(), test).record(seed);
    }
    if (Explorer.watchesRun(test)) {
      return Explorer.recordSeed(placement, test, seed);
    }
    TestRunner runner = new TestRunner(placement, test);
    return runner.record(runner.trial(seed).schedule(), seed);
  }

  /** One run, with a description of each of its splits. */
  private record Trial(ShardSchedule schedule, TestRun.Outcome outcome, List<String> splits) {
    boolean passes() {
      return outcome.violation().isEmpty();
    }

    int finalCount() {
      return schedule.initialCount() << splits.size();
    }
  }

  private ShardSchedule schedule(long seed) {
    return sharded ? ShardSchedule.of(seed, setup.phases, keys) : ShardSchedule.UNSHARDED;
  }

  /** Returns the run that counts for a seed, which may omit the faults of the seed's schedule. */
  private Trial trial(long seed) {
    Trial trial = run(schedule(seed), seed);
    return !trial.passes() && failsForUnscriptedFaults(trial.schedule())
        ? run(trial.schedule().withScriptedFaultsOnly(), seed)
        : trial;
  }

  private Optional<TestResult.Failure> failure(long seed) {
    Trial trial = trial(seed);
    coverage =
        coverage.plus(
            trial.finalCount(), trial.splits().size(), !trial.schedule().equals(schedule(seed)));
    held |= trial.outcome().coverage().preHeld;
    return trial.outcome().violation().map(violation -> describe(trial, seed, violation));
  }

  /** A test that also fails without any unscripted fault is never excused. */
  private boolean failsForUnscriptedFaults(ShardSchedule schedule) {
    return !schedule.controls().stream().allMatch(this::passes) && passes(ShardSchedule.UNSHARDED);
  }

  /** The seeds are fixed, so that the verdict on a seed does not depend on the other seeds. */
  private boolean passes(ShardSchedule control) {
    return controlResults.computeIfAbsent(
        control,
        schedule ->
            LongStream.rangeClosed(1, CONTROL_RUNS).allMatch(seed -> run(schedule, seed).passes()));
  }

  private TestResult.Failure describe(Trial trial, long seed, Violation violation) {
    RecordedRun recorded = record(trial.schedule(), seed);
    Optional<TestResult.ShardedFailure> shards =
        trial.finalCount() == 1
            ? Optional.empty()
            : Optional.of(
                new TestResult.ShardedFailure(summary(trial), passes(ShardSchedule.UNSHARDED)));
    return new TestResult.Failure(
        Optional.of(seed),
        violation.reason(),
        violation.details(),
        recorded.excerpt(),
        shards,
        Optional.of(recorded));
  }

  /** Summarizes the shards of a run, because an excerpt of its trace may omit the splits. */
  private String summary(Trial trial) {
    List<String> parts =
        new ArrayList<>(List.of(trial.schedule().initialCount() + " at the start"));
    parts.addAll(trial.splits());
    if (trial.schedule().crashes() instanceof ShardSchedule.ShardOfKey(Value key)) {
      parts.add("crashes only in the shard of key " + setup.clients.show(key));
    }
    return String.join(", ", parts);
  }

  /** Returns why the final state fails a test. */
  static String reason(ScriptedTest test, int omittedRows) {
    String lacking =
        ScriptedTest.checksOnlyReplies(test.observer())
            ? "requests are not answered"
            : "rows of `pre` without their row of `post`";
    return (test.forbidding() ? "there must be no row of `pre`" : lacking)
        + (omittedRows > 0 ? ", " + omittedRows + " more than these" : "");
  }

  private Trial run(ShardSchedule schedule, long seed) {
    List<String> splits = new ArrayList<>();
    TestRun.Outcome outcome =
        TestRun.run(
            setup,
            start(schedule),
            Narration.NONE,
            run -> new ScriptScheduler(run, schedule, seed, splits::add).run());
    return new Trial(schedule, outcome, splits);
  }

  /** Repeats a run for its trace, without the shards that own none of the script's keys. */
  private RecordedRun record(ShardSchedule schedule, long seed) {
    return SearchTotals.record(
        setup,
        start(schedule),
        shard -> keys.isEmpty() || keys.stream().anyMatch(shard::owns),
        run -> new ScriptScheduler(run, schedule, seed, _ -> {}).run());
  }

  private static Schedule start(ShardSchedule schedule) {
    return new Schedule(schedule.initialCount(), 0, List.of());
  }

  /** Fails a vacuous test, whose {@code pre} had no row in any run. */
  private Optional<TestResult.Failure> vacuity() {
    return held || test.forbidding()
        ? Optional.empty()
        : Optional.of(TestResult.Failure.withoutRun(VACUOUS));
  }
}

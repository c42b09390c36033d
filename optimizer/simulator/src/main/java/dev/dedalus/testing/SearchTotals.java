package dev.dedalus.testing;

import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.testing.service.ServiceModel;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.RunRecorder;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Adds up the runs of a test, and turns them into its result. */
final class SearchTotals {
  /** The number of distinct states that are counted. */
  static final int STATES_MAX = 2_000_000;

  /** The steps without progress that a trace shows. */
  private static final long TRACED_PROGRESS_STEPS = 500;

  private final TestSetup setup;
  private final FingerprintSet states = new FingerprintSet(STATES_MAX);
  private final RunCoverage sum = new RunCoverage();
  private Optional<ExhaustiveSearch.Bounds> bounds = Optional.empty();
  private long runs;
  private long shardedRuns;
  private long undecidedHistories;

  SearchTotals(TestSetup setup) {
    this.setup = setup;
  }

  long runs() {
    return runs;
  }

  FingerprintSet states() {
    return states;
  }

  /** Marks the search as exhaustive. It then adds its own states. */
  void setBounds(ExhaustiveSearch.Bounds exhaustive) {
    bounds = Optional.of(exhaustive);
  }

  void add(RunCoverage run) {
    runs++;
    shardedRuns += run.sharded ? 1 : 0;
    undecidedHistories += run.historyUndecided ? 1 : 0;
    sum.steps += run.steps;
    sum.answeredRequests += run.answeredRequests;
    sum.preHeld |= run.preHeld;
    sum.firedRules.addAll(run.firedRules);
    sum.skippedRequests.addAll(run.skippedRequests);
    sum.acceptedRequests.addAll(run.acceptedRequests);
    run.faults.forEach((kind, count) -> sum.faults.merge(kind, count, Long::sum));
    if (bounds.isEmpty()) {
      run.states.forEach(states::add);
    }
  }

  /** Returns the result if no run has failed. The test still fails if it has shown nothing. */
  TestResult passed() {
    if (!sum.preHeld && !setup.test.forbidding()) {
      return inconclusive(TestRunner.VACUOUS);
    }
    Optional<String> unchecked =
        sum.skippedRequests.stream()
            .filter(request -> !sum.acceptedRequests.contains(request))
            .min(String::compareTo);
    if (unchecked.isPresent()) {
      return inconclusive(
          "the program rejected every `%s` that it answered; if that is intended, write"
                  .formatted(unchecked.get())
              + " `linearizable with rejections`");
    }
    return undecidedHistories == runs
        ? inconclusive(
            "every history had too many concurrent requests for the linearizability check")
        : passedOnce();
  }

  /** Returns the result of a single run that has passed, whatever it has shown. */
  TestResult passedOnce() {
    return result(Optional.empty(), Optional.empty());
  }

  /** Returns a failure for which no single run is to blame. */
  TestResult inconclusive(String reason) {
    return result(Optional.of(TestResult.Failure.withoutRun(reason)), Optional.empty());
  }

  /** Returns the result of a run that its seed repeats. */
  TestResult failedWithSeed(TestRun.Outcome failed, long seed) {
    return result(Optional.of(failure(failed, Optional.of(seed))), Optional.empty());
  }

  /** Returns the result of a run that {@code --replay} repeats. */
  TestResult failed(TestRun.Outcome found, TestRun.Outcome shrunk, Optional<Long> seed) {
    Schedule schedule = shrunk.schedule();
    return result(
        Optional.of(failure(shrunk, seed)),
        Optional.of(
            new SearchReport.Counterexample(
                ScheduleCodec.word(schedule),
                events(schedule),
                schedule.faults(),
                events(found.schedule()))));
  }

  private static int events(Schedule schedule) {
    return (int) schedule.actions().stream().filter(one -> !(one instanceof Action.Elapse)).count();
  }

  private TestResult.Failure failure(TestRun.Outcome failed, Optional<Long> seed) {
    Violation violation = failed.violation().orElseThrow();
    boolean stalls =
        violation.check().equals("replies") || violation.check().startsWith("eventually");
    long stepsMax = stalls ? TRACED_PROGRESS_STEPS : FairScheduler.STEPS_MAX;
    RecordedRun recorded = record(setup, failed.schedule(), run -> run.finish(stepsMax));
    return new TestResult.Failure(
        seed,
        violation.reason(),
        violation.details(),
        recorded.excerpt(),
        Optional.empty(),
        Optional.of(recorded));
  }

  /** Repeats a run with a recorder. */
  static RecordedRun record(TestSetup setup, Schedule start, Consumer<TestRun> rest) {
    return record(setup, start, _ -> true, rest);
  }

  /** Repeats a run, and records the steps of some shards. */
  static RecordedRun record(
      TestSetup setup, Schedule start, Predicate<Shard> isShown, Consumer<TestRun> rest) {
    RunRecorder recorder = new RunRecorder(setup.placement, setup.clients::show);
    TestRun.run(setup, start, new Narration(recorder, isShown), rest)
        .violation()
        .filter(violation -> !violation.rows().isEmpty())
        .ifPresent(violation ->
            recorder.violation(setup.test.observer(), violation.inputs(), violation.rows()));
    return recorder.finish();
  }

  private TestResult result(
      Optional<TestResult.Failure> failure, Optional<SearchReport.Counterexample> counterexample) {

    SearchReport report =
        new SearchReport(
            sum.steps,
            states.size(),
            states.isFull(),
            shardedRuns,
            sum.answeredRequests,
            undecidedHistories,
            faults(sum, setup.hasTimedService()),
            setup.program.service().map(this::unfiredSourceRules).orElseGet(this::unfiredRules),
            bounds,
            counterexample);
    return new TestResult(setup.test.name(), runs, failure, Optional.empty(), Optional.of(report));
  }

  /**
   * Returns the count of every kind of fault. Only the clocks of a timed service can jump, and
   * repeated messages, announced stops and changed budgets are listed only if there were any.
   */
  static SortedMap<FaultKind, Long> faults(RunCoverage coverage, boolean clocksJump) {
    SortedMap<FaultKind, Long> faults = new TreeMap<>();
    for (FaultKind kind : FaultKind.values()) {
      boolean applies =
          switch (kind) {
            case CLOCK_JUMP -> clocksJump;
            case REPEATED_MESSAGE, STOP, BUDGET -> coverage.faults.containsKey(kind);
            default -> true;
          };
      if (applies) {
        faults.put(kind, coverage.faults.getOrDefault(kind, 0L));
      }
    }
    return faults;
  }

  /**
   * A written rule has fired if any rule that was made of it has, such as one alternative of an
   * {@code else}. All of them start at its place.
   */
  private Set<String> firedPlaces() {
    return setup.placement.parts().stream()
        .flatMap(part -> part.rules().stream())
        .filter(rule -> sum.firedRules.contains(rule.id()))
        .map(rule -> OneNodeRun.key(rule.shown()))
        .collect(Collectors.toSet());
  }

  private List<String> unfiredSourceRules(ReplicatedService service) {
    Set<String> fired = firedPlaces();
    return new ServiceModel(service)
        .changingRules().stream()
            .filter(rule -> !fired.contains(OneNodeRun.key(rule)))
            .map(SearchTotals::place)
            .toList();
  }

  private List<String> unfiredRules() {
    Set<String> fired = firedPlaces();
    Set<String> unfired = new LinkedHashSet<>();
    Set<String> seenParts = new HashSet<>();
    for (PhysicalNode process : setup.processes) {
      if (seenParts.add(process.part())) {
        Set<String> changing = Set.copyOf(StepFunction.changingRules(setup.placement, process));
        setup.placement.part(process.part()).rules().stream()
            .filter(
                rule -> !rule.implied() && rule.written().isPresent() && rule.generatingStep() == 0)
            .filter(rule -> changing.contains(rule.id()))
            .filter(rule -> !fired.contains(OneNodeRun.key(rule.shown())))
            .filter(rule -> !rule.shown().head().relation().startsWith(GeneratedNames.MATCHES))
            .forEach(rule -> unfired.add(place(rule.shown())));
      }
    }
    return List.copyOf(unfired);
  }

  static String place(Rule rule) {
    Span span = rule.span();
    return span.included().map(file -> file.name() + ":").orElse("line ")
        + span.line()
        + ": "
        + rule.head().relation();
  }
}

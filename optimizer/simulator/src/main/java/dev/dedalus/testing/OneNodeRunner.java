package dev.dedalus.testing;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ScriptPhase;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.testing.service.ServiceModel;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.RunRecorder;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Runs a test of a replicated service on its one-node meaning, once for each of several seeds. */
final class OneNodeRunner {

  private final ServiceModel model;
  private final ScriptedTest test;
  private final Observer observer;
  private final RunCoverage coverage = new RunCoverage();
  private final FingerprintSet states = new FingerprintSet(SearchTotals.STATES_MAX);

  OneNodeRunner(ReplicatedService service, ScriptedTest test) {
    this.model = new ServiceModel(service);
    this.test = test;
    this.observer = new Observer(model.placement(), test);
  }

  /** Stops at the first failure. A script that leaves no choice runs only once. */
  TestResult run(long first, long seeds, LongConsumer beforeRun) {
    boolean varies =
        test.clients().isPresent()
            || model.service().hasBackground()
            || ScriptPhase.of(test.script()).stream().anyMatch(phase -> phase.events().size() > 1);
    long runs = varies ? seeds : 1;
    boolean held = false;
    for (long run = 0; run < runs; run++) {
      long seed = first + run;
      beforeRun.accept(seed);
      Optional<Violation> violation = run(seed, coverage, Optional.empty());
      coverage.states.forEach(states::add);
      coverage.states.clear();
      if (violation.isPresent()) {
        return result(run + 1, Optional.of(failure(violation.get(), seed)));
      }
      held |= coverage.preHeld;
    }
    return result(
        runs,
        held || test.forbidding()
            ? Optional.empty()
            : Optional.of(TestResult.Failure.withoutRun(TestRunner.VACUOUS)));
  }

  /** Repeats the run of one seed, and returns its trace. */
  RecordedRun record(long seed) {
    RunRecorder recorder = new RunRecorder(model.placement(), new ScriptClients(test)::show);
    run(seed, new RunCoverage(), Optional.of(recorder))
        .filter(violation -> !violation.rows().isEmpty())
        .ifPresent(found -> recorder.violation(test.observer(), found.inputs(), found.rows()));
    return recorder.finish();
  }

  private Optional<Violation> run(long seed, RunCoverage covered, Optional<RunRecorder> recorder) {
    try {
      new OneNodeRun(model, test, observer, seed, covered, recorder).run();
      return Optional.empty();
    } catch (Violation found) {
      return Optional.of(found);
    } catch (StepException | FunctionException failure) {
      String reason = "a view or an assertion failed between two requests: " + failure.getMessage();
      return Optional.of(Violation.ofSafety("step", reason, List.of()));
    }
  }

  private TestResult.Failure failure(Violation violation, long seed) {
    RecordedRun recorded = record(seed);
    return new TestResult.Failure(
        Optional.of(seed),
        violation.reason(),
        violation.details(),
        recorded.excerpt(),
        Optional.empty(),
        Optional.of(recorded));
  }

  /** Coverage is of interest only for generated clients, because a script aims at a few rules. */
  private TestResult result(long runs, Optional<TestResult.Failure> failure) {
    List<String> unfired =
        model.changingRules().stream()
            .filter(rule -> !coverage.firedRules.contains(OneNodeRun.key(rule)))
            .map(SearchTotals::place)
            .toList();
    SearchReport report =
        new SearchReport(
            coverage.steps,
            states.size(),
            states.isFull(),
            0,
            coverage.answeredRequests,
            0,
            SearchTotals.faults(coverage, false),
            unfired,
            Optional.empty(),
            Optional.empty());
    return new TestResult(
        test.name(), runs, failure, Optional.empty(), test.clients().map(_ -> report));
  }
}

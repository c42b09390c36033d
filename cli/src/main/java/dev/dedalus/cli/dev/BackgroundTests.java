package dev.dedalus.cli.dev;

import dev.dedalus.cli.table.TestText;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.check.TestVariants;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.service.GeneratedTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the tests of the latest version on a thread of their own. A newer version cancels them
 * between two runs.
 */
final class BackgroundTests implements AutoCloseable {
  private static final int SEEDS = 20;

  /** Lets the first requests to a new version go first. */
  private static final long DELAY_MILLIS = 500;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("tests").factory());
  private final AtomicLong generation = new AtomicLong();
  private final Terminal terminal;
  private final String arguments;
  private volatile Report report = new Report("", "");

  /** A line about all tests, and the details of those that have failed. */
  record Report(String summary, String failures) {}

  /** Creates the runner, given the arguments by which {@code dedalus test} finds the program. */
  BackgroundTests(Terminal terminal, String arguments) {
    this.terminal = terminal;
    this.arguments = arguments;
  }

  Report report() {
    return report;
  }

  synchronized void cancel() {
    generation.incrementAndGet();
    report = new Report("", "");
  }

  synchronized void start(CheckedProgram program) {
    long own = generation.incrementAndGet();
    report = new Report("tests: running", "");
    var _ =
        thread.schedule(
            () -> {
              try {
                publish(own, run(program, own));
              } catch (RuntimeException | OutOfMemoryError failed) {
                publish(own, new Report("tests: could not run", failed + "\n"));
              }
            },
            DELAY_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  private Report run(CheckedProgram program, long own) {
    List<ScriptedTest> tests = GeneratedTest.addedTo(program, Checker.tests(program));
    List<TestResult> results = new ArrayList<>();
    tests.forEach(test -> results.add(run(program, test, own)));
    for (CheckedProgram variant : TestVariants.of(program)) {
      results.add(run(variant, Checker.tests(variant).getFirst(), own));
    }
    List<String> failures =
        results.stream()
            .filter(result -> result.failure().isPresent())
            .map(result -> TestText.of(result, terminal.command() + " test", arguments, false))
            .toList();
    return new Report(
        "tests: %d passed, %d failed".formatted(results.size() - failures.size(), failures.size()),
        String.join("", failures));
  }

  private TestResult run(CheckedProgram program, ScriptedTest test, long own) {
    return TestRunner.run(
        Placement.asWritten(program),
        test,
        1,
        SEEDS,
        _ -> {
          if (generation.get() != own) {
            throw new CancellationException();
          }
        });
  }

  private synchronized void publish(long own, Report result) {
    if (generation.get() == own) {
      report = result;
      terminal.print(result.failures() + result.summary());
    }
  }

  @Override
  public void close() {
    cancel();
    thread.shutdownNow();
  }
}

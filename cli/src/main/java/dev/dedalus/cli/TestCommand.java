package dev.dedalus.cli;

import dev.dedalus.cli.table.TestJson;
import dev.dedalus.cli.table.TestText;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.placement.Placement;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.TraceHeading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dedalus test}. */
@Command(
    name = "test",
    description = "Runs a program's tests in a simulated network, under many schedules.",
    footer = {
      "",
      "Examples:",
      "  dedalus test optimizer/src/main/resources/dev/dedalus/library/quorum-write.ded",
      "  dedalus test --seeds 1000 crds/samples/voting-small.yaml every_command_is_answered",
      "  dedalus test --plan crds/samples/voting-small.yaml",
      "",
      "Exits with status 1 if the input is invalid or a test fails."
    })
final class TestCommand implements Callable<Integer> {
  private static final long PROGRESS_NANOS = 5_000_000_000L;

  private final Terminal terminal;

  @Mixin private SourceArguments source = new SourceArguments();

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "TEST",
      description = "Names of the tests to run (default: all tests).")
  private List<String> names = new ArrayList<>();

  @ArgGroup private SeedOptions seeds = new SeedOptions();
  @ArgGroup private TestTargetOptions tested = new TestTargetOptions();

  @Mixin private TraceOption trace = new TraceOption();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  TestCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws CommandException {
    seeds.check();
    trace.check();
    Optional<Tested> found = find();
    if (found.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    Placement placement = found.get().placement();
    List<ScriptedTest> tests = chosen(Checker.tests(placement.program()));
    for (ScriptedTest test : tests) {
      Optional<String> gone = TestRunner.inlined(placement, test);
      if (gone.isPresent()) {
        throw CommandException.usage(
            test.name()
                + " reads "
                + gone.get()
                + ", which a step has inlined; omit that step or this test");
      }
    }
    List<TestResult> results = new ArrayList<>();
    for (ScriptedTest test : tests) {
      TestResult result = run(placement, test);
      results.add(result);
      if (output == OutputFormat.text) {
        terminal.print(
            TestText.of(
                result,
                terminal.command() + " test",
                tested.words() + source.words(),
                seeds.isSingle()));
      }
    }
    if (output == OutputFormat.json) {
      terminal.print(TestJson.of(source.file().toString(), found.get().plan(), results).toString());
    }
    if (trace.isGiven()) {
      writeTrace(placement, tests.getFirst(), results);
    }
    boolean failed = results.stream().anyMatch(result -> result.failure().isPresent());
    return failed ? ExitStatus.WRONG_INPUT : ExitStatus.DONE;
  }

  private void writeTrace(Placement placement, ScriptedTest first, List<TestResult> results)
      throws CommandException {
    for (TestResult result : results) {
      Optional<TestResult.Failure> failure = result.failure();
      Optional<RecordedRun> recorded = failure.flatMap(TestResult.Failure::recorded);
      if (recorded.isPresent()) {
        String command = repeatCommand(result.name(), failure.get().seed().orElseThrow());
        Optional<String> reason = Optional.of(failure.get().reason());
        trace.write(recorded.get(), new TraceHeading(result.name(), reason, command), terminal);
        return;
      }
    }
    Optional<String> reason = results.getFirst().failure().map(TestResult.Failure::reason);
    trace.write(
        TestRunner.record(placement, first, seeds.first()),
        new TraceHeading(first.name(), reason, repeatCommand(first.name(), seeds.first())),
        terminal);
  }

  private String repeatCommand(String test, long seed) {
    return "%s test --seed %s %s %s"
        .formatted(terminal.command(), seed, tested.words() + source.words(), test);
  }

  /** What is tested, and the hash of its plan, if it is one. */
  private record Tested(Placement placement, Optional<String> plan) {}

  private Optional<Tested> find() throws CommandException {
    ProgramLoader loader = new ProgramLoader(terminal, source, output);
    Optional<PlanOptions> choice = tested.plan();
    return choice.isPresent()
        ? loader
            .prepare(choice.get())
            .map(ProgramLoader.Prepared::plan)
            .map(plan -> new Tested(plan.placement(), Optional.of(plan.hash())))
        : loader
            .read()
            .map(inputs -> new Tested(Placement.asWritten(inputs.program()), Optional.empty()));
  }

  private List<ScriptedTest> chosen(List<ScriptedTest> tests) throws CommandException {
    List<String> known = tests.stream().map(ScriptedTest::name).toList();
    if (known.isEmpty()) {
      throw CommandException.usage("the program has no test; add one with `test NAME { .. }`");
    }
    for (String name : names) {
      if (!known.contains(name)) {
        throw CommandException.usage(
            "the program has no test " + name + "; it has: " + String.join(", ", known));
      }
    }
    return tests.stream().filter(test -> names.isEmpty() || names.contains(test.name())).toList();
  }

  private TestResult run(Placement placement, ScriptedTest test) {
    long[] said = {System.nanoTime() - PROGRESS_NANOS};
    return TestRunner.run(
        placement,
        test,
        seeds.first(),
        seeds.count(),
        seed -> {
          if (System.nanoTime() - said[0] >= PROGRESS_NANOS) {
            said[0] = System.nanoTime();
            long run = seed - seeds.first() + 1;
            terminal.progress(test.name() + ": run " + run + " of " + seeds.count() + " ...");
          }
        });
  }
}

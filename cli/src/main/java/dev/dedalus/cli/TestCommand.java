package dev.dedalus.cli;

import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.table.TestJson;
import dev.dedalus.cli.table.TestText;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.placement.Placement;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.check.TestVariants;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.service.GeneratedTest;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.RuleSources;
import dev.dedalus.trace.TraceHeading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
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
      "  dedalus test optimizer/language/src/main/resources/dev/dedalus/library/quorum-write.ded",
      "  dedalus test --seeds 1000 crds/samples/voting-small.yaml every_command_is_answered",
      "  dedalus test --plan crds/samples/voting-small.yaml",
      "  dedalus test --explore --runs 50 crds/samples/voting-small.yaml",
      "",
      "A test stops at its first failing seed. The command then prints the rows of `pre` that"
          + " are missing from `post`, the first 40 and the last 20 lines of the trace (all lines"
          + " with --seed), and the command that repeats the run. Shrinking a failure of a search"
          + " takes time beyond --budget.",
      "",
      "A crashed node recovers the relations that its component `keeps`, even with"
          + " durability.mode Ephemeral. In a plan, a crash stops all parts of a logical node, and"
          + " an assertion sees the rows of all its parts together. See docs/write/testing.md.",
      "",
      "The tests of a replicated service run on one node. A search runs its servers instead, and"
          + " compares them with that node.",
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

  @Mixin private SearchOptions search = new SearchOptions();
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
    search.check(seeds);
    trace.check();
    ProgramLoader loader = new ProgramLoader(terminal, source, output);
    Optional<Tested> found = find(loader, inputs -> inputs);
    if (found.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    Placement placement = found.get().placement();
    if (placement.program().service().isPresent()
        && tested.plan().isPresent()
        && !search.isGiven()) {
      throw CommandException.usage(
          "the tests of a replicated service run on one node, which has no plan; add --explore to test the plan");
    }
    List<Case> cases = cases(loader, placement);
    for (Case one : cases) {
      ScriptedTest test = one.test();
      Optional<String> gone = TestRunner.inlined(one.placement(), test);
      if (gone.isPresent()) {
        throw CommandException.usage(
            test.name()
                + " reads "
                + gone.get()
                + ", which a step has inlined; omit that step or this test");
      }
    }
    search.check(placement.program(), cases.stream().map(Case::test).toList());
    List<TestResult> results = runAll(cases);
    if (output == OutputFormat.json) {
      terminal.print(TestJson.of(source.file().toString(), found.get().plan(), results).toString());
    }
    if (trace.isGiven()) {
      writeTrace(cases.getFirst().placement(), cases.getFirst().test(), results);
    }
    boolean failed = results.stream().anyMatch(result -> result.failure().isPresent());
    return failed ? ExitStatus.WRONG_INPUT : ExitStatus.DONE;
  }

  /** Each test of a search gets an equal share of the time that the earlier tests have left. */
  private List<TestResult> runAll(List<Case> cases) {
    long startNanos = System.nanoTime();
    List<TestResult> results = new ArrayList<>();
    for (Case one : cases) {
      Placement placement = one.placement();
      ScriptedTest test = one.test();
      Optional<Duration> share =
          search
              .budget()
              .map(all ->
                  all.minusNanos(System.nanoTime() - startNanos)
                      .dividedBy(cases.size() - results.size()));
      TestResult result = search.isGiven() ? search(placement, test, share) : run(placement, test);
      results.add(result);
      if (output == OutputFormat.text) {
        boolean completeTrace =
            search.replay().isPresent() || (seeds.isSingle() && !search.isGiven());
        terminal.print(
            TestText.of(
                result,
                terminal.command() + " test",
                tested.words() + source.words(),
                completeTrace));
      }
    }
    return results;
  }

  private void writeTrace(Placement placement, ScriptedTest first, List<TestResult> results)
      throws CommandException {
    for (TestResult result : results) {
      Optional<TestResult.Failure> failure = result.failure();
      Optional<RecordedRun> recorded = failure.flatMap(TestResult.Failure::recorded);
      if (recorded.isPresent()) {
        String command = repeatCommand(result.name(), TestText.repeatOption(result).orElseThrow());
        Optional<String> reason = Optional.of(failure.get().reason());
        trace.write(
            recorded.get(),
            new TraceHeading(result.name(), reason, command),
            sources(placement.program()),
            terminal);
        return;
      }
    }
    if (search.isSearch()) {
      terminal.errors().println("note: no run has failed, so no trace was written");
      return;
    }
    Optional<String> reason = results.getFirst().failure().map(TestResult.Failure::reason);
    String option =
        search.replay().map(word -> "--replay " + word).orElse("--seed " + seeds.first());
    trace.write(
        search
            .replay()
            .map(word -> Explorer.record(placement, first, word))
            .orElseGet(() -> TestRunner.record(placement, first, seeds.first())),
        new TraceHeading(first.name(), reason, repeatCommand(first.name(), option)),
        sources(placement.program()),
        terminal);
  }

  private RuleSources sources(CheckedProgram program) throws CommandException {
    SourceText file = TextFile.read(source.file());
    Optional<Integer> linesBefore = ManifestInputs.linesBeforeProgram(file);
    return new RuleSources(
        linesBefore.isPresent() ? file.name() : program.source().file(),
        linesBefore.orElse(0),
        program.service().map(ReplicatedService::written));
  }

  private String repeatCommand(String test, String option) {
    return "%s test %s %s %s"
        .formatted(terminal.command(), option, tested.words() + source.words(), test);
  }

  /** What is tested, and the hash of its plan, if it is one. */
  private record Tested(Placement placement, Optional<String> plan) {}

  /** A test, and the program or plan with the test's parameters. */
  private record Case(Placement placement, ScriptedTest test) {}

  private Optional<Tested> find(ProgramLoader loader, UnaryOperator<Inputs> change)
      throws CommandException {
    Optional<PlanOptions> choice = tested.plan();
    return choice.isPresent()
        ? loader
            .prepare(choice.get(), change)
            .map(ProgramLoader.Prepared::plan)
            .map(plan -> new Tested(plan.placement(), Optional.of(plan.hash())))
        : loader
            .read()
            .map(change)
            .map(inputs -> new Tested(Placement.asWritten(inputs.program()), Optional.empty()));
  }

  /** Returns the chosen tests. Those that set parameters come last, and have their own plans. */
  private List<Case> cases(ProgramLoader loader, Placement placement) throws CommandException {
    List<Case> cases = new ArrayList<>();
    GeneratedTest.addedTo(placement.program(), Checker.tests(placement.program()))
        .forEach(test -> cases.add(new Case(placement, test)));
    for (CheckedProgram variant : TestVariants.of(placement.program())) {
      ScriptedTest test = Checker.tests(variant).getFirst();
      Optional<Placement> own =
          tested.plan().isPresent() && isChosen(test)
              ? find(loader, inputs -> inputs.withProgram(variant)).map(Tested::placement)
              : Optional.of(Placement.asWritten(variant));
      cases.add(
          new Case(
              own.orElseThrow(() ->
                  CommandException.input(
                      "the program has no plan with the parameters of the test " + test.name())),
              test));
    }
    checkNames(cases.stream().map(one -> one.test().name()).toList());
    return cases.stream().filter(one -> isChosen(one.test())).toList();
  }

  private boolean isChosen(ScriptedTest test) {
    return names.isEmpty() || names.contains(test.name());
  }

  private void checkNames(List<String> known) throws CommandException {
    if (known.isEmpty()) {
      throw CommandException.usage("the program has no test; add one with `test NAME { .. }`");
    }
    for (String name : names) {
      if (!known.contains(name)) {
        throw CommandException.usage(
            "the program has no test " + name + "; it has: " + String.join(", ", known));
      }
    }
  }

  private TestResult run(Placement placement, ScriptedTest test) {
    LongConsumer progress =
        progress(
            seed -> test.name() + ": run " + (seed - seeds.first() + 1) + " of " + seeds.count());
    return TestRunner.run(placement, test, seeds.first(), seeds.count(), progress);
  }

  private TestResult search(Placement placement, ScriptedTest test, Optional<Duration> budget) {
    LongConsumer progress = progress(runs -> test.name() + ": " + runs + " runs");
    Runnable found = () -> terminal.progress(test.name() + ": shrinking a failed run ...");
    try (SearchThreads workers = new SearchThreads(search.threads(), budget, progress, found)) {
      return search.run(placement, test, seeds.first(), workers);
    }
  }

  /** Returns a listener that prints its first call, and then a line every five seconds. */
  private LongConsumer progress(LongFunction<String> line) {
    long[] said = {System.nanoTime() - PROGRESS_NANOS};
    return number -> {
      if (System.nanoTime() - said[0] >= PROGRESS_NANOS) {
        said[0] = System.nanoTime();
        terminal.progress(line.apply(number) + " ...");
      }
    };
  }
}

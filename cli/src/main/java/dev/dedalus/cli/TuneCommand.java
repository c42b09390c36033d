package dev.dedalus.cli;

import dev.dedalus.advice.Adviser;
import dev.dedalus.advice.TimeLimit;
import dev.dedalus.advice.Tuning;
import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.DurationConverter;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cli.tune.EditableTexts;
import dev.dedalus.cli.tune.FilePatch;
import dev.dedalus.cli.tune.TuneReport;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.LimitDiagnosis;
import dev.dedalus.planner.search.ObstacleSearch;
import dev.dedalus.planner.search.PlanningStoppedException;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.syntax.SourceText;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Stack;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code dedalus tune}. */
@Command(
    name = "tune",
    description = "Searches for edits that let a program scale, and prints or applies them.",
    footer = {
      "",
      "Examples:",
      "  dedalus tune optimizer/corpus/caspaxos.yaml",
      "",
      "Unlike a rewrite, an edit can change what clients observe; see docs/write/tuning.md. The"
          + " command needs the program's source, so it takes neither a plan nor a program of the library.",
      "",
      "Exits with status 1 if --write or --diff finds no such edit."
    })
final class TuneCommand implements Callable<Integer> {
  private static final String BEST = "best";

  private final Terminal terminal;

  @Mixin private SourceArguments source = new SourceArguments();

  @Option(
      names = "--write",
      arity = "0..1",
      paramLabel = "N",
      preprocessor = AttachedValue.class,
      description =
          "Apply edit N to the files. Without N, apply the fastest edit in which no difference was found.")
  private Optional<String> write = Optional.empty();

  @Option(
      names = "--diff",
      paramLabel = "N",
      description = "Print only the diff of edit N, for 'patch -p0'.")
  private Optional<String> diff = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Maximum time to search (default: 55s).")
  private Duration timeout = Duration.ofSeconds(55);

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  /** Keeps {@code --write} from taking the manifest as its number. */
  static final class AttachedValue implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (" ".equals(info.get("separator"))
          && (arguments.isEmpty() || !arguments.peek().matches("[0-9]+"))) {
        arguments.push(BEST);
      }
      return false;
    }
  }

  TuneCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws CommandException {
    if (diff.isPresent() && (write.isPresent() || output == OutputFormat.json)) {
      throw CommandException.usage("--diff cannot be combined with --write or --output json");
    }
    Optional<String> choice = write.or(() -> diff);
    if (choice.isPresent() && !choice.get().matches(BEST + "|[1-9][0-9]{0,8}")) {
      throw CommandException.usage(
          "expected the number of an edit, such as 1, not '" + choice.get() + "'");
    }
    Optional<TuneReport> report = search();
    if (report.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    if (diff.isPresent()) {
      terminal.print(report.get().patch(chosen(report.get(), diff.get())).unified());
    } else if (write.isPresent()) {
      write(report.get(), write.get());
    } else {
      print(report.get());
    }
    return ExitStatus.DONE;
  }

  /** Returns empty after it has printed the errors of the input. */
  private Optional<TuneReport> search() throws CommandException {
    TimeLimit limit = TimeLimit.of(timeout, System::nanoTime, CancellationToken.NONE);
    SourceText file = TextFile.read(source.file());
    if (!Files.isRegularFile(source.file()) || StoredPlan.read(file).isPresent()) {
      throw CommandException.usage(
          file.name()
              + " is a plan or a pipe, which cannot be edited; name the file of a manifest or a program");
    }
    ProgramLoader loader = new ProgramLoader(terminal, source, output);
    ReadResult reading = InputReader.read(file, source.parameters());
    Optional<Inputs> inputs = loader.accept(reading);
    if (inputs.isEmpty()) {
      return Optional.empty();
    }
    ProgramTexts texts =
        EditableTexts.of(reading, source.parameters().keySet())
            .orElseThrow(() ->
                CommandException.input(
                    file.name()
                        + " uses a program of the library, which cannot be edited;"
                        + " `dedalus explain` shows what limits its plan"));
    Inputs profiled = source.profiled(inputs.get());
    MachineProfile profile = profiled.profile();
    PlanningOutcome planning = plan(reading, profiled, limit);
    loader.report(planning.findings());
    if (planning.plan().isPresent()) {
      StoredPlan.warn(planning.plan().get(), terminal);
      StoredPlan.requireEstimate(planning.plan().get(), "tune this program");
    }
    return planning
        .plan()
        .filter(_ -> planning.findings().isEmpty())
        .map(plan -> {
          Tuning tuning = Adviser.tune(plan, texts, profile, limit, terminal::progress);
          boolean isAtLimit = tuning.advice().isEmpty() && tuning.isComplete();
          return new TuneReport(
              tuning,
              reading.manifest(),
              isAtLimit ? limits(plan, profile, limit.total()) : List.of());
        });
  }

  private PlanningOutcome plan(ReadResult reading, Inputs inputs, TimeLimit limit)
      throws CommandException {
    terminal.progress("planning the unedited program");
    Goals budget = Adviser.budget(inputs.program(), inputs.goals());
    try {
      return PlanningOutcome.searchWithoutSpare(
          reading,
          new Inputs(inputs.name(), inputs.program(), inputs.workload(), budget, inputs.profile()),
          limit.total());
    } catch (PlanningStoppedException late) {
      throw CommandException.input(
          "the time ran out before the unedited program was planned; raise --timeout");
    }
  }

  /** Returns what limits the plan, as far as it is found in time. */
  static List<String> limits(Plan plan, MachineProfile profile, CancellationToken cancellation) {
    List<String> limits = new ArrayList<>();
    try {
      limits.add(LimitDiagnosis.remedy(plan, profile, cancellation));
      ObstacleSearch.of(plan, profile, cancellation)
          .forEach(obstacle ->
              limits.add(obstacle.summary() + ": " + String.join("; ", obstacle.details())));
    } catch (PlanningStoppedException late) {
      limits.add("The time ran out during the search for the limit. Raise --timeout.");
    }
    return limits;
  }

  private void print(TuneReport report) throws CommandException {
    terminal.print(output == OutputFormat.json ? report.json(OptionalInt.empty()) : report.text());
  }

  private void write(TuneReport report, String choice) throws CommandException {
    int number;
    try {
      number = chosen(report, choice);
    } catch (CommandException none) {
      print(report);
      throw none;
    }
    FilePatch patch = report.patch(number);
    String result =
        output == OutputFormat.json
            ? report.json(OptionalInt.of(number))
            : report.text() + "\nWrote edit " + number + " to " + patch.names() + ".";
    patch.write();
    terminal.print(result);
  }

  private static int chosen(TuneReport report, String choice) throws CommandException {
    int edits = report.tuning().advice().size();
    if (!choice.equals(BEST) && !report.tuning().isComplete()) {
      throw CommandException.input(
          "the time ran out, so the numbers of the edits can differ between runs; raise --timeout");
    }
    if (edits == 0) {
      throw CommandException.input("there is no edit to apply");
    }
    int number =
        choice.equals(BEST)
            ? report
                .firstWithoutDifference()
                .orElseThrow(() ->
                    CommandException.input(
                        "nothing was written, because clients could notice every edit;"
                            + " review one, and apply it by its number, as in --write=1"))
            : Integer.parseInt(choice);
    if (number > edits) {
      throw CommandException.input("there is no edit " + number + "; the search found " + edits);
    }
    report.patch(number).requireWritable();
    return number;
  }
}

package dev.dedalus.cli;

import dev.dedalus.advice.Tuning;
import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.running.Discards;
import dev.dedalus.cli.running.PostponedUpgrade;
import dev.dedalus.cli.running.StoredData;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cli.tune.AdvisedOutcome;
import dev.dedalus.cli.tune.EditableTexts;
import dev.dedalus.crds.BudgetSettings;
import dev.dedalus.crds.DedalusProtocol;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.inputs.ShardingFindings;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.syntax.DiagnosticJson;
import dev.dedalus.syntax.DiagnosticText;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Performs the first steps of every command that takes a program: reads it, plans it if needed, and
 * reports problems.
 */
final class ProgramLoader {
  /**
   * The loaded program and its plan.
   *
   * @param plan a plan that meets the goals or follows the requested steps; from {@link
   *     #explainable}, possibly only the best plan found
   * @param isEnough whether the plan meets the goals or follows the requested steps
   * @param advice edits that would increase the throughput, if they were searched for
   * @param texts empty for a program of the library
   * @param manifest empty if the file is not a manifest
   */
  record Prepared(
      Inputs inputs,
      Plan plan,
      boolean isEnough,
      Optional<Tuning> advice,
      Optional<ProgramTexts> texts,
      Optional<DedalusProtocol> manifest) {
    RequestBudget budget() {
      return manifest.map(one -> BudgetSettings.of(one.spec())).orElse(RequestBudget.STANDARD);
    }

    /** The origins whose web pages may send requests. */
    List<String> origins() {
      return manifest.map(one -> one.spec().access().allowedOrigins()).orElse(List.of());
    }

    /**
     * The relations whose rows may be lost if the program no longer keeps them.
     *
     * @param others relations to add to those that the manifest lists
     */
    Discards discarding(List<String> others) {
      return new Discards(
          manifest.map(one -> one.spec().plan().discard()).orElse(List.of()), others);
    }
  }

  private final Terminal terminal;
  private final SourceArguments source;
  private final OutputFormat output;
  private boolean hasWarned;

  ProgramLoader(Terminal terminal, SourceArguments source, OutputFormat output) {
    this.terminal = terminal;
    this.source = source;
    this.output = output;
  }

  /** Reads and plans the program. On failure, prints the problems and returns an empty result. */
  Optional<Prepared> prepare(PlanOptions choice) throws CommandException {
    return prepare(choice, inputs -> inputs);
  }

  /**
   * Reads and plans the program with modified inputs.
   *
   * @param change the command's modification of the program or manifest
   */
  Optional<Prepared> prepare(PlanOptions choice, UnaryOperator<Inputs> change)
      throws CommandException {
    return explainable(choice, change, _ -> StoredData.NONE, StoredData.NONE)
        .filter(Prepared::isEnough);
  }

  /**
   * Reads and plans the program for the data of a running protocol.
   *
   * @param data finds the data by the protocol's name
   */
  Optional<Prepared> replan(PlanOptions choice, Function<String, StoredData> data)
      throws CommandException {
    return explainable(
            choice, inputs -> data.apply(inputs.name()).adapt(inputs), data, StoredData.NONE)
        .filter(Prepared::isEnough);
  }

  /**
   * Reads and plans the program for stored data. If the data cannot be upgraded, prints a warning
   * and returns its own plan.
   */
  Optional<Prepared> resume(PlanOptions choice, StoredData data) throws CommandException {
    return explainable(choice, data::adapt, _ -> data, data).filter(Prepared::isEnough);
  }

  /**
   * Reads and plans the program. If the goals are unreachable, prints why and uses the best plan.
   */
  Optional<Prepared> explainable(PlanOptions choice) throws CommandException {
    return explainable(choice, inputs -> inputs, _ -> StoredData.NONE, StoredData.NONE);
  }

  /**
   * Reads and plans the program.
   *
   * @param named finds the stored data of a protocol, whose program is not refused
   * @param data the data that runs its own plan if it cannot be upgraded
   */
  private Optional<Prepared> explainable(
      PlanOptions choice,
      UnaryOperator<Inputs> change,
      Function<String, StoredData> named,
      StoredData data)
      throws CommandException {
    SourceText text = TextFile.read(source.file());
    Optional<Plan> stored = StoredPlan.read(text);
    if (stored.isPresent()) {
      choice.requireNone(source.file());
      return stored.map(plan -> unchanged(plan, Optional.empty()));
    }
    ReadResult reading = admit(InputReader.read(text, source.parameters()), named);
    Optional<PostponedUpgrade> upgrade =
        data.plan().map(_ -> new PostponedUpgrade(data, reading, source.parameters()));
    Optional<String> warning = upgrade.flatMap(PostponedUpgrade::forRemovedForm);
    if (warning.isEmpty()) {
      Optional<Inputs> read = accept(reading).map(change);
      if (read.isEmpty()) {
        return Optional.empty();
      }
      Inputs inputs = source.profiled(read.get());
      AdvisedOutcome outcome = plan(reading, inputs, choice, named.apply(inputs.name()));
      PlanningOutcome planning = outcome.planning();
      // Refused steps are the user's own input, and so an ordinary error.
      if (choice.steps().isEmpty() || planning.findings().isEmpty()) {
        warning = upgrade.flatMap(one -> one.after(inputs, planning));
      }
      if (warning.isEmpty()) {
        return planned(reading, inputs, outcome);
      }
    }
    terminal.errors().print(warning.get());
    return data.plan().map(plan -> unchanged(plan, reading.manifest().map(Manifest::protocol)));
  }

  private static ReadResult admit(ReadResult read, Function<String, StoredData> named) {
    StoredData data =
        read.runnable().map(inputs -> named.apply(inputs.name())).orElse(StoredData.NONE);
    ReadResult tested =
        ShardingFindings.addTo(data.hasBinaryClients() ? read.binaryByDefault() : read);
    return tested.runnable().filter(data::isOf).isPresent() ? tested.forStoredData() : tested;
  }

  /** Prepares a stored plan, with the name and the other settings of a manifest if there is one. */
  private Prepared unchanged(Plan plan, Optional<DedalusProtocol> manifest) {
    StoredPlan.warn(plan, terminal);
    return new Prepared(
        manifest
            .map(one -> StoredPlan.inputs(one.metadata().name(), plan))
            .orElseGet(() -> StoredPlan.inputs(plan)),
        plan,
        true,
        Optional.empty(),
        Optional.of(ProgramTexts.of(plan.program())),
        manifest);
  }

  private Optional<Prepared> planned(ReadResult reading, Inputs read, AdvisedOutcome outcome) {
    PlanningOutcome planning = outcome.planning();
    report(planning.findings());
    ShardBounds shards = read.goals().shards();
    if (!planning.findings().isEmpty()
        && read.goals().throughputPerSecond().isPresent()
        && shards.min() == shards.max()
        && shards.max() < ShardBounds.ANY.max()) {
      terminal
          .errors()
          .println("note: the number of shards stays at " + shards.min() + " until a goal changes");
    }
    planning.plan().ifPresent(plan -> StoredPlan.warn(plan, terminal));
    return planning
        .plan()
        .map(plan ->
            new Prepared(
                read,
                certified(plan),
                planning.findings().isEmpty(),
                outcome.advice(),
                EditableTexts.of(reading, source.parameters().keySet()),
                reading.manifest().map(Manifest::protocol)));
  }

  /** Reads the program without planning. On failure, prints the problems and returns empty. */
  Optional<Inputs> read() throws CommandException {
    return accept(InputReader.read(source.file(), source.parameters()));
  }

  /** Prints warnings only the first time that the file is read. */
  Optional<Inputs> accept(ReadResult reading) {
    if (reading.inputs().isEmpty()) {
      report(reading.findings());
    } else if (!hasWarned) {
      warn(reading);
      hasWarned = true;
    }
    return reading.inputs();
  }

  /** Checks the plan's certificate. A failure is an internal error. */
  private static Plan certified(Plan plan) {
    if (CertificateChecker.check(PlanJson.write(plan)) instanceof Certificate.Fails fails) {
      throw new IllegalStateException(
          "step " + fails.step() + " of the plan is not certified: " + fails.sentence());
    }
    return plan;
  }

  private AdvisedOutcome plan(
      ReadResult reading, Inputs inputs, PlanOptions choice, StoredData data)
      throws CommandException {
    if (choice.base()) {
      return new AdvisedOutcome(PlanningOutcome.base(reading, inputs));
    }
    if (choice.steps().isPresent()) {
      return new AdvisedOutcome(
          PlanningOutcome.follow(reading, inputs, TextFile.read(choice.steps().get())));
    }
    terminal.progress("planning ...");
    PlanningOutcome planning = PlanningOutcome.search(reading, inputs);
    Optional<Plan> successor =
        planning.findings().isEmpty() ? Optional.empty() : data.successor(reading, inputs);
    if (successor.isEmpty()) {
      return AdvisedOutcome.of(planning, reading, inputs);
    }
    terminal
        .errors()
        .print(DiagnosticText.print(planning.findings().stream().map(Finding::asWarning).toList()));
    terminal.errors().println("note: the stored plan misses this goal too, so its successor runs");
    return new AdvisedOutcome(new PlanningOutcome(successor.get()));
  }

  /** Prints errors, also to standard output if the output format is JSON. */
  void report(List<Finding> findings) {
    if (findings.isEmpty()) {
      return;
    }
    terminal.errors().print(DiagnosticText.print(findings));
    if (output == OutputFormat.json) {
      terminal.print(DiagnosticJson.of(source.file().toString(), findings).toString());
    }
  }

  /** Prints the warnings about the user's file. Only {@code check} adds those about the library. */
  private void warn(ReadResult reading) {
    List<Finding> own =
        reading.findings().stream()
            .filter(finding -> finding.source().equals(reading.source()))
            .toList();
    terminal.errors().print(DiagnosticText.print(own));
  }
}

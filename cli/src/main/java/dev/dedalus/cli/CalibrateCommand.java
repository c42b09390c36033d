package dev.dedalus.cli;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cli.calibrate.Calibration;
import dev.dedalus.cli.calibrate.ProgramCalibration;
import dev.dedalus.cli.running.LoadRun;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.running.TemporaryDirectory;
import dev.dedalus.cli.running.ThreadedProtocol;
import dev.dedalus.cli.table.ProfileTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.RequestException;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.process.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dedalus calibrate}. */
@Command(
    name = "calibrate",
    description = {
      "Measures this host's costs for the planner.",
      "With a manifest, the command measures the costs of its program. Without one, it runs"
          + " several small protocols to measure the cost of a batch, a message, a fact and a row in the"
          + " write-ahead log (WAL). Run it on an idle host. To plan with the resulting machine"
          + " profile, pass --profile FILE to another command, or copy it to spec.plan.profile."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus calibrate -o store.json crds/samples/store.yaml",
      "  dedalus calibrate -o here.json",
      "  dedalus calibrate --from voting-small -o busy.json",
      "",
      "A manifest's program runs unoptimized, with nodes as threads, and with the manifest's"
          + " durability, transport and setup. After a warm-up, the command measures 16, 64, 300 and"
          + " 2,000 requests in flight. It fits a fixed cost for each batch and a marginal cost for"
          + " each request, for every component. Only that program can use the profile.",
      "",
      "Without a manifest, the command runs ten protocols in turn, and fits the"
          + " coefficients to their CPU time. With --from, it instead observes the protocol for ten"
          + " seconds, scales the default coefficients to match the CPU time of the busiest nodes,"
          + " and records the skew of the keys."
    })
final class CalibrateCommand implements Callable<Integer> {
  private static final Duration WARMUP = Duration.ofMillis(2_700);
  private static final Duration MEASURED = Duration.ofMillis(1_300);

  private static final ProgramCalibration.Times PROGRAM_TIMES =
      new ProgramCalibration.Times(
          Duration.ofSeconds(8),
          Duration.ofSeconds(50),
          Duration.ofSeconds(1),
          Duration.ofSeconds(3));

  private final Terminal terminal;
  private final RunningProtocols running;

  @Parameters(
      arity = "0..1",
      paramLabel = "MANIFEST",
      description = "A manifest or a program (*.ded) whose costs to measure.")
  private Optional<Path> manifest = Optional.empty();

  @Option(
      names = "-o",
      paramLabel = "FILE",
      description = "Write the machine profile to this file.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "NAME",
      description =
          "Derive the profile from this running local protocol, which must be under load.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  CalibrateCommand(Terminal terminal, RunningProtocols running) {
    this.terminal = terminal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    if (manifest.isEmpty()) {
      MachineProfile profile = from.isPresent() ? watch(from.get()) : measure();
      return write(profile, ProfileTable.of(profile));
    }
    if (from.isPresent()) {
      throw CommandException.usage("--from observes a running protocol; omit the manifest");
    }
    Optional<Inputs> inputs =
        new ProgramLoader(terminal, new SourceArguments(manifest.get()), output).read();
    return inputs.isPresent() ? calibrate(inputs.get()) : ExitStatus.WRONG_INPUT;
  }

  private int calibrate(Inputs inputs) throws CommandException {
    RequestMix mix = LoadRun.mix(inputs);
    ProgramCalibration calibration;
    try {
      calibration = new ProgramCalibration(inputs.program(), inputs.workload(), inputs.profile());
    } catch (StepException | FunctionException failure) {
      throw CommandException.input(
          "cannot calibrate, because a node failed in the planner's simulation: "
              + failure.getMessage());
    }
    try (ThreadedProtocol protocol = ThreadedProtocol.start(calibration.plan())) {
      LoadRun.prepare(protocol.target(), mix, terminal);
      Optional<BenchReport> faulty =
          calibration.measure(protocol.target(), mix, PROGRAM_TIMES, terminal::progress);
      if (faulty.isPresent()) {
        throw CommandException.failed(
            ("the program did not answer all requests with %d in flight; run"
                    + " dedalus bench --base --outstanding %<d for the details")
                .formatted(faulty.get().outstanding()));
      }
    } catch (RequestException e) {
      throw CommandException.failed(String.valueOf(e.getMessage()));
    }
    if (!inputs.profile().factors().equals(CostFactors.NONE)) {
      terminal
          .errors()
          .println("note: spec.plan.costFactors would multiply these costs; remove them");
    }
    return write(calibration.profile(), ProfileTable.of(calibration.fits()));
  }

  private int write(MachineProfile profile, String table) throws CommandException {
    String json = ProfileJson.write(profile);
    switch (output) {
      case text -> terminal.print(table);
      case json -> terminal.print(json);
    }
    if (file.isPresent()) {
      try {
        Files.writeString(file.get(), json);
      } catch (IOException e) {
        throw CommandException.input(file.get() + " cannot be written: " + Causes.describe(e));
      }
    }
    return ExitStatus.DONE;
  }

  private MachineProfile measure() throws CommandException {
    try (TemporaryDirectory folder = TemporaryDirectory.create()) {
      return Calibration.run(folder.path(), WARMUP, MEASURED, terminal::progress);
    } catch (IOException e) {
      throw CommandException.failed("cannot measure this host: " + Causes.describe(e));
    }
  }

  private MachineProfile watch(String name) throws CommandException {
    LocalObservation seen = LocalObservation.of(running, name, MachineProfile.SHIPPED, terminal);
    ClientTransport transport = seen.load().transport();
    if (transport != seen.deployment().plan().workload().calls().transport()) {
      terminal
          .errors()
          .println(
              "note: to plan for the clients of %s, set spec.workload.transport: %s"
                  .formatted(name, transport.label()));
    }
    return seen.deployment().costs(seen.load()).profile();
  }
}

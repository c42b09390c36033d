package dev.dedalus.cli;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.calibrate.Calibration;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.running.TemporaryDirectory;
import dev.dedalus.cli.table.ProfileTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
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

/** {@code dedalus calibrate}. */
@Command(
    name = "calibrate",
    description = {
      "Measures this host's cost coefficients for the planner.",
      "The command runs several tiny protocols to measure the cost of a batch, a message, a"
          + " fact and a row in the write-ahead log (WAL). Run it on an idle host. To plan with "
          + "the resulting machine profile, pass --profile FILE to another command."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus calibrate -o here.json",
      "  dedalus calibrate --from voting-small -o busy.json",
      "",
      "The command runs ten protocols in turn, with nodes as threads, and fits the"
          + " coefficients to their CPU time. With --from, it instead observes the protocol for ten"
          + " seconds, scales the default coefficients to match the CPU time of the busiest nodes,"
          + " and records the skew of the keys."
    })
final class CalibrateCommand implements Callable<Integer> {
  private static final Duration WARMUP = Duration.ofMillis(2_700);
  private static final Duration MEASURED = Duration.ofMillis(1_300);

  private final Terminal terminal;
  private final RunningProtocols running;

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
    MachineProfile profile = from.isPresent() ? watch(from.get()) : measure();
    String json = ProfileJson.write(profile);
    switch (output) {
      case text -> terminal.print(ProfileTable.of(profile));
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

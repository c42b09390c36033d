package dev.dedalus.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.running.AlignedCopy;
import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.Discards;
import dev.dedalus.cli.running.LastMigration;
import dev.dedalus.cli.running.NextPlan;
import dev.dedalus.cli.running.RuleChangeOption;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.running.StoredData;
import dev.dedalus.cli.table.PlanTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.replication.RuleChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code dedalus apply}, which requests a local live migration and awaits its end. */
@Command(
    name = "apply",
    description = {
      "Migrates a running local protocol and its data to a new plan.",
      "The command plans the manifest again and performs a live migration. Requests wait "
          + "during the cutover. The protocol must have a data directory."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus apply crds/samples/twopc.yaml",
      "  dedalus apply --base crds/samples/twopc.yaml",
      "",
      "The new processes start next to the old processes, and take over their durable state"
          + " and their client ports. The command reports the duration of each stage.",
      "",
      "Exits with status 1 if the input is invalid or durable rows would be lost, and with "
          + "status 3 if the migration fails."
    })
final class ApplyCommand implements Callable<Integer> {
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Terminal terminal;
  private final RunningProtocols running;

  @Mixin private SourceArguments source = new SourceArguments();
  @ArgGroup private PlanOptions choice = new PlanOptions();

  @Option(
      names = "--discard",
      paramLabel = "RELATION",
      description =
          "Allow the migration to drop the rows of this durable relation, such as "
              + "store.open, if the new program no longer stores them. Can be repeated, and adds "
              + "to spec.plan.discard."
              + " With SERVICE.TABLE.COLUMN, allow a new deadline to be due at once.")
  private List<String> others = List.of();

  @Mixin private RuleChangeOption ruleChange = new RuleChangeOption();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  ApplyCommand(Terminal terminal, RunningProtocols running) {
    this.terminal = terminal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    Optional<ProgramLoader.Prepared> prepared =
        new ProgramLoader(terminal, source, output).replan(choice, this::runningData);
    if (prepared.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    String name = prepared.get().inputs().name();
    Plan next = prepared.get().plan();
    RunningProtocol.Reach reach = running.requireNodes(name, terminal).reach();
    if (!reach.moves() || reach.plan().isEmpty()) {
      throw CommandException.input(
          name
              + " cannot migrate, because it has no data directory; run it with WALs"
              + " and without --temporary, or with --data FOLDER");
    }
    if (!prepared.get().budget().equals(RequestBudget.STANDARD)) {
      terminal.errors().println("note: a change of spec.requestBudget needs a new 'dedalus run'");
    }
    try {
      Plan now = PlanFile.read(reach.plan().get());
      if (now.hash().equals(next.hash())) {
        print(name, next, LastMigration.NONE, name + " already runs this plan\n");
        return ExitStatus.DONE;
      }
      Discards discard = prepared.get().discarding(others);
      Optional<String> refusal = DataDirectory.change(now, next).refusal(discard.all());
      if (refusal.isPresent()) {
        throw CommandException.input(
            "cannot migrate " + name + " to the new plan: " + refusal.get());
      }
      ruleChange.require(runningData(name), prepared.get().inputs(), next);
      AlignedCopy.warn(new RuleChange(now.program(), next.program()), terminal);
      if (output == OutputFormat.text) {
        terminal.print(PlanTable.of(name, next) + "\n");
        terminal.print("Migrating. The old plan keeps serving while the new processes warm up.\n");
      }
      new NextPlan(next, discard).ask(reach.plan().get());
      LastMigration timeline = await(name, reach.plan().get(), next);
      print(
          name,
          next,
          timeline,
          "%s%s runs the new plan; clients waited %d ms%n"
              .formatted(timeline.text(), name, timeline.waitedMillis()));
      return ExitStatus.DONE;
    } catch (IOException ended) {
      throw RunningProtocols.failure(name, ended);
    } catch (PlanFormatException damaged) {
      throw CommandException.failed(
          "cannot read the plan of " + name + ": " + damaged.getMessage());
    }
  }

  private StoredData runningData(String name) {
    return running
        .find(name)
        .flatMap(protocol -> protocol.reach().plan())
        .map(StoredData::of)
        .orElse(StoredData.NONE);
  }

  private void print(String name, Plan plan, LastMigration timeline, String text) {
    switch (output) {
      case text -> terminal.print(text);
      case json ->
          terminal.print(
              timeline.addTo(
                      JsonNodeFactory.instance
                          .objectNode()
                          .put("protocol", name)
                          .put("plan", plan.hash()))
                  + "\n");
    }
  }

  /** Waits until the protocol runs the plan, and returns the timeline of the migration. */
  private LastMigration await(String name, Path before, Plan next)
      throws CommandException, IOException, PlanFormatException {
    while (true) {
      boolean isTaken = !NextPlan.isAsked(before);
      Optional<RunningProtocol> found = running.find(name);
      if (found.isEmpty()) {
        throw CommandException.failed(
            name + " has stopped; see the output of 'dedalus run' for the reason");
      }
      RunningProtocol.Reach reach = found.get().reach();
      if (isTaken && reach.next().isEmpty() && reach.plan().isPresent()) {
        if (PlanJson.readHash(Files.readString(reach.plan().get())).equals(next.hash())) {
          return reach.last();
        }
        Optional<String> refusal = NextPlan.refusal(before);
        if (refusal.isPresent()) {
          throw CommandException.input(
              "cannot migrate " + name + " to the new plan: " + refusal.get());
        }
        throw CommandException.failed(
            "the migration failed, and "
                + name
                + " still runs the old plan: "
                + NextPlan.failure(before).orElse("the output of 'dedalus run' has the reason"));
      }
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }
}

package dev.dedalus.cli.kubectl;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.process.ExitStatus;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus approve}. */
@Command(
    name = "approve",
    description = {
      "Approves the plan that awaits approval.",
      "The operator then applies the plan. An approval cannot be revoked."
    },
    footer = {
      "",
      "Examples:",
      "  kubectl dedalus approve voting-small",
      "  kubectl dedalus approve voting-small --plan voting-small-ceed01afe7",
      "",
      "A plan awaits approval with spec.plan.approval Manual, or if its rules could make replicas diverge,"
          + " but not if it was refused"
          + " with StateWouldBeLost. Use --plan in scripts. Review a plan that adds shards with"
          + " care, because the number of shards never falls again.",
      "",
      "Exits with status 1 if no plan awaits approval, or if --plan names a different plan."
    })
final class ApproveCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final ClusterOptions cluster;

  @Parameters(paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Option(
      names = "--plan",
      paramLabel = "NAME",
      description =
          "Approve only this DedalusPlan. The command fails if the operator has since "
              + "proposed another plan.")
  private Optional<String> plan = Optional.empty();

  ApproveCommand(Terminal terminal, ClusterOptions cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws CommandException {
    try (Cluster connected = cluster.connect()) {
      ProtocolStatus status = connected.protocol(name).getStatus();
      String proposed = status.proposedPlan();
      if (proposed == null) {
        throw CommandException.input(name + ": no plan waits for approval");
      }
      if (plan.isPresent() && !plan.get().equals(proposed)) {
        throw CommandException.input(
            plan.get()
                + " is not waiting for approval; the proposed plan is "
                + proposed
                + ": see "
                + connected.command("dedalus diff " + name));
      }
      connected.approve(proposed);
      terminal.print(name + ": " + proposed + " is approved");
      return ExitStatus.DONE;
    }
  }
}

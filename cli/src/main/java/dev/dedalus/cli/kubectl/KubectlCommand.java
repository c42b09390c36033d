package dev.dedalus.cli.kubectl;

import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** {@code kubectl dedalus}: the page that lists the others. */
@Command(
    name = "kubectl dedalus",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    description = {
      "Inspects and manages the protocols that the Dedalus operator runs on Kubernetes.",
      ""
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Exit status:",
      "  0   The command succeeded.",
      "  1   An object does not exist, the protocol is not ready, or a backup does not match.",
      "  2   The usage is wrong.",
      "  3   The API server is unreachable or refused the request, or a node is unreachable.",
      "  70  An internal error occurred.",
      "",
      "Run 'kubectl dedalus COMMAND --help' for a command's options. See also"
          + " docs/reference/commands.md."
    })
public final class KubectlCommand implements Callable<Integer> {
  private final Terminal terminal;

  private KubectlCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  /** The command with those below it. */
  public static CommandLine of(Terminal terminal, StopSignal signal) {
    ClusterOptions cluster = new ClusterOptions();
    Map<String, Object> commands = new TreeMap<>();
    commands.put("approve", new ApproveCommand(terminal, cluster));
    commands.put("backup", new BackupPodsCommand(terminal, cluster));
    commands.put("call", new CallRoutersCommand(terminal, cluster, signal));
    commands.put("compare", new ComparePodsCommand(terminal, cluster));
    commands.put("diff", new DiffCommand(terminal, cluster));
    commands.put("explain", new ExplainPlanCommand(terminal, cluster));
    commands.put("query", new QueryPodsCommand(terminal, cluster));
    commands.put("replace", new ReplaceCommand(terminal, cluster));
    commands.put("restore", new RestoreCommand(terminal, cluster));
    commands.put("status", new StatusCommand(terminal, cluster, signal));
    CommandLine all = new CommandLine(new KubectlCommand(terminal)).addMixin("cluster", cluster);
    commands.forEach(all::addSubcommand);
    return all;
  }

  @Override
  public Integer call() {
    terminal.errors().println("dedalus: a command is needed; see: kubectl dedalus --help");
    return ExitStatus.WRONG_USAGE;
  }
}

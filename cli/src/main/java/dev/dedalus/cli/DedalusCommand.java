package dev.dedalus.cli;

import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** {@code dedalus}: the page that lists the others. */
@Command(
    name = "dedalus",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    description = {"Checks, tests, plans and runs distributed protocols written in Dedalus.", ""},
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Start with:",
      "  dedalus dev crds/samples/tickets.yaml",
      "  dedalus run crds/samples/voting-small.yaml",
      "",
      "Exit status:",
      "  0    The command succeeded.",
      "  1    An input is invalid, a test failed, or a request was lost or answered incorrectly.",
      "  2    The usage is wrong: an option is unknown, or a file or protocol does not exist.",
      "  3    A node failed, no reply arrived in time, or a port is in use.",
      "  70   An internal error occurred.",
      "  130  A benchmark was interrupted.",
      "",
      "Run 'dedalus COMMAND --help' for a command's options. See also docs/reference/commands.md."
    })
final class DedalusCommand implements Callable<Integer> {
  private final Terminal terminal;

  DedalusCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    terminal.errors().println("dedalus: a command is needed; see: dedalus --help");
    return ExitStatus.WRONG_USAGE;
  }
}

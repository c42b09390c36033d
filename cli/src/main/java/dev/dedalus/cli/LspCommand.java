package dev.dedalus.cli;

import dev.dedalus.cli.lsp.DedalusLanguageServer;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code dedalus lsp}. */
@Command(
    name = "lsp",
    description = "Runs a language server for editors, on standard input and output.",
    footer = {
      "",
      "An editor starts this command. See docs/write/development.md for its configuration."
    })
final class LspCommand implements Callable<Integer> {
  private final Terminal terminal;

  LspCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws CommandException, InterruptedException {
    if (!DedalusLanguageServer.serve(System.in, terminal.out())) {
      throw CommandException.input("the editor has left without a shutdown request");
    }
    return ExitStatus.DONE;
  }
}

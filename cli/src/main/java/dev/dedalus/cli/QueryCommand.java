package dev.dedalus.cli;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.admin.s3.S3Url;
import dev.dedalus.cli.local.TransferPorts;
import dev.dedalus.cli.query.QueryOptions;
import dev.dedalus.cli.running.BackupSource;
import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.transfer.BackupFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dedalus query}. */
@Command(
    name = "query",
    description = {
      "Prints the stored rows that match a query.",
      "A running protocol pauses briefly, as for a backup. The query runs in this command."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus query users 'people{email, home}, home.city == \"York\"'",
      "  dedalus query users 'cities(home.city, count(user)) :- people{user, home}'",
      "  dedalus query users.backup people --output csv",
      "",
      QueryOptions.EXIT_STATUSES
    })
final class QueryCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final RunningProtocols running;

  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description =
          "The name of a running local protocol, or else a data directory or a backup: a file or s3://BUCKET/PATH.")
  private String source = "";

  @Mixin private QueryOptions query = new QueryOptions();

  QueryCommand(Terminal terminal, RunningProtocols running) {
    this.terminal = terminal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    return QueryOptions.run(
        source,
        scratch -> {
          DataDirectory directory = new DataDirectory(Path.of(source));
          if (running.find(source).isPresent()) {
            onProtocol(running.require(source, terminal).reach(), scratch);
          } else if (Files.exists(directory.planFile())) {
            query.onDirectory(directory, scratch, terminal);
          } else if (S3Url.isUrl(source) || Files.isRegularFile(Path.of(source))) {
            try (BackupSource location = BackupSource.of(source, terminal);
                BackupFile backup = location.open()) {
              query.onBackup(backup, terminal);
            }
          } else {
            throw CommandException.usage(
                source + " is no running protocol, data directory or backup");
          }
        });
  }

  private void onProtocol(RunningProtocol.Reach reach, Path scratch)
      throws IOException, CommandException {
    if (reach.devPage().isPresent()) {
      query.onPage(reach.devPage().get(), terminal);
      return;
    }
    Path plan = running.requireNodes(source, terminal).reach().plan().orElseThrow();
    query.onNodes(
        PlanFile.read(plan),
        TransferPorts.ofQueries(plan, reach.copyPorts().keySet()),
        scratch,
        terminal);
  }
}

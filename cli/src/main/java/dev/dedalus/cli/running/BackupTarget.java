package dev.dedalus.cli.running;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.backup.BackupWriter.Coverage;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.s3.BackupStore;
import dev.dedalus.admin.s3.S3Url;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.transfer.Backup;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Option;

/** The file or object that a backup is written to, and the report about it. */
public final class BackupTarget {
  @Option(
      names = {"-o", "--to"},
      paramLabel = "FILE",
      required = true,
      description =
          "File or s3://BUCKET/PATH to write. An existing one is replaced atomically once the backup is "
              + "complete. A URL that ends with / gets a new object, named by time and ID.")
  private String location = "";

  @Option(
      names = "--all-nodes",
      description =
          "Fail if any node with durable state is unavailable. By default, the backup omits the "
              + "nodes that the program can rebuild from the others.")
  private boolean allNodes;

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  /**
   * Takes the backup.
   *
   * @param endpoints the state transfer port of each node, by name
   * @return the exit status
   * @throws CommandException if a necessary node cannot be copied, or the backup not be stored
   */
  public int take(String name, Plan plan, Map<String, Endpoint> endpoints, Terminal terminal)
      throws CommandException {
    BackupWriter.Taken taken;
    try {
      taken = store(new BackupWriter(name, plan, endpoints, context(terminal)));
    } catch (IOException e) {
      throw CommandException.failed("cannot back up " + name + ": " + Causes.describe(e));
    }
    warnOfOmissions(taken.contents(), terminal);
    switch (output) {
      case text -> terminal.print(text(name, taken));
      case json -> terminal.print(json(taken) + "\n");
    }
    return ExitStatus.DONE;
  }

  private static TransferContext context(Terminal terminal) {
    return TransferContext.ofCommand(
        Scheduler.SYSTEM, warning -> terminal.errors().println("warning: " + warning));
  }

  private BackupWriter.Taken store(BackupWriter writer) throws IOException, CommandException {
    Coverage coverage = allNodes ? Coverage.ALL_NODES : Coverage.AVAILABLE_NODES;
    if (!S3Url.isUrl(location)) {
      return writer.take(coverage, Backup.to(BackupArguments.file(location)));
    }
    S3Url url = BackupArguments.url(location);
    try (BackupStore store = BackupArguments.store()) {
      return writer.take(coverage, store.destination(url));
    }
  }

  /** Prints one line for each logical node that a backup omits. */
  public static void warnOfOmissions(BackupManifest backup, Terminal terminal) {
    backup.omitted().values().stream()
        .distinct()
        .forEach(omission ->
            terminal
                .errors()
                .printf(
                    "warning: backup %s omits %s, which a restore rebuilds from its peers: %s%n",
                    backup.id(), omission.logical(), omission.reason()));
  }

  private String text(String name, BackupWriter.Taken taken) {
    int shards = taken.contents().sharding().count();
    return "%s: backup %s of %d nodes%s in %s, %,d bytes; the nodes paused for %d ms%n"
        .formatted(
            name,
            taken.contents().id(),
            taken.contents().nodes().size(),
            shards == 1 ? "" : " with " + shards + " shards",
            taken.stored().location(),
            taken.stored().bytes(),
            taken.pauseMillis());
  }

  private String json(BackupWriter.Taken taken) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("file", taken.stored().location())
            .put("id", taken.contents().id())
            .put("taken", taken.contents().taken().toString())
            .put("nodes", taken.contents().nodes().size())
            .put("shards", taken.contents().sharding().count())
            .put("bytes", taken.stored().bytes())
            .put("stoodMillis", taken.pauseMillis());
    taken.contents().omitted().keySet().forEach(json.putArray("omitted")::add);
    return json.toString();
  }
}

package dev.dedalus.cli.running;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.transfer.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Option;

/** The file that a backup is written to, and the report about it. */
public final class BackupTarget {
  @Option(
      names = {"-o", "--to"},
      paramLabel = "FILE",
      required = true,
      description =
          "File to write. An existing file is replaced atomically once the backup is complete.")
  private Path file = Path.of("");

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
   * @throws CommandException if a node cannot be copied, or the file not be written
   */
  public int take(String name, Plan plan, Map<String, Endpoint> endpoints, Terminal terminal)
      throws CommandException {
    Backup.Taken taken;
    try {
      taken = Backup.take(name, plan, endpoints, file);
    } catch (IOException e) {
      throw CommandException.failed("cannot back up " + name + ": " + e.getMessage());
    }
    switch (output) {
      case text -> terminal.print(text(name, taken));
      case json -> terminal.print(json(taken) + "\n");
    }
    return ExitStatus.DONE;
  }

  private String text(String name, Backup.Taken taken) {
    int shards = taken.contents().sharding().count();
    return "%s: backup %s of %d nodes%s in %s, %,d bytes; the nodes paused for %d ms%n"
        .formatted(
            name,
            taken.contents().id(),
            taken.contents().nodes().size(),
            shards == 1 ? "" : " with " + shards + " shards",
            file,
            taken.bytes(),
            taken.stoodMillis());
  }

  private String json(Backup.Taken taken) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("file", file.toString())
        .put("id", taken.contents().id())
        .put("taken", taken.contents().taken().toString())
        .put("nodes", taken.contents().nodes().size())
        .put("shards", taken.contents().sharding().count())
        .put("bytes", taken.bytes())
        .put("stoodMillis", taken.stoodMillis())
        .toString();
  }
}

package dev.dedalus.cli.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.plan.Plan;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.transfer.Backup;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BackupTargetTest {
  @Test
  void warnsOfAFileThatDoesNotFitIntoTheSpool(@TempDir Path directory) throws IOException {
    Plan plan = durablePlan();
    Map<String, Endpoint> nodes = new TreeMap<>();
    for (String name : Backup.hosts(plan.placement()).keySet()) {
      nodes.put(name, _ -> new OversizedCopy());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(
            new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
            new PrintStream(errors, true, UTF_8),
            false,
            "dedalus");
    BackupTarget target =
        CommandLine.populateCommand(
            new BackupTarget(), "--all-nodes", "-o", directory.resolve("twopc.backup").toString());

    assertThrows(CommandException.class, () -> target.take("twopc", plan, nodes, terminal));

    String printed = errors.toString(UTF_8);
    assertTrue(printed.startsWith("warning: the " + OversizedCopy.BYTES + " bytes of "), printed);
  }

  private static Plan durablePlan() throws IOException {
    String manifest = Files.readString(Path.of("../crds/samples/twopc.yaml"));
    ReadResult reading = ManifestInputs.read(new SourceText("twopc.yaml", manifest));
    return PlanningOutcome.base(reading, reading.inputs().orElseThrow()).plan().orElseThrow();
  }

  /** A node of version 1 that announces a file larger than any disk, and then disconnects. */
  private static final class OversizedCopy implements ByteStream {
    static final long BYTES = 1L << 59;

    private final InputStream lines =
        new ByteArrayInputStream(("stands\nstood\nbytes " + BYTES + "\n").getBytes(UTF_8));

    @Override
    public InputStream in() {
      return lines;
    }

    @Override
    public OutputStream out() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public void setReadTimeout(int millisMax) {}

    @Override
    public void close() {}
  }
}

package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.floor.SideBySide.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cost of the generated protocol. It compares a service that has the requests of {@code raft}
 * with {@code raft} itself, under the workload of that sample.
 */
class ReplicatedBenchmark {
  private static final double RATIO_MAX = 1.25;
  private static final Path SAMPLE = ROOT.resolve("crds/samples/raft.yaml");
  private static final Path PROGRAM =
      ROOT.resolve("optimizer/src/test/resources/dev/dedalus/replicated/registers.ded");

  @Test
  void aReplicatedProgramCostsAtMostAQuarterMoreThanRaft(@TempDir Path directory) throws Exception {
    String inline = "inline: " + JsonNodeFactory.instance.textNode(Files.readString(PROGRAM));
    String text = Files.readString(SAMPLE).replace("library: raft", inline);
    assertTrue(text.contains(inline), "the sample no longer names the library's raft");
    Path manifest = Files.writeString(directory.resolve("replicated.yaml"), text);

    SideBySide both = SideBySide.measure(new Run(ROOT, SAMPLE), new Run(ROOT, manifest));

    String table =
        Figures.head()
            + both.baseline().row("raft")
            + both.candidate().row("replicated")
            + String.format(Locale.ROOT, "%.2f times the CPU time%n", both.ratio());
    System.err.println(table);
    assertTrue(both.ratio() <= RATIO_MAX, table);
  }
}

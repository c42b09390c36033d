package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.floor.SideBySide.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cost of the generated protocol. It compares a replicated program that has the requests of
 * {@code raft} with {@code raft} itself, under the workload of that sample, and a {@code service}
 * with the same {@code replicated} component.
 */
class ReplicatedBenchmark {
  private static final double RATIO_MAX = 1.25;
  private static final double TRANSACTIONS_RATIO_MAX = 1.1;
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

  @Test
  void transactionsCostAtMostATenthMore(@TempDir Path directory) throws Exception {
    String sample = Files.readString(ROOT.resolve("crds/samples/ledger.yaml"));
    SideBySide both =
        SideBySide.measure(
            ledger(
                Files.readString(PROGRAM.resolveSibling("ledger.ded")),
                directory.resolve("replicated.yaml")),
            ledger(
                sample.substring(sample.indexOf("program ledger"), sample.indexOf("test an_")),
                directory.resolve("service.yaml")));
    String table =
        Figures.head()
            + both.baseline().row("replicated")
            + both.candidate().row("service")
            + String.format(Locale.ROOT, "%.2f times the CPU time%n", both.ratio());
    System.err.println(table);
    assertTrue(both.ratio() <= TRANSACTIONS_RATIO_MAX, table);
  }

  /**
   * Narrows the ranges of the requests, so that most random transfers find their accounts and
   * succeed.
   */
  private static Run ledger(String program, Path manifest) throws IOException {
    int replies = program.indexOf("reply ok");
    String requests =
        program
            .substring(0, replies)
            .replaceAll("\\b(book|account|debit|credit): int", "$0 in 1..20")
            .replaceAll("in 0\\.\\.(2|4000000000)", "in 0..0");
    return new Run(
        ROOT,
        Files.writeString(
            manifest,
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: ledger}
            spec:
              program: {inline: %s}
              workload:
                requests: [{name: open, share: 0.05}, {name: transfer, share: 0.75}, {name: lookup, share: 0.2}]
              goals: {maxPods: 4}
            """
                .formatted(
                    JsonNodeFactory.instance.textNode(requests + program.substring(replies)))));
  }
}

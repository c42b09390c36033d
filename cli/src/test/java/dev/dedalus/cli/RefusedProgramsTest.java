package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.running.StoredData;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Plan;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Programs that would give wrong results are refused, unless they already have data. */
class RefusedProgramsTest {
  private static final Path FILES = Path.of("src/test/resources/dev/dedalus/cli/refused");

  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          equal-credits       | DED-0917 | item
          misspelled-variable | DED-0913 | did you mean `name`
          refuted-sharding    | DED-0907 | One client sent these requests
          sum-of-equal-prices | DED-0914 | sum(price; seat)
          """)
  void aNewProgramIsRefusedWithItsCorrection(String name, String code, String correction) {
    for (String command : List.of("check", "plan", "run")) {
      Outcome outcome = Outcome.of(command, FILES.resolve(name + ".yaml").toString());

      String text = outcome.out() + outcome.errors();
      assertEquals(1, outcome.status(), text);
      assertTrue(text.contains("error " + code) && text.contains(correction), text);
    }
  }

  @Test
  void aProgramWithDataRunsUntilItChanges(@TempDir Path work) throws Exception {
    Path file = FILES.resolve("sum-of-equal-prices.yaml");
    Inputs inputs = InputReader.read(file, Map.of()).runnable().orElseThrow();
    Plan stored = Plan.unestimated(inputs.program(), inputs.workload(), inputs.goals());
    StoredData data = new StoredData("data", 1, Optional.of(stored), Optional.empty());
    String text = Files.readString(file);
    Path rescaled = Files.writeString(work.resolve("a.yaml"), text + "  goals: {maxPods: 3}\n");
    Path edited = Files.writeString(work.resolve("b.yaml"), text.replace("A2", "A3"));

    assertEquals(stored.programText(), resume(rescaled, data).orElseThrow().plan().programText());
    assertTrue(errors.toString(StandardCharsets.UTF_8).contains("warning DED-0914"));
    assertEquals(Optional.empty(), resume(edited, data));
    assertTrue(errors.toString(StandardCharsets.UTF_8).contains("error DED-0914"));
  }

  private Optional<ProgramLoader.Prepared> resume(Path file, StoredData data) throws Exception {
    PrintStream stream = new PrintStream(errors, true, StandardCharsets.UTF_8);
    return new ProgramLoader(
            new Terminal(stream, stream, false, "dedalus"),
            CommandLine.populateCommand(new SourceArguments(), file.toString()),
            OutputFormat.text)
        .resume(CommandLine.populateCommand(new PlanOptions()), data);
  }
}

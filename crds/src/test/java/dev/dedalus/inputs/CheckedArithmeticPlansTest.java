package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Step;
import dev.dedalus.syntax.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checked arithmetic costs no sample and no program of the corpus a rewrite. */
@Tag("slow-rewrites")
class CheckedArithmeticPlansTest {
  /** {@code -Dcorpus=REGEX} selects manifests by name. */
  static List<Path> manifests() throws IOException {
    String selected = "(" + System.getProperty("corpus", ".*") + ")\\.yaml";
    try (Stream<Path> samples = Files.list(Path.of("samples"));
        Stream<Path> corpus = Files.list(Path.of("../optimizer/corpus"))) {
      return Stream.concat(samples, corpus)
          .filter(file -> String.valueOf(file.getFileName()).matches(selected))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("manifests")
  void bothModesGetTheSameSteps(Path manifest) throws IOException {
    ReadResult reading =
        ManifestInputs.read(new SourceText(manifest.toString(), Files.readString(manifest)));
    Inputs inputs = reading.inputs().orElseThrow();
    // A service has one mode.
    if (inputs.program().service().isEmpty()) {
      assertEquals(steps(reading, inputs.wrapping()), steps(reading, inputs));
    }
  }

  private static List<Step> steps(ReadResult reading, Inputs inputs) {
    Plan plan =
        PlanningOutcome.searchWithoutSpare(reading, inputs, CancellationToken.NONE)
            .plan()
            .orElseThrow();
    return plan.steps().stream().map(AppliedStep::step).toList();
  }
}

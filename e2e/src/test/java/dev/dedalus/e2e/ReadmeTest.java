package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the README quotes its program and its manifest exactly. */
class ReadmeTest {
  private static final Path SAMPLE = Path.of("crds/samples/voting-small.yaml");

  @Test
  void theManifestIsTheSample() {
    String sample = String.join("\n", Repository.lines(SAMPLE)) + "\n";
    assertEquals(
        sample.substring(sample.indexOf("apiVersion")),
        MarkdownPage.read(Path.of("README.md")).blocks("yaml").getFirst().text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"tickets.yaml", "trial.yaml"})
  void theProgramIsThatOfTheSamples(String name) {
    String program = MarkdownPage.read(Path.of("README.md")).blocks("ded").getFirst().text();
    assertTrue(
        String.join("\n", Repository.lines(SAMPLE.resolveSibling(name)))
            .contains(program.indent(6).replaceAll("(?m) +$", "")));
  }
}

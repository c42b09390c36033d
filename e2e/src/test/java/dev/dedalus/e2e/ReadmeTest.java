package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the README quotes its program and its manifest exactly. */
class ReadmeTest {
  @Test
  void theProgramIsFromTheLibrary() {
    assertQuoted("ded", "optimizer/src/main/resources/dev/dedalus/library/benchmark/voting.ded");
  }

  @Test
  void theManifestIsTheSample() {
    assertQuoted("yaml", "crds/samples/voting-small.yaml");
  }

  private static void assertQuoted(String language, String source) {
    String quoted = MarkdownPage.read(Path.of("README.md")).blocks(language).getFirst().text();
    String text = String.join("\n", Repository.lines(Path.of(source))) + "\n";
    assertTrue(text.contains(quoted), "the README differs from " + source);
  }
}

package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.syntax.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The rules that a release generated for a service. */
final class ReleasedExpansion {
  private ReleasedExpansion() {}

  /** Requires that a manifest, pinned to a revision, expands to the program of a data directory. */
  static void require(Path manifest, int revision, Path data) throws IOException {
    String pinned =
        Files.readString(manifest)
            .replace("  program:\n", "  program:\n    libraryRevision: " + revision + "\n");
    Inputs inputs =
        ManifestInputs.read(new SourceText(String.valueOf(manifest.getFileName()), pinned))
            .inputs()
            .orElseThrow();

    assertEquals(
        PlanFile.read(data.resolve("plan.json")).programText(), ProgramText.of(inputs.program()));
  }
}

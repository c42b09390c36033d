package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;
import static dev.dedalus.floor.SideBySide.output;

import dev.dedalus.floor.SideBySide.Run;
import dev.dedalus.load.Targets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Compares the CPU time per request of this checkout with that of a commit: {@code ./build
 * benchmark --against COMMIT}.
 */
class CommitBenchmark {
  private static final double RATIO_MAX = 1.1;
  private static final List<String> SAMPLES =
      List.of(System.getProperty("samples", "voting-small,benchmark-paxos,kv").split(",", -1));

  @Test
  void noSampleCostsATenthMore() throws Exception {
    Path other = checkOut(System.getProperty("against", "HEAD"));
    StringBuilder table = new StringBuilder(Figures.head());
    List<String> dearer = new ArrayList<>();
    for (String sample : SAMPLES) {
      Path manifest = manifest(sample, other);
      SideBySide both = SideBySide.measure(new Run(other, manifest), new Run(ROOT, manifest));
      double ratio = both.ratio();
      table.append(both.baseline().row("the commit")).append(both.candidate().row("this checkout"));
      table.append(String.format(Locale.ROOT, "%s: %.2f times the CPU time%n", sample, ratio));
      if (ratio > RATIO_MAX) {
        dearer.add(sample);
      }
    }
    System.err.println(table);
    Targets.check(dearer.isEmpty(), "the samples that cost a tenth more are " + dearer);
  }

  /**
   * Prefers the commit's version of a sample, because a newer one can have fields that it lacks.
   */
  private static Path manifest(String sample, Path other) {
    if (Path.of(sample).isAbsolute()) {
      return Path.of(sample);
    }
    String file = "crds/samples/" + sample + ".yaml";
    return (Files.exists(other.resolve(file)) ? other : ROOT).resolve(file);
  }

  /** Returns a directory with the files of a commit, which later runs reuse. */
  static Path checkOut(String commit) throws Exception {
    String hash =
        output(
                start(
                    ROOT, "git", "rev-parse", "--verify", "--end-of-options", commit + "^{commit}"))
            .strip();
    Path directory = Files.createDirectories(ROOT.resolve("target/benchmark/" + hash));
    Path extracted = directory.resolve("extracted");
    if (!Files.exists(extracted)) {
      Path archive = directory.resolve("commit.tar");
      var _ = output(start(ROOT, "git", "archive", "--output=" + archive, hash));
      var _ = output(start(directory, "tar", "-xf", archive.toString()));
      Files.delete(archive);
      Files.createFile(extracted);
    }
    return directory;
  }

  private static Process start(Path directory, String... command) throws IOException {
    return Processes.launch(List.of(command), directory);
  }
}

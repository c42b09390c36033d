package dev.dedalus.load;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The speed targets of benchmarks. The release check names a file for their outcomes in {@code
 * BENCHMARK_TARGETS}, so that a benchmark fails there only if it could not measure.
 */
public final class Targets {
  private Targets() {}

  /** Records an outcome. Without a file for the outcomes, a missed target fails the test. */
  public static void check(boolean isMet, String figure) throws IOException {
    String file = System.getenv("BENCHMARK_TARGETS");
    if (file == null) {
      assertTrue(isMet, figure);
    } else {
      Files.writeString(
          Path.of(file), (isMet ? "met: " : "missed: ") + figure + "\n", CREATE, APPEND);
    }
  }
}

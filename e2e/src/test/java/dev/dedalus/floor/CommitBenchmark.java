package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Compares the CPU time per request of this checkout with that of a commit: {@code ./build
 * benchmark --against COMMIT}. Both run at the same time, so the ratio depends little on the host
 * and on its other work.
 */
class CommitBenchmark {
  private static final double RATIO_MAX = 1.1;
  private static final int WARMUP_SECONDS = 30;
  private static final int MEASURED_SECONDS = 20;

  /** The most by which the two measurements may be apart. */
  private static final int SKEW_SECONDS_MAX = MEASURED_SECONDS / 4;

  private static final int ATTEMPTS_MAX = 3;
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final List<String> SAMPLES =
      List.of(System.getProperty("samples", "voting-small,benchmark-paxos,kv").split(",", -1));

  @Test
  void noSampleCostsATenthMore() throws Exception {
    Path other = checkOut(System.getProperty("against", "HEAD"));
    for (Path checkout : List.of(ROOT, other)) {
      // The launcher builds its checkout.
      var _ = output(start(checkout, "./dedalus", "--version"));
    }
    StringBuilder table = new StringBuilder(Figures.head());
    List<String> dearer = new ArrayList<>();
    for (String sample : SAMPLES) {
      double ratio = compare(sample, other, table);
      table.append(String.format(Locale.ROOT, "%s: %.2f times the CPU time%n", sample, ratio));
      if (ratio > RATIO_MAX) {
        dearer.add(sample);
      }
    }
    System.err.println(table);
    assertEquals(List.of(), dearer, table.toString());
  }

  /**
   * Each build extends its warm-up until its JIT compiler settles. A build that measures after the
   * other has exited has the host to itself and looks cheaper, so such an attempt is repeated.
   */
  private static double compare(String sample, Path other, StringBuilder table) throws Exception {
    Path manifest = manifest(sample, other);
    long theirWarmup = WARMUP_SECONDS;
    long ourWarmup = WARMUP_SECONDS;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      try (Processes running = new Processes()) {
        Started first = new Started(running.start(bench(manifest, theirWarmup), other));
        Started second = new Started(running.start(bench(manifest, ourWarmup), ROOT));
        Finished theirs = first.await();
        Finished ours = second.await();
        double skew = Math.abs(ours.exitSeconds() - theirs.exitSeconds());
        System.err.printf(Locale.ROOT, "%s: the measurements were %.0f s apart%n", sample, skew);
        if (skew <= SKEW_SECONDS_MAX) {
          Figures before = Figures.of(theirs.report());
          Figures after = Figures.of(ours.report());
          table.append(before.row("the commit")).append(after.row("this checkout"));
          return after.allMicros() / before.allMicros();
        }
        theirWarmup = theirs.warmupToEndWith(ours);
        ourWarmup = ours.warmupToEndWith(theirs);
      }
    }
    throw new AssertionError(
        "the two builds never measured " + sample + " at the same time; retry on an idle host");
  }

  private record Started(Process process, CompletableFuture<Long> exitNanos) {
    Started(Process process) {
      this(process, process.onExit().thenApply(_ -> System.nanoTime()));
    }

    Finished await() throws IOException, InterruptedException {
      return new Finished(new JsonMapper().readTree(output(process)), exitNanos.join() / 1e9);
    }
  }

  private record Finished(JsonNode report, double exitSeconds) {
    /** Returns the seconds of warm-up with which this run would not have ended before the other. */
    long warmupToEndWith(Finished other) {
      return Math.round(
          report.required("warmupSeconds").asDouble()
              + Math.max(0, other.exitSeconds - exitSeconds));
    }
  }

  private static List<String> bench(Path manifest, long warmupSeconds) {
    return List.of(
        "./dedalus",
        "bench",
        "--base",
        "--threads",
        "--warmup=" + warmupSeconds,
        "--seconds=" + MEASURED_SECONDS,
        "--output=json",
        manifest.toString());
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
  private static Path checkOut(String commit) throws Exception {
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

  private static String output(Process process) throws IOException, InterruptedException {
    String output = process.inputReader().readAllAsString();
    assertEquals(0, process.waitFor(), output);
    return output;
  }
}

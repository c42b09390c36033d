package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long durable {@code kv} takes to reach its steady write throughput, and its memory
 * at that throughput. {@code -Dlauncher=} gives the absolute path of a packaged command. The
 * default is the launcher of this checkout, which has no class cache.
 */
class WarmUpBenchmark {
  private static final double WARM_SHARE = 0.8;

  /** The number of progress lines, one or two seconds apart, over which a rate is averaged. */
  private static final int WINDOW = 3;

  private static final Pattern PROGRESS = Pattern.compile("(warm-up|measuring): (\\d+) replies");

  /** The total number of replies at a time since the start of the command. */
  private record Sample(double seconds, long replies) {}

  @Test
  void kvAnswersCorrectlyWhileItWarmsUp(@TempDir Path folder) throws Exception {
    Path report = folder.resolve("report.json");
    ProcessBuilder command =
        new ProcessBuilder(
                System.getProperty("launcher", "../dedalus"),
                "bench",
                "--base",
                "--seconds=20",
                "--output=json",
                LibraryBench.kvManifest(folder).toString())
            .redirectOutput(report.toFile());
    command.environment().put("DEDALUS_JAVA_OPTIONS", "-Ddedalus.interactive=true");
    Process bench = command.start();
    try {
      List<Sample> samples = follow(bench);
      assertEquals(0, bench.waitFor());
      double steady = Figures.of(new JsonMapper().readTree(report.toFile())).perSecond();
      System.err.printf(
          Locale.ROOT,
          "first replies after %.0f s; %.0f %% of %,.0f requests/s after %.0f s%n",
          samples.stream()
              .filter(sample -> sample.replies() > 0)
              .findFirst()
              .orElseThrow()
              .seconds(),
          100 * WARM_SHARE,
          steady,
          secondsUntil(samples, WARM_SHARE * steady));
    } finally {
      bench.destroy();
    }
  }

  /** Reads the progress until the command exits, and prints the memory after the warm-up. */
  private static List<Sample> follow(Process bench) throws IOException {
    long start = System.nanoTime();
    List<Sample> samples = new ArrayList<>();
    boolean warm = false;
    BufferedReader lines = bench.errorReader();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher progress = PROGRESS.matcher(line);
      if (!progress.matches()) {
        System.err.println(line);
        continue;
      }
      samples.add(new Sample((System.nanoTime() - start) / 1e9, Long.parseLong(progress.group(2))));
      if (!warm && progress.group(1).equals("measuring")) {
        warm = true;
        printMemory(bench);
      }
    }
    return samples;
  }

  private static void printMemory(Process bench) throws IOException {
    for (String kind : List.of("Rss", "Pss")) {
      double total = 0;
      for (ProcessHandle child : bench.children().toList()) {
        total += Processes.memoryMiB(child, kind);
      }
      System.err.printf(Locale.ROOT, "%s of all nodes and routers: %,.0f MiB%n", kind, total);
    }
  }

  private static double secondsUntil(List<Sample> samples, double perSecond) {
    for (int i = WINDOW; i < samples.size(); i++) {
      Sample from = samples.get(i - WINDOW);
      Sample to = samples.get(i);
      if (to.replies() - from.replies() >= perSecond * (to.seconds() - from.seconds())) {
        return to.seconds();
      }
    }
    throw new AssertionError("the progress lines never show the reported throughput");
  }
}

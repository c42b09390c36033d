package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Targets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the time of a local {@code apply} to a small, idle service with that of version 0.4.0.
 */
class ApplyBenchmark {
  private static final int ROUNDS = 3;
  private static final double RATIO_MAX = 0.5;

  @Test
  void anIdleServiceChangesInHalfTheTime(@TempDir Path first, @TempDir Path second)
      throws Exception {
    String text = Files.readString(ShopLoad.FILES.resolve("shop.ded"));
    // Version 0.4.0 has other keywords for a service.
    String earlier = text.replace("service server", "component server replicated");
    double released = medianSeconds(CommitBenchmark.checkOut("aa1b089"), earlier, first);
    double own = medianSeconds(SideBySide.ROOT, text, second);
    System.err.printf(Locale.ROOT, "apply: %.1f s, and %.1f s in 0.4.0%n", own, released);
    Targets.check(own <= RATIO_MAX * released, "the ratio is " + own / released);
  }

  private static double medianSeconds(Path checkout, String text, Path directory) throws Exception {
    Path program = Files.writeString(directory.resolve("shop.ded"), text);
    double[] seconds = new double[ROUNDS];
    try (LocalStore shop = new LocalStore(checkout, program, directory)) {
      for (int round = 0; round < ROUNDS; round++) {
        shop.runFor(Duration.ofSeconds(3));
        Files.writeString(program, text.replace("has(1", "has(" + (round + 2)));
        long start = System.nanoTime();
        String output =
            SideBySide.output(
                Processes.launch(List.of("./dedalus", "apply", program.toString()), checkout));
        seconds[round] = (System.nanoTime() - start) / 1e9;
        assertTrue(output.contains("runs the new plan"), output);
        System.err.println(output.lines().toList().getLast());
      }
    }
    Arrays.sort(seconds);
    return seconds[ROUNDS / 2];
  }
}

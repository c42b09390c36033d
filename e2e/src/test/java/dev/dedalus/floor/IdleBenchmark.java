package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Targets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the CPU time of an idle {@code raft} with 16 shards with that of the third release. Both
 * run at the same time. An idle process takes minutes to compile the code that its timers run, and
 * {@code -Dminutes=} sets that wait.
 */
class IdleBenchmark {
  private static final String RELEASE = "abb0351";
  private static final Duration WARM_UP = Duration.ofMinutes(Long.getLong("minutes", 10));
  private static final Duration MEASURED = Duration.ofMinutes(1);
  private static final double RATIO_MAX = 1 / 3.0;

  @Test
  void idleShardsCostAThirdOfTheThirdRelease(@TempDir Path directory) throws Exception {
    Path checkout = CommitBenchmark.checkOut(RELEASE);
    try (LocalStore release = LocalStore.shardedRaft(checkout, directory.resolve("idle-release"));
        LocalStore current = LocalStore.shardedRaft(ROOT, directory.resolve("idle-current"))) {
      current.runFor(WARM_UP);
      Processes ofRelease = release.measure();
      Processes ofCurrent = current.measure();
      current.runFor(MEASURED);
      double releaseCores = cores(ofRelease);
      double currentCores = cores(ofCurrent);

      double ratio = currentCores / releaseCores;
      String result =
          String.format(
              Locale.ROOT,
              "%.3f cores against %.3f, or %.2f times",
              currentCores,
              releaseCores,
              ratio);
      System.err.println(result);
      assertTrue(ratio > 0, result);
      Targets.check(ratio <= RATIO_MAX, result);
    }
  }

  private static double cores(Processes processes) {
    return processes.cpuMicros().getSum() / 1e6 / MEASURED.toSeconds();
  }
}

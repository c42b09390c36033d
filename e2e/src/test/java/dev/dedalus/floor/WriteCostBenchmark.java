package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Targets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the CPU time of a put to {@code store} with that of version 0.4.0, and of etcd. It
 * counts whole processes, with their garbage collection and WAL compaction. The two versions take
 * turns.
 */
class WriteCostBenchmark {
  private static final int ROUNDS = 3;
  private static final Duration TIME = Duration.ofSeconds(8);
  private static final Duration SETTLING = Duration.ofSeconds(2);

  @Test
  void aPutCostsLessThanInTheLastRelease(@TempDir Path directory) throws Exception {
    assertTrue(Etcd.isBuilt(), "build etcd first, with e2e/cluster/cluster build");
    try (LocalStore released =
            new LocalStore(
                CommitBenchmark.checkOut("aa1b089"),
                "store",
                directory.resolve("released"),
                "--base");
        LocalStore own =
            new LocalStore(SideBySide.ROOT, "store", directory.resolve("own"), "--base")) {
      double small = ratio(released, own, 16, Duration.ofSeconds(80));
      double large = ratio(released, own, 1024, Duration.ofSeconds(15));
      Targets.check(small <= 0.65 && large <= 0.8, "the ratios are " + small + " and " + large);
    }
  }

  private static double ratio(LocalStore released, LocalStore own, int valueBytes, Duration warmUp)
      throws Exception {
    StoreLoad.Workload workload = new StoreLoad.Workload(0, 300, valueBytes, false);
    double[] ratios = new double[ROUNDS];
    System.err.print(Figures.head());
    try (StoreLoad ofReleased = new StoreLoad(released, true, workload);
        StoreLoad ofOwn = new StoreLoad(own, true, workload)) {
      var _ = ofReleased.run(warmUp, SETTLING);
      var _ = ofOwn.run(warmUp, SETTLING);
      for (int round = 0; round < ROUNDS; round++) {
        Figures before = ofReleased.run(SETTLING, TIME);
        Figures now = ofOwn.run(SETTLING, TIME);
        System.err.print(before.row("0.4.0") + now.row("this checkout"));
        ratios[round] = now.allMicros() / before.allMicros();
      }
    }
    System.err.print(Etcd.run(true, workload, SETTLING, TIME).row("etcd"));
    Arrays.sort(ratios);
    System.err.printf(
        Locale.ROOT, "%d bytes: %.2f times the CPU time%n", valueBytes, ratios[ROUNDS / 2]);
    return ratios[ROUNDS / 2];
  }
}

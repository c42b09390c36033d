package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares durable {@code kv} with etcd under the same workloads. {@code -Dloads=0:300,90:1} gives
 * the percentage of reads and the number of outstanding requests of each workload.
 */
class EtcdBenchmark {
  private static final Duration TIME = Duration.ofSeconds(10);
  private static final Duration ETCD_WARM_UP = Duration.ofSeconds(5);

  static Stream<String> loads() {
    return Stream.of(System.getProperty("loads", "0:300,90:300,0:1").split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("loads")
  void kvAnswersCorrectlyUnderTheLoadOfEtcd(String load, @TempDir Path folder) throws Exception {
    assertTrue(Etcd.isBuilt(), "build etcd first, with e2e/cluster/cluster build");
    String[] numbers = load.split(":", -1);
    int readPercent = Integer.parseInt(numbers[0]);
    int outstanding = Integer.parseInt(numbers[1]);
    Path manifest = LibraryBench.kvManifest(folder, readPercent);
    Figures kv = LibraryBench.run(manifest, true, outstanding, TIME);
    Figures etcd = Etcd.run(true, readPercent, outstanding, ETCD_WARM_UP, TIME);

    System.err.printf(
        Locale.ROOT,
        "%d %% reads, %d outstanding%n%s%s%skv over etcd: CPU %.2f, p50 %.2f, p99 %.2f%n",
        readPercent,
        outstanding,
        Figures.head(),
        kv.row("kv"),
        etcd.row("etcd"),
        kv.allMicros() / etcd.allMicros(),
        (double) kv.p50Micros() / etcd.p50Micros(),
        (double) kv.p99Micros() / etcd.p99Micros());
  }
}

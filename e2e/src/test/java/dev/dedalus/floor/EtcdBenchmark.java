package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.floor.StoreLoad.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the durable stores of the library with etcd, directly after each other for each
 * workload. {@code -Dsamples=} selects the stores, and {@code -Dloads=} the {@linkplain
 * Workload#parse workloads}. The clients of etcd always use gRPC, and HTTP requests come from wrk.
 */
class EtcdBenchmark {
  private static final String LOADS = "0:300:16,90:300:16,0:1:16,0:300:1024,0:300:16:http";
  private static final Duration TIME = Duration.ofSeconds(10);
  private static final Duration FIRST_WARM_UP = Duration.ofSeconds(60);
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration ETCD_WARM_UP = Duration.ofSeconds(5);

  static Stream<String> samples() {
    return Stream.of(System.getProperty("samples", "raft,store,kv").split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aStoreAnswersTheLoadOfEtcd(String sample, @TempDir Path directory) throws Exception {
    assertTrue(Etcd.isBuilt(), "build etcd first, with e2e/cluster/cluster build");
    try (LocalStore store =
        new LocalStore(ROOT, sample, directory.resolve("versus-etcd"), "--base")) {
      Duration warmUp = FIRST_WARM_UP;
      for (String text : List.of(System.getProperty("loads", LOADS).split(",", -1))) {
        Workload workload = Workload.parse(text);
        Figures own = measure(store, sample, workload, warmUp);
        print(workload, sample, own, Etcd.run(true, workload, ETCD_WARM_UP, TIME));
        warmUp = WARM_UP;
      }
    }
  }

  private static Figures measure(
      LocalStore store, String sample, Workload workload, Duration warmUp) throws Exception {
    RouterConnection.Schema schema =
        sample.equals("store") ? RouterConnection.Schema.BUCKETS : RouterConnection.Schema.KEYS;
    if (workload.overHttp()) {
      return new HttpLoad(store, schema, workload).run(warmUp, TIME);
    }
    try (StoreLoad load = new StoreLoad(store, schema, workload)) {
      return load.run(warmUp, TIME);
    }
  }

  private static void print(Workload workload, String sample, Figures own, Figures etcd) {
    System.err.printf(
        Locale.ROOT,
        "%s%n%s%s%s%s over etcd: CPU %.2f, p50 %.2f, p99 %.2f%n",
        workload,
        Figures.head(),
        own.row(sample),
        etcd.row("etcd"),
        sample,
        own.allMicros() / etcd.allMicros(),
        (double) own.p50Micros() / etcd.p50Micros(),
        (double) own.p99Micros() / etcd.p99Micros());
  }
}

package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;

import dev.dedalus.load.Targets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures HTTP batches with wrk, and the Go client beside etcd's. Ratios are medians of three. */
class BatchBenchmark {
  private static final int ROUNDS = 3;

  /** On two slow cores, the JIT compiler still takes a seventh of a router's time after 30 s. */
  private static final int WARM_UP_SECONDS = 70;

  private static final int SECONDS = 5;
  private static final int BATCH = 64;
  private static final String FIELDS = "{\"payload\":\"MDEyMzQ1Njc4OWFiY2RlZg==\"}";

  @TempDir private Path directory = Path.of("");

  @Test
  void aBatchCostsASixthOfSingleCalls() throws Exception {
    try (LocalStore released =
            new LocalStore(
                CommitBenchmark.checkOut("a7cf218"),
                "voting-small",
                directory.resolve("released"),
                "--base");
        LocalStore current =
            new LocalStore(ROOT, "voting-small", directory.resolve("current"), "--base")) {
      routerMicros(released, 1, WARM_UP_SECONDS);
      routerMicros(current, BATCH, WARM_UP_SECONDS);
      double[] ratios = new double[ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        double single = routerMicros(released, 1, SECONDS);
        double batched = routerMicros(current, BATCH, SECONDS);
        System.err.printf(
            "figure: %.1f us in a single call, %.1f us in a batch%n", single, batched);
        ratios[round] = single / batched;
      }
      requireMedian(6, ratios);
    }
  }

  /** {@code -Dsoak=900} then continues for that many seconds, in which no call may fail. */
  @Test
  void theGoClientOutrunsThatOfEtcd() throws Exception {
    try (LocalStore store = new LocalStore(ROOT, "store", directory.resolve("from-go"), "--base")) {
      putsPerSecond(store, WARM_UP_SECONDS);
      double[] ratios = new double[ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        double own = putsPerSecond(store, SECONDS);
        double etcd =
            Etcd.run(
                    true,
                    StoreLoad.Workload.parse("0:300:16"),
                    Duration.ofSeconds(SECONDS),
                    Duration.ofSeconds(SECONDS))
                .perSecond();
        System.err.printf("figure: %,.0f puts/s, and %,.0f for etcd%n", own, etcd);
        ratios[round] = own / etcd;
      }
      System.err.printf(
          "figure: %,.0f puts/s afterwards%n", putsPerSecond(store, Integer.getInteger("soak", 1)));
      requireMedian(1.8, ratios);
    }
  }

  private static void requireMedian(double least, double[] ratios) throws IOException {
    Arrays.sort(ratios);
    Targets.check(
        ratios[ROUNDS / 2] >= least,
        "the ratio is " + ratios[ROUNDS / 2] + ", and its target " + least);
  }

  private double routerMicros(LocalStore store, int size, int seconds) throws Exception {
    String line = size == 1 ? FIELDS : "{\"request\":\"command\",\"fields\":" + FIELDS + "}";
    Path script = Files.writeString(directory.resolve("load.lua"), wrkScript(line, size));
    String url = store.router() + (size == 1 ? "/v1/requests/command" : "/v1/batch");
    Processes router = store.measure("router-0");
    double calls =
        lastNumber(
            ROOT, "wrk", "-t1", size == 1 ? "-c256" : "-c8", "-d" + seconds, "-s" + script, url);
    return router.figures(Math.round(calls * size), seconds, 0, 0).allMicros();
  }

  private static double putsPerSecond(LocalStore store, int seconds) throws Exception {
    return lastNumber(
        ROOT.resolve("clients/go"),
        "go",
        "run",
        "./internal/load",
        store.router().toString(),
        "300",
        seconds + "s");
  }

  private static double lastNumber(Path in, String... command) throws Exception {
    return Double.parseDouble(
        SideBySide.output(Processes.launch(List.of(command), in)).lines().toList().getLast());
  }

  private static String wrkScript(String line, int count) {
    return """
    wrk.method, wrk.body = "POST", ('%s\\n'):rep(%d)
    wrk.headers["Content-Type"] = "application/json"
    function response(_, _, body) if body:find("problem", 1, true) then os.exit(1) end end
    function done(summary) print(summary.requests) end
    """
        .formatted(line, count);
  }
}

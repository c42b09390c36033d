package dev.dedalus.floor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The load of {@link StoreLoad} over HTTP, from wrk. */
record HttpLoad(LocalStore store, RouterConnection.Schema schema, StoreLoad.Workload workload) {
  private static final Path FILES = SideBySide.ROOT.resolve("e2e/src/test/resources/stores");

  /** Applies the load, and fails if a request does. */
  Figures run(Duration warmUp, Duration measured) throws IOException, InterruptedException {
    var _ = wrk(warmUp);
    Processes processes = store.measure();
    String report = wrk(measured);
    return processes.figures(
        (long) ShopLoad.numberAfter("count", report),
        ShopLoad.numberAfter("seconds", report),
        (long) ShopLoad.numberAfter("p50", report),
        (long) ShopLoad.numberAfter("p99", report));
  }

  private String wrk(Duration time) throws IOException, InterruptedException {
    return ShopLoad.wrk(
        FILES,
        workload.outstanding(),
        time,
        "%s -- %d %d %b"
            .formatted(
                store.router(),
                workload.readPercent(),
                workload.valueBytes(),
                schema == RouterConnection.Schema.BUCKETS));
  }
}

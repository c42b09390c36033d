package dev.dedalus.floor;

import dev.dedalus.floor.StoreLoad.Workload;
import dev.dedalus.load.Targets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares replicated services with version 0.6.0, and with stores that are written by hand on Raft
 * libraries. It counts the CPU time of all processes but the client. All systems run throughout,
 * and take turns under load. {@code -Dloads=} selects the {@linkplain Workload#parse workloads}.
 */
class RaftLibrariesBenchmark {
  private static final String RELEASE = "6277b9f4";
  private static final String OWN = "this checkout";
  private static final String RELEASED = "0.6.0";
  private static final String DRAGONBOAT = "Dragonboat single";
  private static final int WINDOWS = 5;
  private static final Duration WINDOW = Duration.ofSeconds(4);
  private static final Duration SETTLING = Duration.ofMillis(500);

  /** On two busy cores, the JIT compilers of a service need this long for the first workload. */
  private static final Duration FIRST_WARM_UP = Duration.ofSeconds(130);

  private static final Duration WARM_UP = Duration.ofSeconds(8);

  private record Contender(
      Servers servers, Callable<StoreConnection> connector, Duration warmUpMax) {}

  private final Path directory;
  private final SequencedMap<String, Contender> contenders = new LinkedHashMap<>();
  private final List<String> missed = new ArrayList<>();

  RaftLibrariesBenchmark(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void store() throws Exception {
    Path manifest = SideBySide.ROOT.resolve("crds/samples/store.yaml");
    compare(manifest, RouterConnection.Schema.BUCKETS, "0:300:16,0:2000:16,90:300:16,0:1:16");
  }

  @Test
  void orders() throws Exception {
    Path manifest = SideBySide.ROOT.resolve("e2e/src/test/resources/stores/orders.yaml");
    compare(manifest, RouterConnection.Schema.ORDERS, "0:300:64,0:2000:64,90:300:64,0:1:64");
  }

  private void compare(Path manifest, RouterConnection.Schema schema, String loads)
      throws Exception {
    addService(OWN, SideBySide.ROOT, manifest, schema);
    addService(RELEASED, CommitBenchmark.checkOut(RELEASE), manifest, schema);
    addPeer("Dragonboat", PeerStore.dragonboat(directory.resolve("dragonboat")), SETTLING);
    addPeer("SOFAJRaft", PeerStore.sofaJRaft(directory.resolve("jraft")), Duration.ofSeconds(40));
    Duration warmUp = FIRST_WARM_UP;
    for (String text : List.of(System.getProperty("loads", loads).split(",", -1))) {
      Workload workload = Workload.parse(text);
      report(workload, measure(workload, warmUp));
      warmUp = WARM_UP;
    }
    Targets.check(missed.isEmpty(), "the missed targets are " + missed);
  }

  private void addService(String name, Path checkout, Path manifest, RouterConnection.Schema schema)
      throws IOException {
    Path data = directory.resolve("service-" + contenders.size());
    LocalStore store = new LocalStore(checkout, LocalStore.renamed(manifest, data), data, "--base");
    contenders.put(
        name,
        new Contender(store, () -> new RouterConnection(store.router(), schema), FIRST_WARM_UP));
  }

  private void addPeer(String name, PeerStore store, Duration warmUp) {
    contenders.put(name + " single", new Contender(store, () -> store.connect(false), warmUp));
    contenders.put(name + " batched", new Contender(store, () -> store.connect(true), SETTLING));
  }

  @AfterEach
  void stop() {
    contenders.values().forEach(contender -> contender.servers().close());
  }

  private Map<String, List<Figures>> measure(Workload workload, Duration warmUp) throws Exception {
    Map<String, StoreLoad> loads = new LinkedHashMap<>();
    Map<String, List<Figures>> windows = new LinkedHashMap<>();
    try {
      for (Map.Entry<String, Contender> entry : contenders.entrySet()) {
        Contender contender = entry.getValue();
        StoreLoad load = new StoreLoad(contender.servers(), contender.connector(), workload);
        loads.put(entry.getKey(), load);
        var _ = load.run(Collections.min(List.of(warmUp, contender.warmUpMax())), SETTLING);
      }
      for (int window = 0; window < WINDOWS; window++) {
        for (Map.Entry<String, StoreLoad> load : loads.entrySet()) {
          Figures figures = load.getValue().run(SETTLING, WINDOW);
          windows.computeIfAbsent(load.getKey(), _ -> new ArrayList<>()).add(figures);
        }
      }
      return windows;
    } finally {
      loads.values().forEach(StoreLoad::close);
    }
  }

  private void report(Workload workload, Map<String, List<Figures>> windows) {
    System.err.print(workload + "\n" + Figures.head());
    windows.forEach((name, figures) -> {
      List<Figures> sorted = new ArrayList<>(figures);
      sorted.sort(Comparator.comparingDouble(Figures::allMicros));
      System.err.print(sorted.get(WINDOWS / 2).row(name));
    });
    List<Figures> own = Objects.requireNonNull(windows.remove(OWN));
    windows.forEach((name, other) -> {
      double cpu = medianRatio(own, other, Figures::allMicros);
      double p50 = medianRatio(own, other, Figures::p50Micros);
      double p99 = medianRatio(own, other, Figures::p99Micros);
      String line =
          String.format(Locale.ROOT, "over %s: CPU %.2f, p50 %.2f, p99 %.2f", name, cpu, p50, p99);
      System.err.println(line);
      boolean isSlower = name.equals(RELEASED) && Math.max(p50, p99) > 1;
      if (isSlower || cpu > cpuRatioMax(workload, name)) {
        missed.add(workload + " " + line);
      }
    });
  }

  private static double medianRatio(
      List<Figures> own, List<Figures> other, ToDoubleFunction<Figures> figure) {
    return IntStream.range(0, WINDOWS)
        .mapToDouble(i -> figure.applyAsDouble(own.get(i)) / figure.applyAsDouble(other.get(i)))
        .sorted()
        .toArray()[WINDOWS / 2];
  }

  private static double cpuRatioMax(Workload workload, String other) {
    return switch (workload.readPercent() + ":" + workload.outstanding() + " " + other) {
      case "0:300 " + RELEASED -> 0.5;
      case "0:300 " + DRAGONBOAT -> 1;
      case "0:2000 " + RELEASED -> 0.45;
      case "90:300 " + DRAGONBOAT -> 0.8;
      default -> Double.POSITIVE_INFINITY;
    };
  }
}

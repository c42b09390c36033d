package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures protocols of the library beside hand-written leaders and other systems, in turn and
 * under the same load. {@code ./build benchmark} runs it and prints one table. It fails if a
 * request is lost or answered incorrectly; {@link CommitBenchmark} finds regressions.
 */
class FloorBenchmark {
  private static final int ROUNDS = Integer.getInteger("rounds", 3);
  private static final int OUTSTANDING = Integer.getInteger("outstanding", 300);

  private static final Duration TIME = Duration.ofSeconds(5);

  private static final String BY_HAND = " by hand";

  /** What a node keeps is on disk before anything that follows from it leaves. */
  private static final String FORCED = "-forced";

  /** Samples of the library, and the hand-written leader that each is measured by. */
  private final Map<String, String> samples = samples();

  /** What runs once, and what it costs. */
  private interface Run {
    Figures once() throws IOException, InterruptedException;
  }

  private final Map<String, List<Figures>> found = new LinkedHashMap<>();
  private final Map<String, List<Double>> ratios = new LinkedHashMap<>();

  private final Path folder;

  FloorBenchmark(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void everySampleAnswersCorrectlyUnderLoad() throws Exception {
    Map<String, Run> runs = new LinkedHashMap<>();
    for (String protocol : List.of("voting", "twopc", "paxos", "twopc" + FORCED)) {
      List<String> leader = Processes.java(LeaderMain.class, protocol);
      runs.put(protocol + BY_HAND, () -> byHand(leader));
    }
    if (Dataflow.canBeBuilt()) {
      List<String> leader = Dataflow.build();
      runs.put("voting, dfir in Rust", () -> byHand(leader));
    }
    if (Etcd.isBuilt()) {
      StoreLoad.Workload writes = new StoreLoad.Workload(0, OUTSTANDING, 16, false);
      runs.put("etcd", () -> Etcd.run(false, writes, TIME, TIME));
      runs.put("etcd" + FORCED, () -> Etcd.run(true, writes, TIME, TIME));
    }
    samples.forEach((sample, floor) -> runs.put(sample, () -> beside(sample, floor)));
    for (int round = 0; round < ROUNDS; round++) {
      for (Map.Entry<String, Run> run : runs.entrySet()) {
        found.computeIfAbsent(run.getKey(), none -> new ArrayList<>()).add(run.getValue().once());
      }
    }
    StringBuilder table = new StringBuilder(Figures.head());
    found.forEach((who, figures) -> table.append(median(figures, Figures::busiestMicros).row(who)));
    for (Map.Entry<String, String> sample : samples.entrySet()) {
      double ratio = median(ratios.getOrDefault(sample.getKey(), List.of()), Double::doubleValue);
      table.append(
          String.format(
              Locale.ROOT,
              "%s: %.1f times %s%n",
              sample.getKey(),
              ratio,
              sample.getValue() + BY_HAND));
    }
    System.err.println(table);
  }

  private static Map<String, String> samples() {
    Map<String, String> samples = new LinkedHashMap<>();
    samples.put("voting-small", "voting");
    samples.put("benchmark-twopc", "twopc");
    samples.put("benchmark-paxos", "paxos");
    samples.put("benchmark-pbft", "twopc");
    samples.put("benchmark-hash-set", "voting");
    samples.put("kv", "paxos");
    samples.put("log", "paxos");
    samples.put("lock", "paxos");
    samples.put("twopc", "twopc");
    samples.put("chain", "voting");
    samples.put("quorum-write", "voting");
    samples.put("benchmark-twopc" + FORCED, "twopc" + FORCED);
    samples.put("twopc" + FORCED, "twopc" + FORCED);
    samples.put("kv" + FORCED, "twopc" + FORCED);
    String some = System.getProperty("samples", "");
    if (!some.isEmpty()) {
      List<String> chosen = List.of(some.split(",", -1));
      assertTrue(samples.keySet().containsAll(chosen), () -> "there are " + samples.keySet());
      samples.keySet().retainAll(chosen);
    }
    return samples;
  }

  private static <T> T median(List<T> of, ToDoubleFunction<T> by) {
    return of.stream().sorted(Comparator.comparingDouble(by)).toList().get(of.size() / 2);
  }

  /**
   * Runs a sample, and its hand-written leader right after it: a machine's speed changes by the
   * minute.
   */
  private Figures beside(String sample, String floor) throws IOException, InterruptedException {
    Figures own = library(sample);
    Figures unit = byHand(Processes.java(LeaderMain.class, floor));
    ratios
        .computeIfAbsent(sample, none -> new ArrayList<>())
        .add(own.busiestMicros() / unit.busiestMicros());
    return own;
  }

  private static Figures byHand(List<String> leader) throws IOException {
    return HandWritten.run(leader, OUTSTANDING, LibraryBench.CONNECTIONS, TIME, TIME);
  }

  private Figures library(String sample) throws IOException, InterruptedException {
    Path given = Path.of("../crds/samples", sample.replace(FORCED, "") + ".yaml");
    String durable = Files.readString(given).replace("durability: {mode: Ephemeral}", "");
    Path manifest = Files.writeString(folder.resolve(given.getFileName()), durable);
    return LibraryBench.run(manifest, sample.endsWith(FORCED), OUTSTANDING, TIME);
  }
}

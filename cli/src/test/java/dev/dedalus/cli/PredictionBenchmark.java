package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.load.Targets;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.planner.search.Planner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What plans bring on small machines, beside what was predicted: a row of
 * docs/reference/performance.md for each, in two minutes. Needs root on Linux; {@code
 * -Dplans=voting:8,kv:20} chooses samples and pods.
 */
class PredictionBenchmark {
  private static final String PLANS =
      """
      voting:8,voting:14,voting:26,benchmark-twopc:14,benchmark-twopc:24,benchmark-twopc:46,\
      benchmark-paxos:8,benchmark-paxos:10,benchmark-paxos:20,\
      benchmark-pbft:10,benchmark-pbft:16,benchmark-pbft:24,\
      benchmark-hash-set:9,benchmark-hash-set:14,benchmark-hash-set:20,\
      quorum-write:8,quorum-write:14,quorum-write:24,twopc:8,twopc:10,twopc:20,\
      kv:20,lock:20,log:20,raft:16,store:16\
      """;
  private static final double OFF_MAX = 0.25;
  private static final double CORES_MAX = 0.1;

  /** Two short rounds vary by up to 28 %. */
  private static final int ROUNDS = 5;

  /** These samples divide their load by client, so a few clients would leave some nodes idle. */
  private static final Map<String, Integer> CONNECTIONS = Map.of("twopc", 48, "quorum-write", 24);

  /**
   * With the usual load, a large plan of {@code twopc} would lock most of its 10,000 accounts, and
   * refuse most transfers cheaply. It would then do other work than the program as written.
   */
  private static final Map<String, String> LOADS = Map.of("twopc", " --outstanding 300");

  /** These samples keep their WALs, as in the README. A CPU quota does not limit the disk. */
  private static final Set<String> DURABLE = Set.of("raft", "store");

  @TempDir private Path temporary = Path.of("");

  static Stream<String> plans() {
    return Stream.of(System.getProperty("plans", PLANS).split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("plans")
  void bringsWhatIsPredicted(String sampleAndPods) throws Exception {
    String[] words = sampleAndPods.split(":", -1);
    Plan plan = plan(words[0], words[1]);
    Path file = Files.writeString(temporary.resolve("plan.json"), PlanJson.write(plan));
    int nodes = plan.predicted().pods() + Planner.base(plan).predicted().pods();
    // A little less than may be: who drives them has much to do for the fastest plans.
    int available = Runtime.getRuntime().availableProcessors();
    double cores = Math.min(CORES_MAX, CpuQuotas.coresMax(nodes + nodes / 7, available));

    String options =
        "bench --compare --threads --warmup 1 --seconds 5 --output json --machine "
            + cores
            + " --connections "
            + CONNECTIONS.getOrDefault(words[0], BenchOptions.CONNECTIONS)
            + LOADS.getOrDefault(words[0], "");
    JsonNode report = bench(options + " --rounds " + ROUNDS, file);
    System.err.printf(
        Locale.ROOT,
        "| `%s` | %s | %d | %.3f | %.2f | %.2f | %+.0f %% | %.2f |%n",
        words[0],
        words[1],
        plan.predicted().pods(),
        cores,
        report.path("throughputRatio").asDouble(),
        report.path("predictedRatio").asDouble(),
        100 * error(report),
        1 / report.path("ratio").asDouble());
    Targets.check(
        Math.abs(error(report)) <= OFF_MAX,
        "the prediction for " + words[0] + " is off by " + error(report));
  }

  private static JsonNode bench(String options, Path plan) throws Exception {
    Outcome bench =
        Outcome.of(
            Stream.concat(Stream.of(options.split(" ", -1)), Stream.of(plan.toString()))
                .toArray(String[]::new));
    assertEquals(0, bench.status(), bench.errors());
    JsonNode report = new ObjectMapper().readTree(bench.out());
    System.err.printf(Locale.ROOT, "%+.1f %% with %s%n", 100 * error(report), options);
    return report;
  }

  private static double error(JsonNode report) {
    return report.path("predictedRatio").asDouble() / report.path("throughputRatio").asDouble() - 1;
  }

  private Plan plan(String sample, String pods) throws Exception {
    String text = Files.readString(Path.of("../crds/samples", sample + ".yaml"));
    Path manifest = temporary.resolve(sample + ".yaml");
    Files.writeString(manifest, text.replaceAll("maxPods: [0-9]+", "maxPods: " + pods));
    ReadResult reading = InputReader.read(manifest, Map.of());
    Inputs inputs = reading.inputs().orElseThrow();
    return PlanningOutcome.search(reading, DURABLE.contains(sample) ? inputs : inputs.ephemeral())
        .plan()
        .orElseThrow();
  }
}

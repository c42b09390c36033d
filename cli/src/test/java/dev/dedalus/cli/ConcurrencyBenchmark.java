package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.ReplyCheck;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.cli.running.LoadRun;
import dev.dedalus.cli.running.ThreadedProtocol;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.Meter;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.cost.Traffic;
import dev.dedalus.evaluate.Message;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.load.Targets;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanCosts;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.planner.search.PlanningProblem;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.value.Fact;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares predictions with measurements at several numbers of requests in flight, with WALs.
 * {@code -Dmanifests=FILE,FILE} chooses the programs. The comparison of plans needs root on Linux.
 */
class ConcurrencyBenchmark {
  private static final String MANIFESTS =
      "../crds/samples/tickets.yaml,../optimizer/corpus/hermes.yaml,../optimizer/corpus/ramp.yaml";
  private static final int ROUNDS = 3;
  private static final double CORES_MAX = 0.1;

  @TempDir private Path temporary = Path.of("");

  static Stream<String> manifests() {
    return Stream.of(System.getProperty("manifests", MANIFESTS).split(",", -1));
  }

  /** The measured cluster is another one than that of the calibration. */
  @ParameterizedTest
  @MethodSource("manifests")
  void aCalibrationPredictsTheBusiestNode(String manifest) throws Exception {
    Inputs inputs = read(manifest);
    MachineProfile profile = ProfileJson.read(run("calibrate --output json", manifest));
    Plan plan = Plan.unestimated(inputs.program(), inputs.workload(), Goals.NONE);
    var task =
        new PlanningProblem(
            plan.program(), plan.workload(), Goals.NONE, profile, CancellationToken.NONE);
    Loads loads = task.loads(plan.placement());
    StringBuilder row = new StringBuilder("| " + inputs.name());
    List<Double> ratios = new ArrayList<>();
    try (ThreadedProtocol protocol = ThreadedProtocol.start(plan)) {
      RequestMix mix = LoadRun.mix(inputs);
      LoadRun.prepare(
          protocol.target(), mix, new Terminal(System.out, System.err, false, "dedalus"));
      BenchReport warm =
          Bench.run(
              protocol.target(),
              options(inputs, 300).settling(Duration.ofSeconds(30)),
              mix,
              (_, _) -> {});
      for (int concurrency : List.of(2_000, 300, 64, 16)) {
        Prediction predicted =
            PlanCosts.of(plan.placement(), 1, loads, task.withConcurrency(concurrency))
                .prediction();
        double[] rounds = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
          BenchOptions options = options(inputs, concurrency).withSeed(concurrency + round);
          BenchReport report = Bench.run(protocol.target(), options, mix, (_, _) -> {});
          rounds[round] = report.busiest().orElseThrow().cpuMicrosPerRequest();
        }
        Arrays.sort(rounds);
        ratios.add(predicted.busiestMicros() / rounds[ROUNDS / 2]);
        row.append(String.format(Locale.ROOT, " | %.2f", ratios.getLast()));
      }
      double messages = sent(loads) * remoteShare(plan) / sent(warm);
      System.err.printf(Locale.ROOT, "%s | %.2f |%n", row, messages);
      Targets.check(
          ratios.stream().allMatch(ratio -> Math.abs(ratio - 1) <= 0.3)
              && Math.abs(messages - 1) <= 0.1,
          row + " | " + messages);
    }
  }

  private static double sent(Loads loads) {
    return loads.measured().instances().values().stream()
        .flatMap(List::stream)
        .mapToDouble(NodeWork::sent)
        .sum();
  }

  /** The metrics of a node leave out its messages to itself. */
  private static double remoteShare(Plan plan) {
    List<Boolean> areRemote = new ArrayList<>();
    NetworkListener listener =
        new NetworkListener() {
          @Override
          public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
            sends.forEach(sent -> areRemote.add(!sent.location().equals(node.logical())));
          }

          @Override
          public void lost(Message message) {
            throw new AssertionError("a healthy cluster has lost " + message);
          }
        };
    var _ = Meter.measure(plan.placement(), Traffic.of(plan.workload()), () -> {}, listener);
    return (double) Collections.frequency(areRemote, true) / areRemote.size();
  }

  private static double sent(BenchReport report) {
    return report.nodes().stream()
        .filter(node -> !node.component().equals(Prediction.ROUTER))
        .mapToDouble(node -> node.work().sent())
        .sum();
  }

  private static BenchOptions options(Inputs inputs, int concurrency) {
    return BenchOptions.of(
            inputs.name(),
            "base",
            concurrency,
            BenchOptions.connectionsFor(inputs.workload(), concurrency))
        .lasting(Duration.ofMillis(500), Duration.ofMillis(1_500))
        .checking(ReplyCheck.DECLARED);
  }

  static Stream<Arguments> loads() {
    return manifests().flatMap(file -> Stream.of(arguments(file, 16), arguments(file, 300)));
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aPlanIsNoSlowerAtItsConcurrency(String manifest, int concurrency) throws Exception {
    Inputs read = read(manifest);
    Plan plan = plan(read, read.workload().withConcurrency(concurrency));
    if (plan.steps().isEmpty()) {
      System.err.printf(Locale.ROOT, "| %s | %d | unoptimized |%n", read.name(), concurrency);
    } else {
      double measured = compare(plan).path("throughputRatio").asDouble();
      Targets.check(measured >= 0.9, "the plan gains " + measured);
    }
  }

  /** The plan is that for saturating clients, because few programs get another at this load. */
  @ParameterizedTest
  @MethodSource("manifests")
  void theSpeedUpIsPredictedAtAConcurrency(String manifest) throws Exception {
    Inputs read = read(manifest);
    Plan plan = plan(read, read.workload());
    assumeFalse(plan.steps().isEmpty(), "no rewrite applies");
    Workload stated = read.workload().withConcurrency(Integer.getInteger("concurrency", 300));
    JsonNode report = compare(Planner.reestimate(plan, stated, read.goals(), read.profile()));
    double ratio =
        report.path("predictedRatio").asDouble() / report.path("throughputRatio").asDouble();
    Targets.check(Math.abs(ratio - 1) <= 0.35, "predicted over measured is " + ratio);
  }

  private static Plan plan(Inputs inputs, Workload workload) {
    PlanResult result = Planner.plan(inputs.program(), workload, inputs.goals());
    return assertInstanceOf(PlanResult.Planned.class, result).plan();
  }

  private JsonNode compare(Plan plan) throws Exception {
    Path file = Files.writeString(temporary.resolve("plan.json"), PlanJson.write(plan));
    int pods = plan.predicted().pods() + Planner.base(plan).predicted().pods();
    double cores =
        Math.min(
            CORES_MAX,
            CpuQuotas.coresMax(pods + pods / 7, Runtime.getRuntime().availableProcessors()));
    String command =
        "bench --compare --threads --warmup 1 --warmup-max 15 --seconds 3 --output json --rounds "
            + ROUNDS
            + " --machine "
            + cores;
    JsonNode report = new ObjectMapper().readTree(run(command, file.toString()));
    System.err.printf(
        Locale.ROOT,
        "| %s | %d | %d | %.2f | %.2f |%n",
        plan.program().source().name(),
        plan.workload().concurrency().orElseThrow(),
        plan.predicted().pods(),
        report.path("throughputRatio").asDouble(),
        report.path("predictedRatio").asDouble());
    return report;
  }

  private static Inputs read(String manifest) throws Exception {
    return InputReader.read(Path.of(manifest), Map.of()).inputs().orElseThrow();
  }

  private static String run(String command, String file) {
    Outcome outcome =
        Outcome.of(
            Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(file))
                .toArray(String[]::new));
    assertEquals(0, outcome.status(), outcome.errors());
    return outcome.out();
  }
}

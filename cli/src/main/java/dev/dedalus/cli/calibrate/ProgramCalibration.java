package dev.dedalus.cli.calibrate;

import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.BenchTarget;
import dev.dedalus.cli.bench.ReplyCheck;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cost.Batching;
import dev.dedalus.cost.ComponentCosts;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileFit;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.NodeLoad;
import dev.dedalus.planner.search.PlanCosts;
import dev.dedalus.planner.search.PlanningProblem;
import dev.dedalus.semantics.CheckedProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Runs a program under its own workload, and fits a fixed and a marginal cost for each component.
 * The size of batches separates the two, so it measures several numbers of requests in flight.
 */
public final class ProgramCalibration {

  /** The numbers of requests in flight. */
  private static final List<Integer> CONCURRENCIES = List.of(300, 64, 16);

  /** So many requests in flight overload some programs, whose fit then does without them. */
  private static final int SATURATING = 2_000;

  private static final int WARMUP_CONCURRENCY = 100;

  /** A cost that the measurements cannot separate from the other one still counts a little. */
  private static final double FACTOR_MIN = 0.1;

  /** Requests that fail, as at a full quota, cost other work than the planned. */
  private static final double FAILED_SHARE_MAX = 0.05;

  private final PlanningProblem task;
  private final Plan plan;
  private final Loads loads;
  private final Map<String, List<Sample>> samples = new TreeMap<>();

  /** The measured CPU time per request of a component's busiest node, and its prediction. */
  record Sample(int concurrency, NodeLoad predicted, double micros) {}

  /**
   * The costs of a component's busiest node, or of the router.
   *
   * @param fixedMicros for a batch that needs all its steps, socket operations and fsyncs
   * @param marginalMicros for a request
   * @param error the largest relative difference between the fit and a measurement
   */
  public record Fit(
      String name,
      double fixedMicros,
      double marginalMicros,
      double fixedFactor,
      double marginalFactor,
      double error) {}

  /** The durations of the load. */
  public record Times(Duration warmup, Duration warmupMax, Duration change, Duration measured) {}

  /**
   * Simulates the unoptimized program.
   *
   * @param prices the coefficients to which the costs are relative
   * @throws dev.dedalus.evaluate.StepException if a node fails in the simulation
   */
  public ProgramCalibration(CheckedProgram program, Workload workload, MachineProfile prices) {
    MachineProfile plain = prices.withFactors(CostFactors.NONE).withComponents(ComponentCosts.NONE);
    this.task = new PlanningProblem(program, workload, Goals.NONE, plain, CancellationToken.NONE);
    this.plan = Plan.unestimated(program, workload, Goals.NONE);
    this.loads = task.loads(plan.placement());
  }

  /** Returns the plan to run. */
  public Plan plan() {
    return plan;
  }

  /**
   * Loads the running plan, whose setup is complete.
   *
   * @return the first report of a run with too many unanswered requests or a broken connection
   */
  public Optional<BenchReport> measure(
      BenchTarget target, RequestMix mix, Times times, Consumer<String> progress) {
    BenchOptions warmup =
        options(WARMUP_CONCURRENCY)
            .lasting(times.warmup(), Duration.ZERO)
            .settling(times.warmupMax());
    progress.accept("warming up");
    BenchReport report = Bench.run(target, warmup, mix, (_, _) -> {});
    for (int concurrency : CONCURRENCIES) {
      if (isFaulty(report)) {
        break;
      }
      report = measure(concurrency, target, mix, times, progress);
    }
    if (isFaulty(report)) {
      return Optional.of(report);
    }
    if (isFaulty(measure(SATURATING, target, mix, times, progress))) {
      progress.accept(
          "fitting without " + SATURATING + " requests in flight, at which too many failed");
    }
    return Optional.empty();
  }

  private BenchReport measure(
      int concurrency, BenchTarget target, RequestMix mix, Times times, Consumer<String> progress) {
    progress.accept("measuring " + concurrency + " requests in flight");
    BenchOptions options = options(concurrency).lasting(times.change(), times.measured());
    BenchReport report = Bench.run(target, options, mix, (_, _) -> {});
    if (!isFaulty(report)) {
      add(concurrency, report);
    }
    return report;
  }

  private static boolean isFaulty(BenchReport report) {
    BenchReport.Requests requests = report.requests();
    return !report.broken().isEmpty()
        || !report.isSound()
        || requests.failed() >= FAILED_SHARE_MAX * requests.replied();
  }

  private BenchOptions options(int concurrency) {
    int connections = BenchOptions.connectionsFor(task.workload(), concurrency);
    return BenchOptions.of(task.program().source().name(), "base", concurrency, connections)
        .checking(ReplyCheck.DECLARED)
        .withSeed(concurrency);
  }

  private void add(int concurrency, BenchReport report) {
    PlanCosts.of(plan.placement(), 1, loads, task.withConcurrency(concurrency))
        .nodes()
        .forEach((name, predicted) ->
            report.busiestMicros(name).stream()
                .filter(micros -> micros > 0 && predicted.micros() > 0)
                .forEach(micros ->
                    samples
                        .computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(new Sample(concurrency, predicted, micros))));
  }

  /** Returns the costs of each component that the workload uses, and those of the router. */
  public List<Fit> fits() {
    return samples.entrySet().stream().map(one -> fit(one.getKey(), one.getValue())).toList();
  }

  /** Fits the costs to measurements. */
  Fit fit(String name, List<Sample> measured) {
    double[][] amounts =
        measured.stream()
            .map(one ->
                new double[] {
                  one.predicted().batchMicros() / one.micros(),
                  one.predicted().workMicros() / one.micros()
                })
            .toArray(double[][]::new);
    double[] factors = ProfileFit.solve(amounts, 2);
    double fixed = Math.clamp(factors[0], FACTOR_MIN, CostFactors.MAX);
    double marginal = Math.clamp(factors[1], FACTOR_MIN, CostFactors.MAX);
    Sample largest = Collections.max(measured, Comparator.comparingInt(Sample::concurrency));
    double batch =
        Batching.of(task.workload().withConcurrency(largest.concurrency()), task.profile(), 1, 1)
            .requests();
    return new Fit(
        name,
        fixed * largest.predicted().batchMicros() * batch,
        marginal * largest.predicted().workMicros(),
        fixed,
        marginal,
        Arrays.stream(amounts)
            .mapToDouble(row -> Math.abs(fixed * row[0] + marginal * row[1] - 1))
            .max()
            .orElse(0));
  }

  /** Returns the profile with the fitted costs. */
  public MachineProfile profile() {
    return task.profile()
        .withComponents(
            new ComponentCosts(
                task.program().source().name(),
                factors(Fit::fixedFactor),
                factors(Fit::marginalFactor)));
  }

  private CostFactors factors(ToDoubleFunction<Fit> kind) {
    return CostFactors.from(
        fits().stream().collect(Collectors.toMap(Fit::name, kind::applyAsDouble)));
  }
}

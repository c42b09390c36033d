package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.cli.running.BenchedProtocol;
import dev.dedalus.cli.running.CpuQuotaSetup;
import dev.dedalus.cli.running.LoadRun;
import dev.dedalus.cli.running.ThreadedProtocol;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.plan.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures plans of one program in turns, as threads under CPU quotas and with the same load. */
final class PlanRounds {
  private static final int ROUNDS = 3;
  private static final double CORES_MAX = 0.1;
  private static final Duration MEASURED = Duration.ofSeconds(3);
  private static final Duration WARM_UP = Duration.ofSeconds(6);
  private static final Duration SETTLING_MAX = Duration.ofSeconds(30);

  /** As in {@code bench --compare}. The load of a large plan would slow a single node down. */
  private static final int UNOPTIMIZED_OUTSTANDING = 1_200;

  private PlanRounds() {}

  /** Returns each plan's round with the median throughput. */
  static List<BenchReport> medians(List<Plan> plans, int outstanding) throws CommandException {
    Plan largest = Collections.max(plans, Comparator.comparingInt(plan -> plan.predicted().pods()));
    // The load generator has much to do for the fastest plans.
    double cores =
        Math.min(
            CORES_MAX,
            CpuQuotas.coresMax(
                largest.predicted().pods() * 4 / 3, Runtime.getRuntime().availableProcessors()));
    Map<BenchedProtocol, List<BenchReport>> rounds = new LinkedHashMap<>();
    try (CpuQuotas quotas = CpuQuotaSetup.prepare(cores, largest)) {
      for (Plan plan : plans) {
        BenchOptions options = options(plan, outstanding);
        BenchedProtocol protocol = ThreadedProtocol.start(plan);
        rounds.put(protocol, new ArrayList<>());
        var _ =
            run(
                protocol,
                quotas,
                options
                    .lasting(WARM_UP, Duration.ofSeconds(1))
                    .settling(rounds.size() == 1 ? SETTLING_MAX : Duration.ZERO));
      }
      for (int round = 0; round < ROUNDS; round++) {
        for (var entry : rounds.entrySet()) {
          BenchOptions options = options(entry.getKey().plan(), outstanding);
          entry
              .getValue()
              .add(run(entry.getKey(), quotas, options.lasting(Duration.ZERO, MEASURED)));
        }
      }
    } finally {
      rounds.keySet().forEach(BenchedProtocol::close);
    }
    return rounds.values().stream()
        .map(reports ->
            reports.stream()
                .sorted(Comparator.comparingDouble(PlanRounds::perSecond))
                .toList()
                .get(ROUNDS / 2))
        .toList();
  }

  private static BenchOptions options(Plan plan, int ofPlans) {
    int outstanding = plan.steps().isEmpty() ? UNOPTIMIZED_OUTSTANDING : ofPlans;
    return BenchOptions.of(
        "", "plan", outstanding, BenchOptions.connectionsFor(plan.workload(), outstanding));
  }

  static double perSecond(BenchReport report) {
    return report.throughput().mean();
  }

  private static BenchReport run(BenchedProtocol protocol, CpuQuotas quotas, BenchOptions options)
      throws CommandException {
    BenchReport report =
        Bench.run(
            protocol.target().on(quotas, protocol.tenants()),
            options,
            LoadRun.mix(StoredPlan.inputs(protocol.plan())),
            (_, _) -> {});
    assertEquals("", report.broken());
    return report;
  }
}

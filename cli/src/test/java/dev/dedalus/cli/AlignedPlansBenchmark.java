package dev.dedalus.cli;

import static dev.dedalus.cli.PlanRounds.perSecond;

import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.load.Targets;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Step;
import dev.dedalus.syntax.SourceText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the planner's plans with plans by hand, which only partition, and use one key in all
 * parts. It needs root on Linux. {@code -Dcases=} takes a regular expression for {@code
 * PROGRAM:PODS:CLIENTS}, in which 0 clients stands for a workload that does not state them.
 */
class AlignedPlansBenchmark {
  private static final int PARTICIPANTS = 3;
  private static final int OUTSTANDING_PER_LEADER = 1_200;
  private static final int OUTSTANDING_PER_ROUTER_MAX = 4_000;

  /** A budget, as the numbers of routers and partitions of the plans by hand. */
  record Case(String program, int routers, int leaders, int participants, int clients) {
    int pods() {
      return routers + leaders + PARTICIPANTS * participants;
    }

    @Override
    public String toString() {
      return program + ":" + pods() + ":" + clients;
    }
  }

  static Stream<Case> cases() {
    return Stream.of(
            new Case("voting", 5, 12, 3, 0),
            new Case("voting", 5, 12, 3, 120),
            new Case("voting", 3, 6, 2, 120),
            new Case("twopc", 4, 24, 6, 0),
            new Case("twopc", 4, 24, 6, 240),
            new Case("twopc", 2, 8, 2, 0))
        .filter(each -> each.toString().matches(System.getProperty("cases", ".*")));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void thePlannerKeepsUpWithAHand(Case given) throws Exception {
    ReadResult reading = ManifestInputs.read(new SourceText("case.yaml", manifest(given)));
    Inputs inputs = reading.inputs().orElseThrow();
    Plan planned = PlanningOutcome.search(reading, inputs).plan().orElseThrow();
    Map<String, Plan> byHash = new LinkedHashMap<>(Map.of(planned.hash(), planned));
    for (List<String> key : keys(given)) {
      Plan plan = byHand(given, inputs, key);
      byHash.putIfAbsent(plan.hash(), plan);
    }
    List<Plan> plans = new ArrayList<>(byHash.values());
    plans.add(Planner.base(planned));

    List<BenchReport> reports =
        PlanRounds.medians(
            plans,
            Math.min(
                OUTSTANDING_PER_LEADER * given.leaders(),
                OUTSTANDING_PER_ROUTER_MAX * given.routers()));

    double errorMax = 1;
    for (int i = 0; i < plans.size() - 1; i++) {
      double measured = perSecond(reports.get(i)) / perSecond(reports.getLast());
      double predicted =
          plans.get(i).predicted().throughputPerSecond()
              / plans.getLast().predicted().throughputPerSecond();
      errorMax = Math.max(errorMax, Math.max(measured / predicted, predicted / measured));
      System.err.printf(
          Locale.ROOT,
          "%s %s, %d pods, key %s: %.1f times, predicted %.1f, %s%n",
          given,
          i == 0 ? "planned" : "by hand",
          plans.get(i).predicted().pods(),
          plans.get(i).steps().getLast().step().keys().firstEntry().getValue(),
          measured,
          predicted,
          reports.get(i).latency());
    }
    BenchReport best = Collections.max(reports, Comparator.comparingDouble(PlanRounds::perSecond));
    Targets.check(
        perSecond(reports.getFirst()) >= 0.9 * perSecond(best), "the throughput of " + given);
    Targets.check(
        reports.getFirst().latency().p99() <= 2 * best.latency().p99(), "the latency of " + given);
    Targets.check(errorMax <= 1.5, "a prediction is off by a factor of " + errorMax);
  }

  private static List<List<String>> keys(Case given) {
    return given.clients() == 0
        ? List.of(List.of("client", "id"), List.of("client", "id / 64"))
        : List.of(List.of("client"));
  }

  private static String manifest(Case given) {
    return
"""
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: aligned}
spec:
  program: {library: benchmark/%s}
  workload: {transport: Binary, %s}
  goals: {maxPods: %d}
  durability: {mode: Ephemeral}
  access: {routers: {min: %d, max: %<d}}
"""
        .formatted(
            given.program(),
            given.clients() == 0 ? "" : "clients: " + given.clients(),
            given.pods(),
            given.routers());
  }

  private static Plan byHand(Case given, Inputs inputs, List<String> key) {
    List<Step> steps =
        given.program().equals("voting")
            ? List.of(
                step("leader", given.leaders(), key, "command", "vote"),
                step("participant", given.participants(), key, "ask"))
            : List.of(
                step("coordinator", given.leaders(), key, "begin", "vote", "ack"),
                step("participant", given.participants(), key, "prepare", "commit"));
    return ((PlanResult.Planned)
            Planner.follow(inputs.program(), inputs.workload(), inputs.goals(), steps))
        .plan();
  }

  private static Step step(String part, int partitions, List<String> key, String... arrivals) {
    SortedMap<String, List<String>> keys = new TreeMap<>();
    Stream.of(arrivals).forEach(arrival -> keys.put(arrival, key));
    return Step.partitioning("co-hash-partitioning", part, keys, partitions);
  }
}

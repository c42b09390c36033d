package dev.dedalus.planner.search;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanReader;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.rewrite.Refusal;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/** Explains why the goals cannot be met and what to change. */
final class UnmetGoalDiagnosis {
  private final PlanningProblem task;
  private final SearchSpace space;
  private final GreedySearch search;
  private final GoalBounds bounds;

  UnmetGoalDiagnosis(PlanningProblem task, SearchSpace space) {
    this.task = task;
    this.space = space;
    this.search = withoutBudget(task.goals().routersMax());
    this.bounds = GoalBounds.of(task.goals());
  }

  /** A search for the same throughput with any number of pods and cores. */
  private GreedySearch withoutBudget(int routersMax) {
    Goals given = task.goals();
    Goals goals =
        new Goals(
            given.throughputPerSecond(),
            OptionalInt.empty(),
            OptionalDouble.empty(),
            given.maxAddedHops(),
            given.entry(),
            given.routersMin(),
            routersMax,
            given.disabled());
    return new GreedySearch(
        new PlanningProblem(
            task.program(), task.workload(), goals, task.profile(), task.cancellation()),
        space);
  }

  /** Reports that the unoptimized program already exceeds the pod budget. */
  static PlanResult.Unreachable pods(Plan base) {
    int least = base.predicted().pods();
    return new PlanResult.Unreachable(
        "maxPods",
        "the unoptimized program needs "
            + least
            + " pods with its "
            + base.routers()
            + (base.routers() == 1 ? " router" : " routers"),
        "set maxPods to " + least + " or more",
        base);
  }

  /** Reports that a component cannot have a relay. */
  PlanResult.Unreachable relay(String message, Plan base) {
    return new PlanResult.Unreachable(
        "entry",
        "cannot add a relay: " + message,
        "use entry: Routers, or allow the rewrite",
        base);
  }

  /** Reports that the relays alone add too many hops. */
  PlanResult.Unreachable hops(int hops, Plan base) {
    return new PlanResult.Unreachable(
        "maxAddedHops",
        "a relay adds "
            + hops
            + (hops == 1 ? " message hop" : " message hops")
            + " to each request",
        "use entry: Routers, or set maxAddedHops to " + hops + " or more",
        base);
  }

  /** Reports that the throughput goal is out of reach. */
  PlanResult.Unreachable throughput(SearchState structure, Plan best) {
    boolean hasBudget = task.goals().maxPods().isPresent() || task.goals().maxCpu().isPresent();
    SearchState roomy = hasBudget ? further(search, structure) : structure;
    Optional<Sizing> unlimited = reach(search, roomy);
    if (unlimited.isEmpty()) {
      Sizing fastest = search.size(structure).orElseThrow();
      return fastest.isLatencyBound()
          ? latency(task, fastest, best)
          : unsplittable(structure, fastest, best);
    }
    double total = unlimited.get().totalMicros();
    if (total > bounds.cpuMicros()) {
      double cores = total / bounds.cpuMicros() * bounds.cores();
      return unreachable(
          "maxCpu",
          "the plan would need " + number(cores) + " cores, more than " + number(bounds.cores()),
          "set maxCpu to " + number(Math.ceil(cores)) + ", or lower the throughput goal",
          best);
    }
    long pods = unlimited.get().pods();
    return unreachable(
        "throughputPerSecond",
        "the plan would need " + pods + " pods, more than " + bounds.pods(),
        bounds.pods() == GoalBounds.PODS_MAX
            ? "no plan has more than " + bounds.pods() + " pods; lower the throughput goal"
            : "set maxPods to " + pods + ", or the throughput to " + reachable(best),
        best);
  }

  /** Reports that the requests in flight are too few for the throughput goal. */
  static PlanResult.Unreachable latency(PlanningProblem task, Sizing fastest, Plan best) {
    return unreachable(
        task.goals(),
        "throughputPerSecond",
        "a request takes about %s ms, and only %s are in flight"
            .formatted(
                number(fastest.latencyMicros() * fastest.inFlight() / 1_000),
                number(fastest.inFlight())),
        "raise workload.concurrency, or set the throughput to " + reachable(best),
        best);
  }

  /** Adds the steps that only pay off with more nodes, if the throughput goal needs them. */
  private SearchState further(GreedySearch wider, SearchState structure) {
    return reach(wider, structure).isPresent()
        ? structure
        : wider.from(structure, structure.replay().steps().size()).orElseThrow();
  }

  private Optional<Sizing> reach(GreedySearch wider, SearchState structure) {
    return wider.allocator(structure).reaching();
  }

  /** Reports that the limit is the routers or the socket overhead, not an unpartitionable part. */
  private PlanResult.Unreachable connections(SearchState structure, Plan best) {
    int most = task.goals().routersMax();
    GreedySearch wider = withoutBudget(Math.max(most, PlanReader.ROUTERS_MAX));
    return reach(wider, further(wider, structure))
        .map(Sizing::routers)
        .filter(routers -> routers > most)
        .map(routers ->
            unreachable(
                "throughputPerSecond",
                "the plan would need " + routers + " routers, more than " + most,
                "allow " + routers + " routers",
                best))
        .orElseGet(() ->
            unreachable(
                "throughputPerSecond",
                "more nodes would add more socket reads and"
                    + " writes to the other nodes than they would save",
                "set the throughput to " + reachable(best),
                best));
  }

  private PlanResult.Unreachable unsplittable(SearchState structure, Sizing sizing, Plan best) {
    int busiest = 0;
    double micros = bounds.micros();
    NodeGroups nodes = search.allocator(structure).nodes();
    for (int i = 1; i < sizing.counts().size(); i++) {
      if (nodes.most(i) == 1 && sizing.micros(i) > micros) {
        busiest = i;
        micros = sizing.micros(i);
      }
    }
    if (busiest == 0) {
      return connections(structure, best);
    }
    Part part = structure.parts().get(busiest - 1);
    String held = "a node of " + part.name() + " takes " + number(micros) + " µs for each request";
    Optional<Refusal> refusal =
        best.refusals().stream()
            .filter(Refusal::wouldHelp)
            .filter(refused -> refused.component().equals(part.name()))
            .findFirst();
    Optional<Obstacle> obstacle =
        ObstacleSearch.of(task, structure.placement(), part)
            .filter(found ->
                found.causes().getFirst().rules().stream().allMatch(rule -> rule.ownLine() > 0));
    String reason =
        obstacle
            .map(found -> "; " + found.text())
            .or(() ->
                refusal.map(
                    refused -> "; " + refused.rewrite() + " would help, but " + refused.message()))
            .orElse(" and cannot be split");
    String lower = "set the throughput to " + reachable(best);
    return new PlanResult.Unreachable(
        "throughputPerSecond",
        outOfReach(task.goals(), held + reason),
        obstacle
            .map(found -> "change " + found.causes().getFirst().lines() + " of the program")
            .or(() -> edit(refusal))
            .map(edit -> edit + ", or " + lower)
            .orElse(lower),
        lower,
        best);
  }

  /** A change to the user's own text. A refusal without a line concerns an included file. */
  private Optional<String> edit(Optional<Refusal> refusal) {
    if (refusal.isEmpty() && task.rewritesRules()) {
      return Optional.of("divide the part's work among several components, or allow more rewrites");
    }
    if (refusal.isPresent() && refusal.get().line() > 0) {
      return Optional.of("change line " + refusal.get().line() + " of the program");
    }
    return task.program().sharding().isDeclared()
        ? Optional.empty()
        : Optional.of("declare `sharded by` if requests for different keys are independent");
  }

  private PlanResult.Unreachable unreachable(String goal, String reason, String help, Plan best) {
    return unreachable(task.goals(), goal, reason, help, best);
  }

  static PlanResult.Unreachable unreachable(
      Goals goals, String goal, String reason, String help, Plan best) {
    return new PlanResult.Unreachable(goal, outOfReach(goals, reason), help, best);
  }

  private static String outOfReach(Goals goals, String reason) {
    return number(goals.throughputPerSecond().orElse(0))
        + " requests per second are out of reach: "
        + reason;
  }

  /** The highest goal that the best plan meets, and how it follows from that plan's prediction. */
  static String reachable(Plan best) {
    double peak = best.predicted().throughputPerSecond();
    return "%s (%s %% of the best plan's peak of %s)"
        .formatted(
            number(Math.floor(GoalBounds.UTILISATION * peak)),
            number(Math.rint(100 * GoalBounds.UTILISATION)),
            number(Math.rint(peak)));
  }

  static String number(double number) {
    return number == Math.rint(number)
        ? String.format(Locale.ROOT, "%.0f", number)
        : String.format(Locale.ROOT, "%.1f", number);
  }
}

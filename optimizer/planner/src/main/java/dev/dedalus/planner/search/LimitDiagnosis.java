package dev.dedalus.planner.search;

import static dev.dedalus.planner.search.ShardChoice.GAIN_MIN;
import static dev.dedalus.planner.search.Sizing.LOAD_TOLERANCE;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.candidates.Relays;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.ShardPartitioning;
import dev.dedalus.rewrite.ShardingRewrite;
import dev.dedalus.semantics.contract.ServiceContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Finds what limits the throughput of a plan, by lifting one limit after another. It first varies
 * the numbers of shards, partitions and routers, and only then searches for further rewrites.
 */
public final class LimitDiagnosis {
  private static final double MICROS_PER_SECOND = 1e6;

  private final Plan plan;
  private final Goals goals;
  private final MachineProfile profile;
  private final int budget;
  private final CancellationToken cancellation;
  private final Optional<SearchState> structure;
  private final Optional<ShardLoads> shardLoads;
  private final PlanningProblem task;

  /** Another size of the plan, with its throughput relative to the plan's. */
  private record Resized(long pods, int routers, int shards, double gain) {}

  private LimitDiagnosis(
      Plan plan, MachineProfile profile, int budget, CancellationToken cancellation) {
    this.plan = plan;
    this.goals = plan.goals();
    this.profile = profile;
    this.budget = budget;
    this.cancellation = cancellation;
    this.task = new PlanningProblem(plan.program(), plan.workload(), goals, profile, cancellation);
    this.structure =
        isSharded()
            ? Optional.empty()
            : new SearchSpace(task, SearchLimits.STANDARD).unpartitioned(plan);
    this.shardLoads =
        isSharded() || ShardSearch.isAllowed(task)
            ? Optional.of(ShardLoads.measure(task))
            : Optional.empty();
  }

  /**
   * Returns a paragraph that names the limit; empty if the plan has no pod budget or uses all of
   * it.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static Optional<String> unusedPods(Plan plan, MachineProfile profile) {
    int pods = plan.predicted().pods();
    int budget = plan.goals().maxPods().orElse(0);
    return pods >= budget
        ? Optional.empty()
        : Optional.of(
            "The plan uses %d of %d pods. %s".formatted(pods, budget, remedy(plan, profile)));
  }

  /**
   * Says what would make a plan faster, or why nothing would.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static String remedy(Plan plan, MachineProfile profile) {
    return remedy(plan, profile, CancellationToken.NONE);
  }

  /**
   * Like {@link #remedy(Plan, MachineProfile)}, but can be cancelled.
   *
   * @throws PlanningStoppedException if the search is cancelled
   */
  public static String remedy(Plan plan, MachineProfile profile, CancellationToken cancellation) {
    if (plan.warning().isPresent()) {
      return "The planner now refuses a step of this plan. Plan the program again.";
    }
    if (!plan.internalErrors().isEmpty()) {
      return "The planner has dropped a candidate after an internal error, which may be the cause.";
    }
    if (plan.truncation().isPresent()) {
      return "The search has ended early, because the cost simulation reached its limit.";
    }
    Goals goals = plan.goals();
    double promised = GoalBounds.UTILISATION * plan.predicted().throughputPerSecond();
    if (promised >= goals.throughputPerSecond().orElse(Double.POSITIVE_INFINITY)) {
      return "The plan needs no more pods to meet its throughput goal.";
    }
    long budget = GoalBounds.isAny(goals) ? GoalBounds.of(goals).pods() : plan.predicted().pods();
    return new LimitDiagnosis(plan, profile, Math.toIntExact(budget), cancellation).limit();
  }

  private String limit() {
    if (faster(goals, budget).isPresent()) {
      return "The budget allows a faster plan. Plan again without --base or --steps to get it.";
    }
    if (goals.maxCpu().isPresent() && faster(goals.withoutBudget(), budget).isPresent()) {
      return "More pods would need more cores than maxCpu allows.";
    }
    if (plan.workload().concurrency().isPresent() && gainsWithMoreRequests()) {
      return "The other pods would gain too little with the %d requests in flight of workload.concurrency."
          .formatted(plan.workload().concurrency().getAsInt());
    }
    Goals anyRouters = goals.withRoutersAsNeeded();
    ShardBounds uncapped = ShardBounds.atLeast(goals.shards().min());
    return faster(anyRouters, budget)
        .or(() -> faster(goals.withShards(uncapped), budget))
        .or(() -> nextFaster(goals))
        .or(() -> nextFaster(anyRouters.withShards(uncapped)))
        .or(this::withFurtherRewrites)
        .flatMap(this::exceededLimits)
        .orElseGet(this::beyondAnyBudget);
  }

  /** Searches again with twice the pods, if the budget may have prevented further rewrites. */
  private Optional<Resized> withFurtherRewrites() {
    int pods = 2 * plan.predicted().pods();
    if (isSharded() || pods <= budget) {
      return Optional.empty();
    }
    Goals larger = goals.within(OptionalDouble.empty(), pods);
    PlanResult result =
        Planner.plan(plan.program(), plan.workload(), larger, profile, cancellation);
    if (!(result instanceof PlanResult.Planned(Plan next))) {
      return Optional.empty();
    }
    double gain = next.predicted().throughputPerSecond() / plan.predicted().throughputPerSecond();
    return Optional.of(
            new Resized(next.predicted().pods(), next.routers(), next.placement().shards(), gain))
        .filter(_ -> gain >= gainMin());
  }

  private Optional<String> exceededLimits(Resized next) {
    List<String> needs = new ArrayList<>();
    if (next.pods() > budget) {
      needs.add(next.pods() + " pods");
    }
    if (next.routers() > goals.routersMax()) {
      needs.add(next.routers() + " routers (access.routers.max is " + goals.routersMax() + ")");
    }
    if (next.shards() > goals.shards().max()) {
      needs.add(next.shards() + " shards (at most " + goals.shards().max() + " may be used)");
    }
    return needs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "A plan with %.1f times the throughput needs %s.",
                next.gain(),
                String.join(" and ", needs)));
  }

  private String beyondAnyBudget() {
    if (isSharded()
        && (goals.disabled().contains(ShardingRewrite.NAME)
            || goals.disabled().contains(ShardPartitioning.NAME))) {
      return "A rewrite that adds or distributes shards is disabled.";
    }
    if (ServiceContract.isService(plan.program()) && !plan.program().sharding().isDeclared()) {
      return "A replicated component can use more pods only if it declares `sharded by`.";
    }
    List<String> whole =
        structure.stream()
            .flatMap(state ->
                state.parts().stream().map(Part::name).filter(part -> !isSplittable(state, part)))
            .filter(part -> isBottleneck(plan, part))
            .toList();
    for (Refusal refusal : structure.map(SearchState::whole).orElse(List.of())) {
      if (refusal.condition().equals(PartSplits.UNKNOWN_CLIENTS)
          && whole.contains(refusal.component())) {
        return "Set workload.clients, so that "
            + refusal.component()
            + " can be partitioned by client.";
      }
    }
    if (!whole.isEmpty()) {
      boolean areUpstream =
          whole.stream()
              .allMatch(part ->
                  plan.placement()
                      .gateAt(part)
                      .filter(gate -> gate.isKeyed() && gate.from().equals(part))
                      .isPresent());
      return "No allowed rewrite can partition "
          + String.join(" or ", whole)
          + (areUpstream ? ", because a keyed gate has one upstream node." : ".");
    }
    PartitionLocality locality = PartitionLocality.of(plan.placement(), plan.workload());
    return plan.placement().parts().stream()
        .filter(part -> isBottleneck(plan, part.name()) && locality.lacksClients(part))
        .findFirst()
        .map(part ->
            "More partitions of "
                + part.name()
                + " need more sessions than workload.clients states.")
        .orElse("More nodes would cost about as much in socket operations as they gain.");
  }

  /**
   * Whether the planner uses more of the budget if it may assume any number of requests in flight.
   */
  private boolean gainsWithMoreRequests() {
    Workload stated = plan.workload();
    Workload saturating =
        new Workload(
            stated.requests(),
            stated.clients(),
            OptionalInt.empty(),
            stated.calls(),
            stated.data());
    Goals within = goals.within(OptionalDouble.empty(), budget);
    return Planner.plan(plan.program(), saturating, within, profile, cancellation)
            instanceof PlanResult.Planned(Plan next)
        && next.placement().nodes().size() > plan.placement().nodes().size();
  }

  static boolean isBottleneck(Plan plan, String part) {
    Map<String, Double> micros = plan.predicted().loadMicrosPerRequest();
    return LOAD_TOLERANCE * micros.getOrDefault(part, 0.0) >= plan.predicted().busiestMicros();
  }

  /** The faster size with the smallest budget. */
  private Optional<Resized> nextFaster(Goals relaxed) {
    return faster(relaxed, GoalBounds.PODS_MAX)
        .map(fastest ->
            IntStream.range(budget, Math.toIntExact(fastest.pods()))
                .boxed()
                .flatMap(pods -> faster(relaxed, pods).stream())
                .findFirst()
                .orElse(fastest));
  }

  /** The size that the planner chooses for a budget, if it is clearly faster than the plan. */
  private Optional<Resized> faster(Goals relaxed, int pods) {
    Goals within = relaxed.within(OptionalDouble.empty(), pods);
    return structure
        .flatMap(state -> partitioned(state, within))
        .filter(next -> next.gain() >= gainMin())
        .or(() ->
            sharded(within)
                .filter(next -> next.gain() >= (isSharded() ? LOAD_TOLERANCE : GAIN_MIN)));
  }

  private Optional<Resized> partitioned(SearchState state, Goals within) {
    NodeGroups nodes =
        NodeGroups.of(state.placement(), state.loads(), state.locality(), task)
            .within(within, state.parts(), part -> isSplittable(state, part));
    return new Allocator(nodes, GoalBounds.of(within)).best().map(this::resized);
  }

  private Optional<Resized> sharded(Goals within) {
    return shardLoads
        .flatMap(loads -> new ShardChoice(loads, task, within).best())
        .filter(size -> isSharded() || size.isPartitioned())
        .map(this::resized);
  }

  private static boolean isSplittable(SearchState state, String part) {
    return state.isSplittable(part) && !Relays.isRelay(state.replay().plainSteps(), part);
  }

  /** The gain from which the planner would choose another plan without shards. */
  private double gainMin() {
    return (plan.workload().concurrency().isPresent() && plan.steps().isEmpty())
        ? Planner.CERTAIN_GAIN
        : LOAD_TOLERANCE;
  }

  private boolean isSharded() {
    return plan.placement().shards() > 1;
  }

  private Resized resized(Sizing size) {
    double gain = MICROS_PER_SECOND / size.micros() / plan.predicted().throughputPerSecond();
    if (plan.workload().concurrency().isPresent()) {
      gain = Math.min(gain, plan.predicted().busiestMicros() / size.busiestMicros());
    }
    return new Resized(size.pods(), size.routers(), size.shards(), gain);
  }
}

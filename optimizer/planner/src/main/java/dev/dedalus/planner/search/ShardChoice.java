package dev.dedalus.planner.search;

import dev.dedalus.plan.Goals;
import dev.dedalus.rewrite.ShardPartitioning;
import dev.dedalus.rewrite.ShardingRewrite;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Chooses the number of shards. It lets the {@link Allocator} size a plan for each allowed number.
 * Because shards never merge, it then takes the fewest that are almost as good as the best.
 */
final class ShardChoice {

  /** The factor by which shards must raise the throughput or lower the number of pods. */
  static final double GAIN_MIN = 1.25;

  /** The number of pods, relative to the best plan, that fewer shards may cost. */
  private static final double PODS_TOLERANCE = 1.1;

  private final ShardLoads loads;
  private final PlanningProblem task;
  private final Goals goals;

  /** Prepares the choice for some goals, which replace those of the problem. */
  ShardChoice(ShardLoads loads, PlanningProblem task, Goals goals) {
    this.loads = loads;
    this.task = task;
    this.goals = goals;
  }

  /**
   * Returns the smallest sizing that meets a throughput goal, or else the fastest one within the
   * budget. It is empty if the goals allow only one shard, or too few pods for any plan.
   */
  Optional<Sizing> best() {
    return reaching().or(() -> fastest().map(this::withSpareRouters));
  }

  private Sizing withSpareRouters(Sizing sizing) {
    return sizing.isPartitioned() && goals.maxCpu().isEmpty()
        ? allocator(sizing.shards()).withSpareRouters(sizing)
        : sizing;
  }

  /**
   * Returns the smallest sizing that meets all goals; empty without a throughput goal. It has
   * several partitions, unless the stored data already has shards.
   */
  Optional<Sizing> reaching() {
    Predicate<Sizing> suffices =
        sizing -> sizing.meets() && (sizing.isPartitioned() || goals.shards().min() > 1);
    List<Sizing> candidates =
        allocators()
            .filter(allocator -> allocator.bounds().hasThroughput())
            .flatMap(allocator -> allocator.growth().filter(suffices).limit(1))
            .toList();
    return nearLeast(candidates, Sizing::pods, PODS_TOLERANCE).findFirst();
  }

  private Optional<Sizing> fastest() {
    return fastestOf(
        allocators()
            .flatMap(allocator -> allocator.fastest().map(allocator::relieved).stream())
            .toList());
  }

  /**
   * Of the sizings that the model cannot tell from the fastest, takes the one with the least
   * combined load. The choice is repeated without the sizings that have fewer shards, so that it
   * stays the same once its shards are stored.
   */
  private static Optional<Sizing> fastestOf(List<Sizing> candidates) {
    ToDoubleFunction<Sizing> micros = Sizing::micros;
    List<Sizing> fast = nearLeast(candidates, micros, Sizing.LOAD_TOLERANCE).toList();
    List<Sizing> best = nearLeast(fast, Sizing::combinedMicros, Sizing.HARDLY_MORE).toList();
    return nearLeast(best, micros, Sizing.HARDLY_MORE)
        .findFirst()
        .flatMap(chosen -> {
          List<Sizing> later =
              candidates.stream().filter(sizing -> sizing.shards() >= chosen.shards()).toList();
          return later.size() == candidates.size() ? Optional.of(chosen) : fastestOf(later);
        });
  }

  /** If sharding is disabled, the plan keeps the number of shards of the stored data. */
  private Stream<Allocator> allocators() {
    boolean mayGrow = !goals.disabled().contains(ShardingRewrite.NAME);
    return goals.shards().shardedCounts().stream()
        .filter(shards -> mayGrow || shards == goals.shards().min())
        .map(this::allocator);
  }

  private Allocator allocator(int shards) {
    boolean isSplittable = !goals.disabled().contains(ShardPartitioning.NAME);
    return new Allocator(
        NodeGroups.ofShards(loads, shards, task)
            .within(goals, loads.unsharded().parts(), _ -> isSplittable),
        GoalBounds.of(goals));
  }

  private static Stream<Sizing> nearLeast(
      List<Sizing> candidates, ToDoubleFunction<Sizing> cost, double tolerance) {
    double least = candidates.stream().mapToDouble(cost).min().orElse(0);
    return candidates.stream().filter(sizing -> cost.applyAsDouble(sizing) <= tolerance * least);
  }
}

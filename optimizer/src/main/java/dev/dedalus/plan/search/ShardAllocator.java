package dev.dedalus.plan.search;

import static dev.dedalus.plan.search.ShardCoefficients.LOAD_TOLERANCE;
import static dev.dedalus.plan.search.ShardCoefficients.PODS_TOLERANCE;

import dev.dedalus.plan.Goals;
import dev.dedalus.rewrite.ShardPartitioning;
import dev.dedalus.rewrite.ShardingRewrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the numbers of shards, partitions and routers for given goals.
 *
 * <p>For each number of shards, it starts with one partition per component, and repeatedly gives
 * the group with the busiest node the next number of nodes that lowers its work. Because shards
 * never merge, it then takes the fewest shards that are almost as good as the best candidate.
 */
final class ShardAllocator {
  /** The load of the busiest node, relative to the best, that a plan with fewer pods may have. */
  private static final double HARDLY_MORE = 1.02;

  /** Sums of equal loads in another order differ by less than this factor. */
  private static final double ROUNDING = 1 + 1e-9;

  private final ShardCostModel model;
  private final Goals goals;
  private final GoalBounds bounds;

  ShardAllocator(ShardCostModel model, Goals goals) {
    this.model = model;
    this.goals = goals;
    this.bounds = GoalBounds.of(goals);
  }

  /**
   * Returns the smallest sizing that meets a throughput goal, or else the fastest one within the
   * budget. It is empty if the goals allow only one shard, or too few pods for any plan.
   */
  Optional<ShardSizing> best() {
    return reaching().or(this::fastest);
  }

  /** Returns the smallest sizing that meets all goals; empty without a throughput goal. */
  Optional<ShardSizing> reaching() {
    List<ShardSizing> candidates =
        shardCounts()
            .filter(shards -> bounds.hasThroughput())
            .flatMap(shards -> growth(shards).filter(sizing -> sizing.meets(bounds)).limit(1))
            .toList();
    return firstNearLeast(candidates, ShardSizing::pods, PODS_TOLERANCE);
  }

  private Optional<ShardSizing> fastest() {
    ToDoubleFunction<ShardSizing> micros = sizing -> sizing.micros(bounds);
    List<ShardSizing> candidates =
        shardCounts()
            .flatMap(
                shards -> firstNearLeast(growth(shards).toList(), micros, HARDLY_MORE).stream())
            .toList();
    return firstNearLeast(candidates, micros, LOAD_TOLERANCE);
  }

  /** If sharding is disabled, the plan keeps the number of shards of the stored data. */
  private Stream<Integer> shardCounts() {
    boolean mayGrow = !goals.disabled().contains(ShardingRewrite.NAME);
    return goals.shards().shardedCounts().stream()
        .filter(shards -> mayGrow || shards == goals.shards().min());
  }

  private static Optional<ShardSizing> firstNearLeast(
      List<ShardSizing> candidates, ToDoubleFunction<ShardSizing> cost, double tolerance) {
    double least = candidates.stream().mapToDouble(cost).min().orElse(0);
    return candidates.stream()
        .filter(sizing -> cost.applyAsDouble(sizing) <= tolerance * least)
        .findFirst();
  }

  /** The sizings within the pod budget, with more pods in each. */
  private Stream<ShardSizing> growth(int shards) {
    List<Integer> least = new ArrayList<>(List.of(goals.routersMin()));
    least.addAll(Collections.nCopies(model.parts().size(), 1));
    return Stream.iterate(
            Optional.of(model.size(shards, least)),
            sizing -> sizing.isPresent() && sizing.get().pods() <= bounds.pods(),
            sizing -> sizing.flatMap(this::grown))
        .flatMap(Optional::stream);
  }

  private Optional<ShardSizing> grown(ShardSizing sizing) {
    int group = sizing.busiestGroup();
    int shards = sizing.shards();
    int count = sizing.counts().get(group);
    int partitionsMax = goals.disabled().contains(ShardPartitioning.NAME) ? 1 : shards;
    double work = model.work(group, shards, count);
    return IntStream.rangeClosed(count + 1, group == 0 ? goals.routersMax() : partitionsMax)
        .filter(more -> ROUNDING * model.work(group, shards, more) < work)
        .mapToObj(more -> {
          List<Integer> counts = new ArrayList<>(sizing.counts());
          counts.set(group, more);
          return model.size(shards, counts);
        })
        .findFirst();
  }
}

package dev.dedalus.planner.search;

import static dev.dedalus.planner.search.ShardCoefficients.LOAD_TOLERANCE;
import static dev.dedalus.planner.search.ShardCoefficients.PODS_TOLERANCE;
import static dev.dedalus.planner.search.ShardCoefficients.ROUTER_LOAD_MAX;

import dev.dedalus.plan.Goals;
import dev.dedalus.rewrite.ShardPartitioning;
import dev.dedalus.rewrite.ShardingRewrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the numbers of shards, partitions and routers for given goals.
 *
 * <p>For each number of shards, it starts with one partition per component, and repeatedly gives
 * the group with the busiest node the next number of nodes that lowers its work. The search for the
 * fastest sizing also grows the other groups, because any group that is almost as busy may be the
 * real bottleneck. Because shards never merge, it then takes the fewest shards that are almost as
 * good as the best candidate.
 */
final class ShardAllocator {
  /** The load, relative to the best, that a plan with fewer shards or pods may have. */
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
    return reaching().or(() -> fastest().map(this::withSpareRouters));
  }

  /** Gives the pods that no component can use to the routers, unless those have little to do. */
  private ShardSizing withSpareRouters(ShardSizing sizing) {
    boolean mayGrow =
        sizing.isPartitioned()
            && !bounds.hasThroughput()
            && goals.maxCpu().isEmpty()
            && sizing.pods() < bounds.pods()
            && sizing.nodeMicros().getFirst() > ROUTER_LOAD_MAX * sizing.busiestMicros();
    return mayGrow ? grown(sizing, 0).map(this::withSpareRouters).orElse(sizing) : sizing;
  }

  /**
   * Returns the smallest sizing that meets all goals; empty without a throughput goal. It has
   * several partitions, unless the stored data already has shards.
   */
  Optional<ShardSizing> reaching() {
    Predicate<ShardSizing> suffices =
        sizing -> sizing.meets(bounds) && (sizing.isPartitioned() || goals.shards().min() > 1);
    List<ShardSizing> candidates =
        shardCounts()
            .filter(shards -> bounds.hasThroughput())
            .flatMap(shards -> growth(shards).filter(suffices).limit(1))
            .toList();
    return nearLeast(candidates, ShardSizing::pods, PODS_TOLERANCE).findFirst();
  }

  private Optional<ShardSizing> fastest() {
    return fastestOf(
        shardCounts()
            .flatMap(shards ->
                Stream.concat(balanced(shards).stream(), growth(shards))
                    .sorted(Comparator.comparingInt(ShardSizing::pods)))
            .toList());
  }

  /**
   * Of the sizings that the model cannot tell from the fastest, takes the one with the least
   * combined load. The choice is repeated without the sizings that have fewer shards, so that it
   * stays the same once its shards are stored.
   */
  private Optional<ShardSizing> fastestOf(List<ShardSizing> candidates) {
    ToDoubleFunction<ShardSizing> micros = sizing -> sizing.micros(bounds);
    List<ShardSizing> fast = nearLeast(candidates, micros, LOAD_TOLERANCE).toList();
    List<ShardSizing> best =
        nearLeast(fast, sizing -> sizing.combinedMicros(bounds), HARDLY_MORE).toList();
    return nearLeast(best, micros, HARDLY_MORE)
        .findFirst()
        .flatMap(chosen -> {
          List<ShardSizing> later =
              candidates.stream().filter(sizing -> sizing.shards() >= chosen.shards()).toList();
          return later.size() == candidates.size() ? Optional.of(chosen) : fastestOf(later);
        });
  }

  /**
   * For each number of pods within the budget, the sizing with the least combined load among those
   * that grow one group of a smaller such sizing.
   */
  private List<ShardSizing> balanced(int shards) {
    BinaryOperator<ShardSizing> better =
        BinaryOperator.minBy(Comparator.comparingDouble(sizing -> sizing.combinedMicros(bounds)));
    List<ShardSizing> found = new ArrayList<>();
    NavigableMap<Integer, ShardSizing> byPods = new TreeMap<>();
    ShardSizing smallest = smallest(shards);
    byPods.put(smallest.pods(), smallest);
    while (!byPods.isEmpty() && byPods.firstKey() <= bounds.pods()) {
      ShardSizing sizing = byPods.pollFirstEntry().getValue();
      found.add(sizing);
      for (int group = 0; group < sizing.counts().size(); group++) {
        grown(sizing, group).ifPresent(next -> byPods.merge(next.pods(), next, better));
      }
    }
    return found;
  }

  /** If sharding is disabled, the plan keeps the number of shards of the stored data. */
  private Stream<Integer> shardCounts() {
    boolean mayGrow = !goals.disabled().contains(ShardingRewrite.NAME);
    return goals.shards().shardedCounts().stream()
        .filter(shards -> mayGrow || shards == goals.shards().min());
  }

  private static Stream<ShardSizing> nearLeast(
      List<ShardSizing> candidates, ToDoubleFunction<ShardSizing> cost, double tolerance) {
    double least = candidates.stream().mapToDouble(cost).min().orElse(0);
    return candidates.stream().filter(sizing -> cost.applyAsDouble(sizing) <= tolerance * least);
  }

  private ShardSizing smallest(int shards) {
    List<Integer> least = new ArrayList<>(List.of(goals.routersMin()));
    least.addAll(Collections.nCopies(model.parts().size(), 1));
    return model.size(shards, least);
  }

  /** The sizings within the pod budget in which only the busiest group grows. */
  private Stream<ShardSizing> growth(int shards) {
    return Stream.iterate(
            Optional.of(smallest(shards)),
            sizing -> sizing.isPresent() && sizing.get().pods() <= bounds.pods(),
            sizing -> sizing.flatMap(last -> grown(last, last.busiestGroup())))
        .flatMap(Optional::stream);
  }

  private Optional<ShardSizing> grown(ShardSizing sizing, int group) {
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

package dev.dedalus.planner.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the numbers of partitions and routers for a placement, with or without shards. It starts
 * with the fewest nodes, and repeatedly grows the busiest group.
 */
record Allocator(NodeGroups nodes, GoalBounds bounds) {

  /** Above this size, a group grows by more than one node at a time. */
  private static final int GROWTH = 32;

  /** Sums of equal loads in another order differ by less than this factor. */
  private static final double ROUNDING = 1 + 1e-9;

  /**
   * The load of an uncertain router, relative to the busiest node, up to which pods stay unused.
   */
  private static final double ROUTER_LOAD_MAX = 1.0 / 3;

  /**
   * Returns the smallest sizing that meets a throughput goal, or else the fastest one.
   *
   * @return empty if the fewest nodes exceed the pod budget
   */
  Optional<Sizing> best() {
    return reaching().or(this::fastest);
  }

  /** Returns the smallest sizing that is fast enough for a throughput goal, if there is one. */
  Optional<Sizing> reaching() {
    return bounds.hasThroughput()
        ? growth().filter(Sizing::isFastEnough).findFirst()
        : Optional.empty();
  }

  /** Returns the fastest sizing within the budget. */
  Optional<Sizing> fastest() {
    return growth()
        .min(Comparator.comparingDouble(Sizing::micros))
        .map(this::withoutIdle)
        .map(sizing -> improved(sizing, this::aligned, Sizing.NOTICEABLY_MORE));
  }

  /** Returns the sizings within the pod budget in which only the busiest group grows. */
  Stream<Sizing> growth() {
    return Stream.iterate(
            Optional.of(nodes.size(nodes.least(), bounds)),
            sizing -> sizing.filter(Sizing::fitsPods).isPresent(),
            sizing -> sizing.flatMap(last -> grown(last, last.busiestGroup())))
        .flatMap(Optional::stream);
  }

  /** Gives a group the next number of nodes that lowers its work, if there is one. */
  private Optional<Sizing> grown(Sizing sizing, int group) {
    int count = sizing.counts().get(group);
    int most = nodes.most(group);
    double work = nodes.work(group, count);
    return IntStream.rangeClosed(Math.min(most, count + 1 + count / GROWTH), most)
        .filter(more -> ROUNDING * nodes.work(group, more) < work)
        .mapToObj(more -> with(sizing, group, more))
        .findFirst();
  }

  private Sizing with(Sizing sizing, int group, int count) {
    List<Integer> counts = new ArrayList<>(sizing.counts());
    counts.set(group, count);
    return nodes.size(counts, bounds);
  }

  /** Removes the nodes that gain almost nothing, because each one costs its peers a socket. */
  private Sizing withoutIdle(Sizing all) {
    double least = all.micros();
    Sizing sizing = all;
    for (int group = 0; group < all.counts().size(); group++) {
      for (int fewer = all.counts().get(group) / 2; fewer > 0; fewer /= 2) {
        int count = sizing.counts().get(group) - fewer;
        if (count >= nodes.least().get(group)) {
          Sizing next = with(sizing, group, count);
          sizing = next.micros() > Sizing.HARDLY_MORE * least ? sizing : next;
          least = Math.min(least, next.micros());
        }
      }
    }
    return sizing;
  }

  /** Spends unused pods on aligned counts, whose gains are too small to guide the search. */
  Sizing polished(Sizing sizing) {
    return bounds.hasThroughput() ? sizing : improved(sizing, this::aligned, Sizing.HARDLY_MORE);
  }

  /**
   * Spends unused pods on the groups that are almost as busy as the busiest. Shards divide in
   * coarse steps, so that the next step of the busiest group often exceeds the budget (decision
   * 46).
   */
  Sizing relieved(Sizing sizing) {
    return bounds.hasThroughput() ? sizing : improved(sizing, this::larger, Sizing.HARDLY_MORE);
  }

  private Stream<Sizing> larger(Sizing from) {
    return IntStream.range(0, from.counts().size())
        .boxed()
        .flatMap(group -> grown(from, group).stream());
  }

  /**
   * Gives the unused pods of a budget to the routers while these could be the bottleneck. Their
   * load depends on the clients, so it is the least certain.
   */
  Sizing withSpareRouters(Sizing sizing) {
    boolean mayLimit =
        nodes.routerMicrosMax(sizing)
            > sizing.micros()
                * (nodes.hasUncertainRouters() ? ROUTER_LOAD_MAX : Sizing.NOTICEABLY_MORE);
    return grown(sizing, 0)
        .filter(next -> mayLimit && !bounds.hasThroughput() && isAllowed(next, sizing))
        .map(this::withSpareRouters)
        .orElse(sizing);
  }

  private static boolean isAllowed(Sizing next, Sizing from) {
    return next.fitsPods() && next.micros() <= Sizing.HARDLY_MORE * from.micros();
  }

  /** Takes the neighbor with the least combined load, as long as that gains enough. */
  private Sizing improved(Sizing from, Function<Sizing, Stream<Sizing>> neighbors, double gainMin) {
    return neighbors
        .apply(from)
        .filter(next -> isAllowed(next, from))
        .filter(next -> next.combinedMicros() * gainMin < from.combinedMicros())
        .min(Comparator.comparingDouble(Sizing::combinedMicros))
        .map(next -> improved(next, neighbors, gainMin))
        .orElse(from);
  }

  /** Returns nearby counts at which the partitions of aligned parts have common boundaries. */
  private Stream<Sizing> aligned(Sizing from) {
    List<List<Integer>> nearby = new ArrayList<>();
    for (int large = 1; large < from.counts().size(); large++) {
      for (int small = 1; small < from.counts().size(); small++) {
        if (nodes.areAligned(large, small)) {
          nearby.addAll(multiples(from.counts(), large, small));
        }
      }
    }
    return nearby.stream().map(counts -> nodes.size(counts, bounds));
  }

  /** Returns the nearest counts at which the size of one group is a multiple of another's. */
  private List<List<Integer>> multiples(List<Integer> counts, int large, int small) {
    List<List<Integer>> found = new ArrayList<>();
    int divisorMax = Math.min(nodes.most(small), counts.get(small) + 1);
    for (int divisor = Math.max(1, counts.get(small) - 1); divisor <= divisorMax; divisor++) {
      int below = counts.get(large) / divisor * divisor;
      for (int multiple : List.of(below, below + divisor)) {
        if (multiple > 0 && multiple <= nodes.most(large)) {
          List<Integer> next = new ArrayList<>(counts);
          next.set(small, divisor);
          next.set(large, multiple);
          found.add(next);
        }
      }
    }
    return found;
  }
}

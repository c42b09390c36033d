package dev.dedalus.planner.search;

import dev.dedalus.cost.WaterFilling;
import dev.dedalus.cost.WaterFilling.Allocation;
import dev.dedalus.cost.WaterFilling.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The numbers of partitions and routers for a search state.
 *
 * @param groups the resulting work of each node, the routers first
 * @param allocation the routers first, then the parts in order
 * @param micros the CPU time per request at the bottleneck, which is the busiest node or the core
 *     budget
 * @param meets whether all goals are met
 * @param stuck the number of parts that are as busy as the busiest, and cannot be split
 */
record Sizing(List<Group> groups, Allocation allocation, double micros, boolean meets, int stuck) {
  /** The share of the busiest node's load from which a node counts as equally busy. */
  static final double AS_BUSY = 0.99;

  private static final int ROUNDS_MAX = 6;
  private static final int CONGESTION_NORM = 4;

  /** Above this size, a group grows by more than one node at a time. */
  private static final int GROWTH = 32;

  /** The additional load on the busiest node that is accepted to save pods. */
  private static final double HARDLY_MORE = 1.02;

  /** The gain that justifies other keys, or other counts for their sake. */
  private static final double NOTICEABLY_MORE = 1.05;

  int routers() {
    return allocation.counts().getFirst();
  }

  /** Returns whether this serves the goals noticeably better than another sizing. */
  boolean isBetterThan(Sizing other, GoalBounds bounds) {
    if (meets != other.meets) {
      return meets;
    }
    return (meets && bounds.hasThroughput() && allocation.pods() != other.allocation.pods())
        ? allocation.pods() < other.allocation.pods()
        : micros * NOTICEABLY_MORE < other.micros;
  }

  /** Returns the number of partitions of the part at this position. */
  int partitions(int part) {
    return allocation.counts().get(part + 1);
  }

  /**
   * Returns the sizing that serves the goals best. Socket costs depend on the numbers of nodes and
   * the reverse, so the computation is repeated with its own result.
   *
   * @return empty if the minimum counts exceed the pod budget
   */
  static Optional<Sizing> of(NodeGroups nodes, GoalBounds bounds, double totalMicros) {
    return reaching(nodes, bounds, totalMicros).or(() -> filling(nodes, bounds, totalMicros));
  }

  /**
   * Returns the fewest pods that meet a throughput goal; empty without such a goal, or if the
   * budget is too small.
   */
  private static Optional<Sizing> reaching(
      NodeGroups nodes, GoalBounds bounds, double totalMicros) {
    return (bounds.hasThroughput() ? reach(nodes, bounds.micros()) : Optional.<Allocation>empty())
        .filter(allocation -> allocation.pods() <= bounds.pods())
        .map(allocation -> sizing(nodes, allocation.counts(), bounds, totalMicros));
  }

  /**
   * Returns the fewest pods with which no node's load exceeds a bound, or empty if no count
   * achieves that.
   */
  static Optional<Allocation> reach(NodeGroups nodes, double micros) {
    return growth(nodes)
        .filter(counts -> isWithin(nodes, counts, micros))
        .findFirst()
        .map(counts -> allocation(nodes.at(counts), counts));
  }

  private static Optional<Sizing> filling(NodeGroups nodes, GoalBounds bounds, double totalMicros) {
    List<Integer> counts = nodes.least();
    Optional<Sizing> best = Optional.empty();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      Optional<Allocation> found = fill(nodes.at(counts), bounds, totalMicros);
      if (found.isEmpty()) {
        break;
      }
      List<Integer> enough = withoutIdle(nodes, found.get().counts());
      Sizing next = sizing(nodes, enough, bounds, totalMicros);
      best = Optional.of(best.filter(before -> before.micros() <= next.micros()).orElse(next));
      if (enough.equals(counts)) {
        break;
      }
      counts = enough;
    }
    return best.map(filled -> {
      Sizing grown = grown(nodes, bounds, totalMicros);
      return aligned(
          grown.micros() * HARDLY_MORE < filled.micros() ? grown : filled,
          nodes,
          bounds,
          totalMicros,
          NOTICEABLY_MORE);
    });
  }

  /**
   * Spends the pods that the final plan leaves unused, on gains that are too small to guide the
   * search.
   */
  Sizing withSparePods(NodeGroups nodes, GoalBounds bounds, double totalMicros) {
    if (bounds.hasThroughput()) {
      return this;
    }
    Sizing routed = withSpareRouters(nodes, bounds, totalMicros);
    Sizing wider = aligned(routed, nodes, bounds, totalMicros, HARDLY_MORE);
    return wider.micros < routed.micros ? wider : routed;
  }

  /**
   * Gives the unused pods of a budget to the routers while these could be the bottleneck. Their
   * load depends on the clients, so it is the least certain.
   */
  private Sizing withSpareRouters(NodeGroups nodes, GoalBounds bounds, double totalMicros) {
    if (allocation.pods() >= bounds.pods()
        || routers() == groups.getFirst().most()
        || nodes.routerMicrosMax(allocation.counts()) <= NOTICEABLY_MORE * micros) {
      return this;
    }
    List<Integer> counts = new ArrayList<>(allocation.counts());
    counts.set(0, routers() + 1);
    Sizing next = sizing(nodes, counts, bounds, totalMicros);
    return next.micros <= HARDLY_MORE * micros
        ? next.withSpareRouters(nodes, bounds, totalMicros)
        : this;
  }

  /** Tries nearby counts at which the partitions of aligned parts have common boundaries. */
  private static Sizing aligned(
      Sizing from, NodeGroups nodes, GoalBounds bounds, double totalMicros, double gainMin) {
    List<List<Integer>> nearby = new ArrayList<>();
    for (int large = 1; large < from.groups.size(); large++) {
      for (int small = 1; small < from.groups.size(); small++) {
        if (nodes.areAligned(large, small)) {
          nearby.addAll(from.multiples(large, small));
        }
      }
    }
    return nearby.stream()
        .map(counts -> sizing(nodes, counts, bounds, totalMicros))
        .filter(next ->
            next.allocation.pods() <= bounds.pods() && next.micros <= HARDLY_MORE * from.micros)
        .filter(next -> next.congestion() * gainMin < from.congestion())
        .min(Comparator.comparingDouble(Sizing::congestion))
        .map(next -> aligned(next, nodes, bounds, totalMicros, gainMin))
        .orElse(from);
  }

  /**
   * Returns a soft maximum of the loads, because groups that are almost as busy as the busiest
   * stall it at times.
   */
  private double congestion() {
    double sum = 0;
    for (int group = 0; group < groups.size(); group++) {
      sum +=
          StrictMath.pow(groups.get(group).load(allocation.counts().get(group)), CONGESTION_NORM);
    }
    return StrictMath.pow(sum, 1.0 / CONGESTION_NORM);
  }

  /** Returns the nearest counts at which the size of one group is a multiple of another's. */
  private List<List<Integer>> multiples(int large, int small) {
    List<Integer> counts = allocation.counts();
    List<List<Integer>> found = new ArrayList<>();
    int divisorMax = Math.min(groups.get(small).most(), counts.get(small) + 1);
    for (int divisor = Math.max(1, counts.get(small) - 1); divisor <= divisorMax; divisor++) {
      int below = counts.get(large) / divisor * divisor;
      for (int multiple : List.of(below, below + divisor)) {
        if (multiple > 0 && multiple <= groups.get(large).most()) {
          List<Integer> next = new ArrayList<>(counts);
          next.set(small, divisor);
          next.set(large, multiple);
          found.add(next);
        }
      }
    }
    return found;
  }

  /** Returns the best sizing among those of {@link #growth}. */
  private static Sizing grown(NodeGroups nodes, GoalBounds bounds, double totalMicros) {
    Sizing best =
        growth(nodes)
            .map(counts -> sizing(nodes, counts, bounds, totalMicros))
            .takeWhile(sizing -> sizing.allocation().pods() <= bounds.pods())
            .min(Comparator.comparingDouble(Sizing::micros))
            .orElseThrow();
    return sizing(nodes, withoutIdle(nodes, best.allocation().counts()), bounds, totalMicros);
  }

  /**
   * Starts with the fewest nodes, and repeatedly grows the busiest group. Unlike water filling,
   * this accounts for the socket costs that each node adds to its peers.
   */
  private static Stream<List<Integer>> growth(NodeGroups nodes) {
    return Stream.iterate(
        nodes.least(), counts -> !counts.isEmpty(), counts -> more(nodes, counts));
  }

  /** Grows the busiest group, or returns no counts if that group is at its maximum. */
  private static List<Integer> more(NodeGroups nodes, List<Integer> counts) {
    List<Group> groups = nodes.at(counts);
    int group =
        IntStream.range(0, groups.size())
            .boxed()
            .max(Comparator.comparingDouble(i -> groups.get(i).load(counts.get(i))))
            .orElseThrow();
    int count = counts.get(group);
    List<Integer> more = new ArrayList<>(counts);
    more.set(group, Math.min(groups.get(group).most(), count + 1 + count / GROWTH));
    return more.equals(counts) ? List.of() : more;
  }

  /** Removes the nodes that gain almost nothing, because each one costs its peers a socket. */
  private static List<Integer> withoutIdle(NodeGroups nodes, List<Integer> all) {
    double least = busiest(nodes.at(all), all);
    List<Integer> counts = new ArrayList<>(all);
    for (int group = 0; group < counts.size(); group++) {
      for (int fewer = counts.get(group) / 2; fewer > 0; fewer /= 2) {
        int before = counts.get(group);
        if (before - fewer >= nodes.least().get(group)) {
          counts.set(group, before - fewer);
          double micros = busiest(nodes.at(counts), counts);
          if (micros > HARDLY_MORE * least) {
            counts.set(group, before);
          }
          least = Math.min(least, micros);
        }
      }
    }
    return counts;
  }

  /**
   * More nodes use more cores, so this limits their number until the core budget is no longer the
   * bottleneck, if it can.
   */
  private static Optional<Allocation> fill(
      List<Group> groups, GoalBounds bounds, double totalMicros) {
    Optional<Allocation> most =
        WaterFilling.fill(groups, bounds.pods(), bounds.enough(totalMicros));
    return most.flatMap(found ->
        WaterFilling.fill(
            groups, bounds.pods(), bounds.enough(totalMicros + found.moreMicros(groups))));
  }

  /** Returns the sizing with these numbers of nodes. */
  private static Sizing sizing(
      NodeGroups nodes, List<Integer> counts, GoalBounds bounds, double totalMicros) {
    List<Group> groups = nodes.at(counts);
    Allocation allocation = allocation(groups, counts);
    double busiest = allocation.micros();
    double all = totalMicros + allocation.moreMicros(groups);
    boolean meets = busiest <= bounds.micros() && all <= bounds.cpuMicros();
    return new Sizing(
        groups,
        allocation,
        Math.max(busiest, bounds.enough(all)),
        meets,
        stuck(groups, allocation));
  }

  private static boolean isWithin(NodeGroups nodes, List<Integer> counts, double micros) {
    return busiest(nodes.at(counts), counts) <= micros;
  }

  private static double busiest(List<Group> groups, List<Integer> counts) {
    return IntStream.range(0, groups.size())
        .mapToDouble(group -> groups.get(group).load(counts.get(group)))
        .max()
        .orElse(0);
  }

  private static Allocation allocation(List<Group> groups, List<Integer> counts) {
    long pods =
        IntStream.range(0, groups.size())
            .mapToLong(group -> (long) counts.get(group) * groups.get(group).pods())
            .sum();
    return new Allocation(counts, busiest(groups, counts), pods);
  }

  private static int stuck(List<Group> groups, Allocation allocation) {
    int stuck = 0;
    for (int i = 0; i < groups.size(); i++) {
      Group group = groups.get(i);
      boolean busy = group.load(allocation.counts().get(i)) >= AS_BUSY * allocation.micros();
      stuck += busy && group.most() == 1 ? 1 : 0;
    }
    return stuck;
  }
}

package dev.dedalus.cost;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Divides pods among groups of equal nodes, so that the highest load of any node is minimal.
 *
 * <p>With c nodes, a node of group i has the load {@code load_i(c)}, which falls with c. For a
 * bound L, the group needs the least c with {@code load_i(c) <= L}, and a greater L never needs
 * more pods. The optimal L is one of the values {@code load_i(c)}. It is therefore enough to find
 * the greatest feasible c of each group, and to take the least of those loads.
 */
public final class WaterFilling {
  /** The limit on the nodes of a group, which is the number of key slots. */
  public static final int MOST = 4096;

  private final List<Group> groups;

  private WaterFilling(List<Group> groups) {
    this.groups = groups;
  }

  /**
   * Nodes that share their work.
   *
   * @param micros the CPU time per request if the group has one node
   * @param eachMicros the part of that time which every node pays in full
   * @param skew the busiest node's share of the rest, relative to an even share; at least 1
   * @param pods the pods for each further node, such as three for a partition of three instances
   * @param least the minimum number of nodes, at least 1
   * @param most the maximum number of nodes, at least {@code least}
   */
  public record Group(
      double micros, double eachMicros, double skew, int pods, int least, int most) {
    /** Returns the CPU time per request of the busiest node, in microseconds. */
    public double load(int count) {
      double shared = micros - eachMicros;
      return count == 1 ? micros : eachMicros + Math.min(shared, shared * skew / count);
    }

    /**
     * Returns the total CPU time per request that this many nodes add to the shared work, in
     * microseconds.
     */
    public double moreMicros(int count) {
      return eachMicros * pods * count;
    }
  }

  /**
   * The number of nodes in each group.
   *
   * @param counts in the order of the groups
   * @param micros the load of the busiest node
   * @param pods the total
   */
  public record Allocation(List<Integer> counts, double micros, long pods) {
    public Allocation {
      counts = List.copyOf(counts);
    }

    /** Returns the total CPU time per request that all nodes add to the shared work. */
    public double moreMicros(List<Group> groups) {
      return IntStream.range(0, groups.size())
          .mapToDouble(i -> groups.get(i).moreMicros(counts.get(i)))
          .sum();
    }
  }

  /**
   * Minimizes the load of the busiest node within a pod budget, and uses the fewest pods that reach
   * that load.
   *
   * @param enough the load below which no further pod is added
   * @return empty if the minimum counts exceed the budget
   */
  public static Optional<Allocation> fill(List<Group> groups, long pods, double enough) {
    return new WaterFilling(groups).fill(pods, enough);
  }

  private Optional<Allocation> fill(long pods, double enough) {
    double start = 0;
    long fewest = 0;
    for (Group group : groups) {
      start = Math.max(start, group.load(group.least()));
      fewest += (long) group.least() * group.pods();
    }
    if (fewest > pods) {
      return Optional.empty();
    }
    double least = start;
    for (Group group : groups) {
      least = Math.min(least, leastOf(group, pods, start));
    }
    return reach(Math.max(least, enough));
  }

  /**
   * Returns the lowest load of one group that the budget allows, or {@code start} if there is none.
   */
  private double leastOf(Group group, long pods, double start) {
    int low = group.least() - 1;
    int high = group.most();
    while (low < high) {
      int middle = low + (high - low + 1) / 2;
      if (suffice(pods, group.load(middle))) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low < group.least() ? start : group.load(low);
  }

  private boolean suffice(long pods, double micros) {
    return reach(micros).filter(allocation -> allocation.pods() <= pods).isPresent();
  }

  private Optional<Allocation> reach(double micros) {
    List<Integer> counts = new ArrayList<>();
    double busiest = 0;
    long pods = 0;
    for (Group group : groups) {
      int count = count(group, micros);
      if (count > group.most()) {
        return Optional.empty();
      }
      counts.add(count);
      busiest = Math.max(busiest, group.load(count));
      pods += (long) count * group.pods();
    }
    return Optional.of(new Allocation(counts, busiest, pods));
  }

  /** Returns the fewest nodes whose load is within the bound, or the group's maximum plus one. */
  private static int count(Group group, double micros) {
    int low = group.least();
    int high = group.most() + 1;
    while (low < high) {
      int middle = low + (high - low) / 2;
      if (group.load(middle) <= micros) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}

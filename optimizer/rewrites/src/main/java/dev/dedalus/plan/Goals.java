package dev.dedalus.plan;

import dev.dedalus.rewrite.Step;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The goals and limits of a plan.
 *
 * @param throughputPerSecond requests per second
 * @param maxPods the limit on pods, routers included
 * @param maxCpu the limit on the cores in use at the predicted throughput
 * @param maxAddedHops the limit on the message delays that rewrites add to a request
 * @param entry the first receiver of requests
 * @param routersMin at least 1
 * @param routersMax at least {@code routersMin}
 * @param disabled the names of rewrites that must not be used
 * @param shards the allowed numbers of shards
 */
public record Goals(
    OptionalDouble throughputPerSecond,
    OptionalInt maxPods,
    OptionalDouble maxCpu,
    OptionalInt maxAddedHops,
    Entry entry,
    int routersMin,
    int routersMax,
    SortedSet<String> disabled,
    ShardBounds shards) {
  private static final int ROUTERS_MOST = 100;

  public Goals {
    disabled = Collections.unmodifiableSortedSet(new TreeSet<>(disabled));
  }

  /** Creates goals that allow any number of shards. */
  public Goals(
      OptionalDouble throughputPerSecond,
      OptionalInt maxPods,
      OptionalDouble maxCpu,
      OptionalInt maxAddedHops,
      Entry entry,
      int routersMin,
      int routersMax,
      SortedSet<String> disabled) {
    this(
        throughputPerSecond,
        maxPods,
        maxCpu,
        maxAddedHops,
        entry,
        routersMin,
        routersMax,
        disabled,
        ShardBounds.ANY);
  }

  /**
   * No goal. The plan has one router, which sends requests directly to the parts that read them.
   */
  public static final Goals NONE =
      new Goals(
          OptionalDouble.empty(),
          OptionalInt.empty(),
          OptionalDouble.empty(),
          OptionalInt.empty(),
          Entry.ROUTERS,
          1,
          1,
          new TreeSet<>());

  /** Returns these goals with exactly this many routers. */
  public Goals withRouters(int routers) {
    Copy copy = new Copy();
    copy.routersMin = routers;
    copy.routersMax = routers;
    return copy.build();
  }

  /** Returns these goals with as many routers as are useful. */
  public Goals withRoutersAsNeeded() {
    Copy copy = new Copy();
    copy.routersMax = Math.max(routersMax, ROUTERS_MOST);
    return copy.build();
  }

  /** Returns these goals with another throughput, or none, and another limit on pods. */
  public Goals within(OptionalDouble throughput, int pods) {
    Copy copy = new Copy();
    copy.throughputPerSecond = throughput;
    copy.maxPods = OptionalInt.of(pods);
    return copy.build();
  }

  /** Returns these goals with other bounds on the number of shards. */
  public Goals withShards(ShardBounds bounds) {
    Copy copy = new Copy();
    copy.shards = bounds;
    return copy.build();
  }

  /** Returns these goals with further rewrites disabled. */
  public Goals disabling(List<String> rewrites) {
    Copy copy = new Copy();
    copy.disabled.addAll(rewrites);
    return copy.build();
  }

  /** Returns these goals without the limits on pods and cores. */
  public Goals withoutBudget() {
    Copy copy = new Copy();
    copy.maxPods = OptionalInt.empty();
    copy.maxCpu = OptionalDouble.empty();
    return copy.build();
  }

  /** The first receiver of requests. */
  public enum Entry {
    /** The parts that read the requests. */
    ROUTERS,
    /** A relay, which is the rest of the component and only forwards them. */
    RELAY
  }

  /** The components that a copy can change. The others come from this record. */
  private final class Copy {
    OptionalDouble throughputPerSecond = throughputPerSecond();
    OptionalInt maxPods = maxPods();
    OptionalDouble maxCpu = maxCpu();
    int routersMin = routersMin();
    int routersMax = routersMax();
    ShardBounds shards = shards();
    final SortedSet<String> disabled = new TreeSet<>(disabled());

    Goals build() {
      return new Goals(
          throughputPerSecond,
          maxPods,
          maxCpu,
          maxAddedHops,
          entry,
          routersMin,
          routersMax,
          disabled,
          shards);
    }
  }

  /** Returns the steps that every plan needs: none, or the sharding of the stored data. */
  public List<Step> requiredSteps() {
    return shards.min() == 1 ? List.of() : List.of(Step.sharding(shards.min()));
  }
}

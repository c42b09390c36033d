package dev.dedalus.operator.scale;

import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.scale.LoadHistory.Point;
import dev.dedalus.operator.validate.ScalingTarget;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Makes one decision for an autoscaled protocol. A target has no headroom of its own, because the
 * planner keeps every node below 70% at its target.
 */
record ScalingPolicy(
    RunningPlan plan, ProtocolLoad load, LoadHistory history, GrowthMemory memory) {
  /** The fraction of a storage quota from which growing data gets more partitions. */
  static final double FULL = 0.7;

  /** The target falls only if the demand is below this fraction of it. */
  private static final double SHRINK_BELOW = 0.6;

  /**
   * A plan for a fraction of the throughput has about that fraction of the partitions, or half as
   * many after rounding. Their data should then use at most 80% of the storage quota.
   */
  private static final double DATA_MARGIN = 2 / 0.8;

  /**
   * Decides.
   *
   * @param chosen the latest target, which is a proposal until the running plan has it
   */
  Scaling decide(ScalingTarget chosen, Optional<MigrationStatus> migration) {
    boolean isProposed = !chosen.equals(plan.target());
    if (isProposed && migration.map(MigrationStatus::blocked).orElse(true) && isObsolete(chosen)) {
      return change(chosen, plan.target(), "the load no longer calls for the proposed plan");
    }
    if (migration.isPresent()) {
      return Scaling.keep(chosen);
    }
    int routers = RouterCount.inPlace(plan, load, history);
    Optional<Scaling> replanned =
        isProposed
            ? Optional.empty()
            : grow(chosen, routers).or(() -> shrink(chosen)).or(() -> rehome(chosen, routers));
    return replanned.orElseGet(() -> resize(chosen, routers));
  }

  private boolean isObsolete(ScalingTarget proposed) {
    if (proposed.withHomes(0).equals(plan.target().withHomes(0))) {
      return proposed.homes() > plan.target().homes() ? history.isCalm() : !load.isCalm();
    }
    if (proposed.throughput() >= plan.target().throughput()) {
      return history.isUnsaturated() && load.fullness() < FULL;
    }
    return !load.isCalm()
        || plan.demand(load) * RouterCount.UTILIZATION > proposed.throughput() * PodLoad.BUSY;
  }

  private Optional<Scaling> grow(ScalingTarget chosen, int routers) {
    Optional<PodLoad> saturated =
        load.saturatedNode()
            .filter(node -> plan.hotKeyShare(node, load).isEmpty() && !memory.isFutile(load));
    Optional<PodLoad> cause = saturated.or(this::overfullNode);
    if (cause.isEmpty() || plan.capacity() == 0) {
      return Optional.empty();
    }
    PodLoad node = cause.get();
    ScalingTarget larger =
        new ScalingTarget(
            Math.max(chosen.throughput(), Math.ceil(plan.capacity())),
            plan.shardsAfterSplit(),
            Math.min(routers, RouterCount.afterGrowth(load)),
            0,
            saturated
                .map(one -> new MeasuredCosts(plan, load, one).forTarget())
                .orElse(chosen.factors()));
    if (larger.throughput() == chosen.throughput()
        && larger.shardsMax() == chosen.shardsMax()
        && larger.factors().equals(chosen.factors())) {
      // The planner has already found no larger plan within the bounds of the spec.
      return Optional.empty();
    }
    memory.grew(plan, load);
    String why =
        saturated.isPresent()
            ? format("%s is saturated at %,.0f requests/s", node.name(), load.perSecond())
            : format("%s uses %.0f%% of a storage quota", node.name(), 100 * node.fullness());
    return Optional.of(change(chosen, larger, why));
  }

  /** A node retains its log for a peer that is down, so only a complete protocol counts. */
  private Optional<PodLoad> overfullNode() {
    boolean maySplit =
        plan.isShardable()
            && load.isComplete()
            && history.isDataGrowing()
            && !memory.isFutileForData();
    return load.fullestNode().filter(node -> maySplit && node.fullness() >= FULL);
  }

  private Optional<Scaling> shrink(ScalingTarget chosen) {
    double perSecond = history.peak(Point::perSecond);
    if (!history.isCalm()
        || plan.pods() <= plan.range().minPods()
        || memory.hasSaturated(perSecond)) {
      return Optional.empty();
    }
    double dataFloor = plan.capacity() * history.peak(Point::fullness) * DATA_MARGIN;
    double floor = Math.max(1, dataFloor);
    if (Math.max(history.peak(Point::demand), floor)
        >= SHRINK_BELOW * Math.min(chosen.throughput(), plan.capacity())) {
      return Optional.empty();
    }
    double demand = history.recentPeak(Point::demand);
    double enough = Math.ceil(Math.max(demand, floor));
    String why =
        format(
            "for %d minutes, the nodes used at most %.0f%% of their CPU, at up to %,.0f requests/s",
            LoadHistory.LENGTH.toMinutes(), 100 * demand / plan.capacity(), perSecond);
    int routers = RouterCount.enough(plan, history);
    ScalingTarget smaller = new ScalingTarget(enough, plan.shards(), routers, 0, chosen.factors());
    return Optional.of(change(chosen, smaller, why));
  }

  /** Only a migration changes the number of homes, so routers are first added in place. */
  private Optional<Scaling> rehome(ScalingTarget chosen, int routers) {
    int homes;
    if (routers != plan.routers()) {
      return Optional.empty();
    } else if (plan.hasSaturatedHome(load)) {
      homes = routers;
    } else if (history.isCalm() && 2 * RouterCount.enough(plan, history) <= chosen.homes()) {
      homes = RouterCount.enough(plan, history);
    } else {
      return Optional.empty();
    }
    String message =
        format(
            "the routers use %.0f%% of their CPU at %,.0f requests/s, so a new plan spreads the"
                + " idempotency keys over %d of them",
            100 * load.busyRouters() / routers, load.perSecond(), homes);
    return Optional.of(
            new Scaling(
                chosen.withHomes(homes), OptionalInt.empty(), event(homes > plan.homes(), message)))
        .filter(_ -> homes != chosen.homes());
  }

  private Scaling resize(ScalingTarget chosen, int routers) {
    if (routers == plan.routers()) {
      return Scaling.keep(chosen);
    }
    String message =
        format(
            "the routers use %.0f%% of their CPU at %,.0f requests/s, so their number changes from"
                + " %d to %d",
            100 * load.busyRouters() / plan.routers(), load.perSecond(), plan.routers(), routers);
    return new Scaling(chosen, OptionalInt.of(routers), event(routers > plan.routers(), message));
  }

  private static Scaling change(ScalingTarget from, ScalingTarget to, String why) {
    String message =
        format(
            "%s, so the planner's target changes from %,.0f to %,.0f (predicted requests/s, not"
                + " measured)",
            why, from.throughput(), to.throughput());
    return new Scaling(
        to, OptionalInt.empty(), event(to.throughput() >= from.throughput(), message));
  }

  private static Optional<ProtocolEvent> event(boolean hasRisen, String message) {
    return Optional.of(
        new ProtocolEvent(hasRisen ? EventReason.LoadRose : EventReason.LoadFell, message));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}

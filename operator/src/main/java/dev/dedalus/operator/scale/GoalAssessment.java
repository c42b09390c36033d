package dev.dedalus.operator.scale;

import dev.dedalus.crds.status.Reason;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Compares one load with the spec's goal, which is either a throughput or, with autoscaling, the
 * load itself.
 *
 * @param isGrowing whether the autoscaler has asked for a plan that does not run yet
 * @param isFutile whether more nodes have already failed to help under this load
 */
record GoalAssessment(RunningPlan plan, ProtocolLoad load, boolean isGrowing, boolean isFutile) {
  /** The largest value of {@code spec.access.routers.max}. */
  private static final int ROUTERS_MAX = 100;

  /** Returns the finding; empty if pods are missing or compiling, and nothing else is evident. */
  Optional<GoalReport> report() {
    if (goal().isPresent() && capacityMin() >= goal().getAsDouble()) {
      String figures = format("the pods can serve at least %,.0f requests/s", capacityMin());
      return Optional.of(
          finding(
              Reason.CapacitySufficient, "measurements confirm spec.goals.throughput", figures));
    }
    return load.saturatedNode()
        .map(this::ofNode)
        .or(() -> load.saturatedRouter().map(this::ofRouter))
        .or(this::impairment)
        .or(() -> Optional.of(ofCalmLoad()).filter(_ -> load.isCalm()));
  }

  private OptionalDouble goal() {
    Double goal = plan.valid().spec().goals().throughput();
    return goal == null ? OptionalDouble.empty() : OptionalDouble.of(goal);
  }

  /** Larger steps cost less per request, so the rate at full utilization is a lower bound. */
  private double capacityMin() {
    double utilization =
        ProtocolLoad.busiest(load.pods().stream()).map(PodLoad::utilization).orElse(0.0);
    boolean dependsOnCpu = load.isComplete() && impairment().isEmpty() && utilization > 0;
    return dependsOnCpu ? load.perSecond() / utilization : load.perSecond();
  }

  private GoalReport ofNode(PodLoad node) {
    String bottleneck = "a node of " + node.part() + " is saturated";
    OptionalDouble hot = plan.hotKeyShare(node, load);
    if (hot.isPresent()) {
      return finding(
          Reason.HotKey,
          bottleneck + ", and a split would not divide its requests; spread them over more keys",
          format(
              "%s, and one partition would keep %.0f%% of them",
              figures(node), 100 * hot.getAsDouble()));
    }
    if (isFutile) {
      return finding(
          Reason.ScalingIneffective,
          bottleneck
              + ", and more nodes did not raise the throughput, so the autoscaler waits for the"
              + " load to change; look for expensive requests on few keys",
          figures(node));
    }
    return finding(Reason.NodesSaturated, bottleneck + "; " + nodeRemedy(node), figures(node));
  }

  private String nodeRemedy(PodLoad node) {
    if (isGrowing) {
      return "the autoscaler has asked for a larger plan";
    }
    String limit = node.cores() < 1 ? "raise its CPU limit, or " : "";
    if (goal().isPresent()) {
      return limit
          + format(
              "replace spec.goals.throughput with autoscale, or with a maxPods above %d",
              plan.pods());
    }
    return "the planner finds no faster plan within spec.goals.autoscale, so "
        + limit
        + (plan.shardsAfterSplit() > plan.range().shardsLimit() && plan.isShardable()
            ? "raise maxShards"
            : "raise maxPods if the program can use more pods");
  }

  private GoalReport ofRouter(PodLoad router) {
    double growth = goal().orElse(load.perSecond()) / Math.max(1, load.perSecond());
    int needed =
        (int)
            Math.min(ROUTERS_MAX, Math.ceil(growth * load.busyRouters() / RouterCount.UTILIZATION));
    if (needed <= load.routers().count()) {
      return finding(
          Reason.RoutersSaturated,
          "a router is saturated while others have room; spread the requests over more"
              + " connections",
          figures(router));
    }
    return finding(
        Reason.RoutersSaturated,
        "the routers are saturated; " + routerRemedy(needed),
        format("%s, and %d routers are needed", figures(router), needed));
  }

  private String routerRemedy(int needed) {
    int allowed = plan.valid().goals().routersMax();
    if (goal().isPresent()) {
      return "raise spec.access.routers.min" + (needed > allowed ? " and max" : "");
    }
    if (plan.routers() < RouterCount.limit(plan)) {
      return "the autoscaler is adding routers";
    }
    return plan.routers() >= allowed
        ? "raise spec.access.routers.max"
        : "raise spec.goals.autoscale.maxPods";
  }

  private Optional<GoalReport> impairment() {
    return first(PodLoad.State.STARVED)
        .map(node ->
            finding(
                Reason.CpuStarved,
                "a node waits for a core of its host; raise the CPU request of its pod",
                figures(node)))
        .or(() ->
            first(PodLoad.State.SLOW_DISK)
                .map(node ->
                    finding(
                        Reason.SlowDisk,
                        "a node mostly waits for slow fsyncs; use faster volumes",
                        figures(node))))
        .or(() ->
            Optional.of(
                    finding(
                        Reason.RequestsFailing,
                        "routers reject requests or time out although no pod is saturated",
                        ""))
                .filter(_ -> load.hasLostRequests()));
  }

  private Optional<PodLoad> first(PodLoad.State state) {
    return load.pods().stream().filter(pod -> pod.state() == state).findFirst();
  }

  private GoalReport ofCalmLoad() {
    return goal().isPresent()
        ? finding(Reason.LoadTooLow, "the load is too low to confirm spec.goals.throughput", "")
        : finding(Reason.KeepingUp, "no pod is saturated", "");
  }

  private GoalReport finding(Reason reason, String summary, String figures) {
    boolean lacksKeys = plan.isShardable() && load.keys().isEmpty();
    return new GoalReport(
        reason,
        summary + (lacksKeys ? "; detecting hot keys needs a newer node image" : ""),
        figures);
  }

  private String figures(PodLoad pod) {
    return format(
        "%s used %.0f%% of its CPU while the protocol served %,.0f requests/s",
        pod.name(), 100 * pod.utilization(), load.perSecond());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}

package dev.dedalus.operator.scale;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.ShardingClaim;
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
    if (load.exceedsQuota()) {
      return Optional.of(ofFullStorage());
    }
    if (goal().isPresent() && capacityMin() >= goal().getAsDouble()) {
      String figures = format("the pods can serve at least %,.0f requests/s", capacityMin());
      return Optional.of(
          new GoalReport(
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

  private GoalReport ofFullStorage() {
    return new GoalReport(
        Reason.StorageFull,
        "routers reject requests with 507; "
            + (isGrowing
                ? "the autoscaler has asked for a larger plan"
                : "raise the nodes' memory limit or volume size, or replace idempotency keys with sessions"),
        load.fullestNode()
            .map(node ->
                format(
                    "%s used %.0f%% of a storage quota or of the budget for stored answers",
                    node.name(), 100 * node.fullness()))
            .orElse(""));
  }

  private GoalReport ofNode(PodLoad node) {
    String bottleneck = "a node of " + node.part() + " is saturated";
    OptionalDouble hot = plan.hotKeyShare(node, load);
    if (hot.isPresent()) {
      return new GoalReport(
          Reason.HotKey,
          bottleneck + ", and a split would not divide its requests; spread them over more keys",
          format(
              "%s, and one partition would keep %.0f%% of them",
              figures(node), 100 * hot.getAsDouble()));
    }
    if (isFutile) {
      return new GoalReport(
          Reason.ScalingIneffective,
          bottleneck
              + ", and more nodes did not raise the throughput, so the autoscaler waits for the"
              + " load to change; look for expensive requests on few keys",
          figures(node));
    }
    return new GoalReport(
        Reason.NodesSaturated, bottleneck + "; " + nodeRemedy(node), figures(node) + patch(node));
  }

  /** Returns the merge patch with which the planner sizes the pods for a fixed goal, or nothing. */
  private String patch(PodLoad node) {
    CostFactors measured = new MeasuredCosts(plan, load, node).forSpec();
    if (goal().isEmpty() || measured.byName().equals(plan.valid().spec().plan().costFactors())) {
      return "";
    }
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode spec = patch.putObject("spec");
    measured.byName().forEach(spec.putObject("plan").putObject("costFactors")::put);
    if (routersNeeded() >= plan.valid().goals().routersMax()) {
      // Each router also pays for its connections to the added nodes.
      spec.putObject("access")
          .putObject("routers")
          .put("max", Math.min(ROUTERS_MAX, 2 * routersNeeded()));
    }
    return "; the patch " + patch + " plans with the measured costs";
  }

  private String nodeRemedy(PodLoad node) {
    if (isGrowing) {
      return "the autoscaler has asked for a larger plan";
    }
    String limit = node.cores() < 1 ? "raise its CPU limit, or " : "";
    if (goal().isPresent()) {
      return limit + "set spec.plan.costFactors, or replace spec.goals.throughput with autoscale";
    }
    if (routersNeeded() > plan.valid().goals().routersMax()) {
      return "the routers could not serve more nodes, so raise spec.access.routers.max";
    }
    if (plan.valid().program().hasUnacceptedKeys()) {
      return "the planner adds no shards, so " + limit + ShardingClaim.REMEDY;
    }
    return "the planner finds no faster plan within spec.goals.autoscale, so "
        + limit
        + (plan.shardsAfterSplit() > plan.range().shardsLimit() && plan.isShardable()
            ? "raise maxShards"
            : "raise maxPods if the program can use more pods");
  }

  private int routersNeeded() {
    double growth = goal().orElse(load.perSecond()) / Math.max(1, load.perSecond());
    return (int)
        Math.min(ROUTERS_MAX, Math.ceil(growth * load.busyRouters() / RouterCount.UTILIZATION));
  }

  private GoalReport ofRouter(PodLoad router) {
    if (plan.hasSaturatedHome(load)) {
      return new GoalReport(
          Reason.RoutersSaturated,
          "requests with idempotency keys saturate the routers with which the plan started; "
              + (goal().isPresent()
                  ? "mark these requests as keyed in spec.workload"
                  : "the autoscaler spreads the keys over more routers"),
          figures(router));
    }
    int needed = routersNeeded();
    if (needed <= load.routers().count()) {
      return new GoalReport(
          Reason.RoutersSaturated,
          "a router is saturated while others have room; spread the requests over more"
              + " connections",
          figures(router));
    }
    return new GoalReport(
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
            new GoalReport(
                Reason.CpuStarved,
                "a node waits for a core of its host; raise the CPU request of its pod",
                figures(node)))
        .or(() ->
            first(PodLoad.State.SLOW_DISK)
                .map(node ->
                    new GoalReport(
                        Reason.SlowDisk,
                        "a node mostly waits for slow fsyncs; use faster volumes",
                        figures(node))))
        .or(() ->
            Optional.of(
                    new GoalReport(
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
        ? new GoalReport(
            Reason.LoadTooLow, "the load is too low to confirm spec.goals.throughput", "")
        : new GoalReport(Reason.KeepingUp, "no pod is saturated", "");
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

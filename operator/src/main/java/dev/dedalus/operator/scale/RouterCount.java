package dev.dedalus.operator.scale;

import dev.dedalus.operator.scale.LoadHistory.Point;

/** Chooses the number of routers from their CPU use. The nodes of the plan stay as they are. */
final class RouterCount {
  /** The utilization for which routers are added. The planner uses the same value for nodes. */
  static final double UTILIZATION = 0.7;

  /** Routers are removed only if the others stay below this utilization. */
  private static final double UTILIZATION_AFTER_REMOVAL = 0.55;

  private RouterCount() {}

  /** Returns the number of routers that the running plan should have. */
  static int inPlace(RunningPlan plan, ProtocolLoad load, LoadHistory history) {
    int routers = plan.routers();
    if (load.routers().count() != routers) {
      return routers;
    }
    if (load.saturatedRouter().isPresent()) {
      // Routers that have not received their share of the connections yet count as free capacity.
      return Math.max(routers, Math.min(forLoad(load), limit(plan)));
    }
    if (!history.isCalm()) {
      return routers;
    }
    int floor = Math.max(plan.homes(), plan.range().minPods() - plan.nodes());
    return Math.min(routers, Math.max(floor, enough(plan, history)));
  }

  /** Returns the number of routers that an evenly spread load needs. */
  static int forLoad(ProtocolLoad load) {
    return (int) Math.ceil(load.busyRouters() / UTILIZATION);
  }

  /** Returns the number of routers for the rate that the nodes can serve after they have grown. */
  static int afterGrowth(ProtocolLoad load) {
    return Math.max(1, (int) Math.ceil(load.busyRouters() / UTILIZATION / UTILIZATION));
  }

  /** Returns the largest number of routers that the spec allows beside the running nodes. */
  static int limit(RunningPlan plan) {
    return Math.min(plan.valid().goals().routersMax(), plan.range().maxPods() - plan.nodes());
  }

  /** Returns the smallest number of routers that suffices for every load of the history. */
  static int enough(RunningPlan plan, LoadHistory history) {
    int needed =
        (int) Math.ceil(history.recentPeak(Point::busyRouters) / UTILIZATION_AFTER_REMOVAL);
    return Math.min(plan.routers(), Math.max(plan.valid().goals().routersMin(), needed));
  }
}

package dev.dedalus.operator.scale;

import dev.dedalus.cost.CostFactors;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives cost factors from a load that saturates a node. Those of nodes never fall, because a
 * component with little load may need its partitions for its data.
 */
record MeasuredCosts(RunningPlan plan, ProtocolLoad load, PodLoad saturated) {
  private static final double MICROS_PER_SECOND = 1e6;

  /** Returns the values for {@code spec.plan.costFactors} that predict the measured rate. */
  CostFactors forSpec() {
    CostFactors current = CostFactors.from(plan.valid().spec().plan().costFactors());
    return corrected(current, load.perSecond());
  }

  /**
   * Returns the factors for the autoscaler's target. They leave the predicted capacity of the nodes
   * as it is, so the target keeps its unit, and stays valid when the factors are discarded.
   */
  CostFactors forTarget() {
    return corrected(plan.target().factors(), plan.capacity() * saturated.utilization());
  }

  /** A pod that compiles, or waits for a core or a disk, says nothing about its costs. */
  private CostFactors corrected(CostFactors current, double perSecond) {
    if (perSecond <= 0
        || !load.pods().stream()
            .allMatch(pod -> pod.isSaturated() || pod.state() == PodLoad.State.NORMAL)) {
      return current;
    }
    double micros = MICROS_PER_SECOND / perSecond;
    List<CostFactors.Measured> measured = new ArrayList<>();
    // A router pays for each request, so it needs no more load to show its costs.
    measured.add(
        new CostFactors.Measured(
            CostFactors.ROUTER,
            micros * load.busyRouters() / plan.routers(),
            plan.content().routerLoadMicrosPerRequest(),
            true));
    load.nodes()
        .forEach(node ->
            plan.part(node)
                .ifPresent(part ->
                    measured.add(
                        new CostFactors.Measured(
                            part.component(),
                            Math.max(micros * node.utilization(), part.loadMicrosPerRequest()),
                            part.loadMicrosPerRequest(),
                            node.isSaturated()))));
    return current.corrected(measured);
  }
}

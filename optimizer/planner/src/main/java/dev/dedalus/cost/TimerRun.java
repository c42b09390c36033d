package dev.dedalus.cost;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.simulation.network.Cardinalities;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the work that periodic timers cause in a network without requests. */
final class TimerRun {
  /** Only the shortest periods are measured. */
  private static final int PERIODS_MAX = 8;

  private TimerRun() {}

  /**
   * Fires all timers of each period once, and returns the counts by period in milliseconds. It
   * stops at a firing that does not end.
   *
   * @param network a quiet network, with the rows that the workload has left
   */
  static SortedMap<Long, Cardinalities> count(
      Placement placement, SimulatedNetwork network, Runnable beforeStep) {
    SortedMap<Long, Cardinalities> counts = new TreeMap<>();
    // This firing completes the work that requests have left for a timer.
    network.armTimers(1);
    boolean quiet = settle(network, beforeStep);
    for (var period : timers(placement).entrySet()) {
      if (!quiet || counts.size() == PERIODS_MAX) {
        break;
      }
      network.resetCounts();
      period
          .getValue()
          .forEach(timer -> network.fire(timer.node(), new Fact(timer.name(), Row.EMPTY)));
      quiet = settle(network, beforeStep);
      counts.put(period.getKey(), new Cardinalities(1, network.cardinalities().nodes()));
    }
    return counts;
  }

  private static boolean settle(SimulatedNetwork network, Runnable beforeStep) {
    try {
      return network.runInTurns(beforeStep);
    } catch (StepException | FunctionException | SimulationBudget.ExhaustedException _) {
      // The requests have been measured, which is enough for a plan.
      return false;
    }
  }

  private record Timer(NodeValue node, String name) {}

  private static SortedMap<Long, Set<Timer>> timers(Placement placement) {
    SortedMap<Long, Set<Timer>> timers = new TreeMap<>();
    for (PhysicalNode node : placement.nodes()) {
      DeclaredTimers.of(placement, placement.part(node.part()))
          .filter(timer -> timer.after().isEmpty())
          .forEach(timer ->
              timers
                  .computeIfAbsent(
                      timer.periodMillis() + timer.jitterMillis() / 2, _ -> new LinkedHashSet<>())
                  .add(new Timer(node.logical(), timer.name())));
    }
    return timers;
  }
}

package dev.dedalus.cost;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.RouterSignals;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Relation;
import dev.dedalus.simulation.CompiledPlacement;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.ExecutionListener;
import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.RoundScheduler;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.TimerPeriods;
import dev.dedalus.simulation.network.Cardinalities;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A simulated placement in which nothing fails. Messages take no time, and timers fire in the order
 * of their deadlines. It tells the work of requests from what periodic timers do anyway.
 */
final class HealthyCluster {
  /** Only the shortest periods are measured. */
  private static final int PERIODS_MAX = 8;

  /** The steps after which a network that still has messages in flight counts as endless. */
  private static final long STEPS_MAX = 20_000;

  /** The share of the budget that one wait may use, and the share after which none begins. */
  private static final double WAIT_BUDGET = 0.1;

  private static final double WAITS_BUDGET = 0.6;

  private static final long SEED = 20;
  private static final long KEYED = -1;

  final Execution execution;

  private final SimulatedNetwork network;
  private final SimulationBudget budget;
  private final RoundScheduler scheduler;
  private final Runnable beforeStep;
  private final boolean readsClock;

  /** What the periodic timers have caused since the counts were reset, by period. */
  private final Map<Long, Cardinalities> timed = new HashMap<>();

  private final Map<Long, Long> firings = new HashMap<>();
  private final List<PhysicalNode> mayLead;
  private boolean isCounting;

  /** An armed timer of a process. */
  private record Armed(SimulatedProcess process, NodeTimers.Timer timer) {
    /** The mean period of a periodic timer, or {@link #KEYED}. */
    long period() {
      return timer.isPeriodic() ? timer.periodMillis() + timer.jitterMillis() / 2 : KEYED;
    }
  }

  /**
   * The counts of a run.
   *
   * @param requests without the work that timers would have done anyway
   * @param timers the counts of one firing of all timers of a period, by period in milliseconds
   */
  record Counts(Cardinalities requests, SortedMap<Long, Cardinalities> timers) {}

  /**
   * Starts all nodes.
   *
   * @param stepBytes the memory that one step may use
   * @param beforeStep can end the run with an exception
   */
  HealthyCluster(
      Placement placement, SimulationBudget budget, long stepBytes, Runnable beforeStep) {
    this.budget = budget;
    this.beforeStep = beforeStep;
    this.mayLead =
        CarryingParts.nodes(placement).stream()
            .filter(node -> RouterSignals.of(placement.part(node.part())).contains(Relation.LEADS))
            .toList();
    this.readsClock = placement.parts().stream().anyMatch(placement::readsClock);
    ExecutionListener listener =
        new ExecutionListener() {
          @Override
          public NetworkListener inShard(Shard shard) {
            return budget;
          }
        };
    this.execution =
        new Execution(
            new CompiledPlacement(placement),
            1,
            SimulationSettings.of(SEED).withFixedBudget(stepBytes),
            TimerPeriods.DECLARED,
            listener);
    this.network = execution.network().networks().getFirst();
    this.scheduler =
        new RoundScheduler(
            execution, new SplittableRandom(SEED), RoundScheduler.Order.IN_TURNS, 0, beforeStep);
  }

  /** Delivers all messages, unless the nodes keep sending more. */
  void drain() {
    scheduler.run(STEPS_MAX);
  }

  /** Whether no message is in flight. */
  boolean isQuiet() {
    return scheduler.isQuiet();
  }

  /**
   * Lets time pass until a condition holds. A timer whose firing has changed nothing is skipped
   * until the state changes, so that a short period does not keep a long one out of reach.
   *
   * @param instants the limit on the instants at which timers fire
   */
  void await(BooleanSupplier condition, long millis, int instants) {
    long endMillis = execution.nowMillis() + millis;
    double budgetMax = Math.min(budget.used() + WAIT_BUDGET, WAITS_BUDGET);
    Set<Armed> idle = new HashSet<>();
    for (int i = 0;
        i < instants && isQuiet() && budget.used() < budgetMax && !condition.getAsBoolean();
        i++) {
      List<Armed> armed = armed();
      List<Armed> due =
          earliest(
              armed.stream()
                  .filter(one -> !idle.contains(one) && one.timer().dueMillis() <= endMillis)
                  .toList());
      if (due.isEmpty()) {
        return;
      }
      execution.elapse(Math.max(0, due.getFirst().timer().dueMillis() - execution.nowMillis()));
      long before = execution.progressHash();
      fireAndCount(due);
      if (readsClock || before != execution.progressHash() || !armed.equals(armed())) {
        idle.clear();
      } else {
        idle.addAll(due);
      }
    }
  }

  /** Returns the timers that fire next, which all have one deadline and one period. */
  private static List<Armed> earliest(List<Armed> timers) {
    Comparator<Armed> order =
        Comparator.comparingLong((Armed one) -> one.timer().dueMillis())
            .thenComparingLong(Armed::period);
    return timers.stream()
        .min(order)
        .map(first -> timers.stream().filter(one -> order.compare(one, first) == 0).toList())
        .orElse(List.of());
  }

  private List<Armed> armed() {
    return execution.processes().stream()
        .flatMap(process -> process.timers.armed().stream().map(timer -> new Armed(process, timer)))
        .toList();
  }

  private void fireAndCount(List<Armed> due) {
    long period = due.getFirst().period();
    if (!isCounting || period == KEYED) {
      fire(due);
      return;
    }
    Cardinalities before = network.cardinalities();
    fire(due);
    timed.merge(
        period,
        network.cardinalities().combine(before, Math::subtractExact),
        (sum, more) -> sum.combine(more, Long::sum));
    firings.merge(period, (long) due.size(), Long::sum);
  }

  private void fire(List<Armed> due) {
    for (SimulatedProcess process : execution.processes()) {
      List<NodeTimers.Timer> own =
          due.stream().filter(one -> one.process().equals(process)).map(Armed::timer).toList();
      // A gate may wait for the acknowledgement of what another timer has just caused.
      if (!own.isEmpty() && !process.scheduling().isOpen()) {
        drain();
      }
      if (!own.isEmpty() && process.scheduling().isOpen()) {
        beforeStep.run();
        execution.step(process, List.of(), own, ManualScheduling.FORGET_ALL);
      }
    }
    drain();
  }

  /** Forgets the counts so far. */
  void beginCounting() {
    network.resetCounts();
    isCounting = true;
  }

  /** Returns all counts since the start, or since {@link #beginCounting}. */
  Cardinalities rawCounts() {
    return network.cardinalities();
  }

  /** Measures the idle timers, and ends the run. */
  Counts finish() {
    Cardinalities requests = rawCounts();
    SortedMap<Long, List<Armed>> periodic =
        armed().stream()
            .filter(one -> one.period() != KEYED)
            .collect(Collectors.groupingBy(Armed::period, TreeMap::new, Collectors.toList()));
    SortedMap<Long, Cardinalities> idle = idleFirings(periodic);
    for (Map.Entry<Long, List<Armed>> timers : periodic.entrySet()) {
      Cardinalities done = timed.get(timers.getKey());
      Cardinalities once = idle.get(timers.getKey());
      if (done != null && once != null) {
        long rounds =
            Math.ceilDiv(firings.getOrDefault(timers.getKey(), 0L), timers.getValue().size());
        // An early firing can do less than the idle one, because tables grow.
        requests =
            requests.combine(
                done.combine(once, (all, one) -> Math.min(all, rounds * one)), Math::subtractExact);
      }
    }
    return new Counts(requests, idle);
  }

  /**
   * Fires the timers of each period twice, and counts the second firing. The first completes the
   * work that requests have left. No time passes, and shorter periods fire first.
   */
  private SortedMap<Long, Cardinalities> idleFirings(SortedMap<Long, List<Armed>> periodic) {
    SortedMap<Long, Cardinalities> counts = new TreeMap<>();
    List<Map.Entry<Long, List<Armed>>> shortest =
        periodic.entrySet().stream().limit(PERIODS_MAX).toList();
    try {
      shortest.stream().takeWhile(_ -> isQuiet()).forEach(period -> fire(period.getValue()));
      shortest.stream()
          .takeWhile(_ -> isQuiet())
          .forEach(period -> {
            // A renewed lease changes rows only if the clock has advanced.
            execution.elapse(1);
            network.resetCounts();
            fire(period.getValue());
            counts.put(period.getKey(), new Cardinalities(1, network.cardinalities().nodes()));
          });
    } catch (StepException | FunctionException | SimulationBudget.ExhaustedException _) {
      // The requests have been measured, which is enough for a plan.
    }
    return counts;
  }

  /** Returns an instance of a component that derives {@code self::leads()}. */
  OptionalInt leaderOf(String component) {
    return mayLead.stream()
        .filter(node ->
            node.component().equals(component)
                && !network.state(node).rows(Relation.LEADS).isEmpty())
        .mapToInt(PhysicalNode::instance)
        .findFirst();
  }
}

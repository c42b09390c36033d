package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.Shard;

/**
 * The settings of a simulated network.
 *
 * @param seed determines every random choice
 * @param maxEvents the number of events after which a run ends, even if it is not quiet
 * @param timerFirings how often each timer of each node fires without being armed
 * @param rowFirings how often a keyed timer fires for each of its rows without being armed
 * @param tracksRows whether {@link SimulatedNetwork#armAll} fires keyed timers
 * @param steps the settings of all nodes at their first start
 * @param clocks the source of {@code self::clock}
 */
public record SimulationSettings(
    long seed,
    long maxEvents,
    int timerFirings,
    int rowFirings,
    boolean tracksRows,
    StepSettings steps,
    SimulatedClocks clocks) {
  /** Creates settings in which keyed timers never fire if {@code rowFirings} is 0. */
  public SimulationSettings(
      long seed, long maxEvents, int timerFirings, int rowFirings, StepSettings steps) {
    this(seed, maxEvents, timerFirings, rowFirings, rowFirings > 0, steps, SimulatedClocks.STOPPED);
  }

  /** Returns settings with 10,000,000 events, 3 firings, and the standard functions and limits. */
  public static SimulationSettings of(long seed) {
    return new SimulationSettings(seed, 10_000_000, 3, 3, StepSettings.STANDARD);
  }

  /** Returns a copy with another limit on events. */
  public SimulationSettings withMaxEvents(long events) {
    Copy copy = new Copy();
    copy.maxEvents = events;
    return copy.build();
  }

  /** Returns a copy in which keyed timers never fire. */
  public SimulationSettings withoutWaiting() {
    Copy copy = new Copy();
    copy.rowFirings = 0;
    copy.tracksRows = false;
    return copy.build();
  }

  /** Returns a copy with another number of firings. */
  public SimulationSettings withTimerFirings(int firings) {
    Copy copy = new Copy();
    copy.timerFirings = firings;
    copy.rowFirings = firings;
    copy.tracksRows = firings > 0;
    return copy.build();
  }

  /**
   * Returns a copy in which timers fire only when they are armed, so that the caller controls time.
   */
  public SimulationSettings withManualTimers() {
    Copy copy = new Copy();
    copy.timerFirings = 0;
    copy.rowFirings = 0;
    copy.tracksRows = true;
    return copy.build();
  }

  /** Returns a copy with a fixed budget for each step, however many arrivals it has. */
  public SimulationSettings withFixedBudget(long heapBytes) {
    StepSettings fixed = steps.withLimits(steps.limits().asFixedBudget().withHeapBytes(heapBytes));
    Copy copy = new Copy();
    copy.steps = fixed;
    return copy.build();
  }

  /** Returns a copy with other clocks. By default they are {@link SimulatedClocks#STOPPED}. */
  public SimulationSettings withClocks(SimulatedClocks other) {
    Copy copy = new Copy();
    copy.clocks = other;
    return copy.build();
  }

  /** Returns a copy for one shard, which has its own seed. */
  SimulationSettings forShard(Shard shard, long shardSeed) {
    Copy copy = new Copy();
    copy.seed = shardSeed;
    copy.steps = steps.withShard(shard);
    return copy.build();
  }

  /** The components that a copy can change. The others come from this record. */
  private final class Copy {
    long seed = seed();
    long maxEvents = maxEvents();
    int timerFirings = timerFirings();
    int rowFirings = rowFirings();
    boolean tracksRows = tracksRows();
    StepSettings steps = steps();
    SimulatedClocks clocks = clocks();

    SimulationSettings build() {
      return new SimulationSettings(
          seed, maxEvents, timerFirings, rowFirings, tracksRows, steps, clocks);
    }
  }
}

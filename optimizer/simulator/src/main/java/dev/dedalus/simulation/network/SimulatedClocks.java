package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Value.NodeValue;

/** The source of {@code self::clock} for all nodes of a simulation. */
@FunctionalInterface
public interface SimulatedClocks {
  /** The wall time at which simulations begin, which is in January 2027. */
  long START_MILLIS = 1_800_000_000_000L;

  /** Clocks that agree and stand still, so that no rule finds that time has passed. */
  SimulatedClocks STOPPED = (_, _) -> new ClockReading(START_MILLIS, 0);

  /** Reads the clock of a logical node, once before each of its steps that has arrivals. */
  ClockReading read(Shard shard, NodeValue node);
}

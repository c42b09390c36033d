package dev.dedalus.simulation;

import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;

/** Observes an {@link Execution}, from the first steps of its nodes on. */
public interface ExecutionListener {
  /** Observes nothing. */
  ExecutionListener NONE = new ExecutionListener() {};

  /** Returns the listener for the network of a shard. */
  default NetworkListener inShard(Shard shard) {
    return NetworkListener.NONE;
  }

  /** Returns the listener for the ticks of a step, which must pass them on to that of the shard. */
  default TickListener ticks(SimulatedProcess process, TickListener ofShard) {
    return ofShard;
  }

  /**
   * A process has evaluated a step.
   *
   * @param changed whether the step has changed its retained rows
   */
  default void evaluated(
      Execution execution,
      SimulatedProcess process,
      List<Fact> arrivals,
      StepResult result,
      boolean changed) {}

  /** A node has crashed in some shard. */
  default void crashed(NodeValue node) {}
}

package dev.dedalus.faults;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulatedClocks;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.Map;

/** The clocks of a {@link FaultyCluster}. They agree and stand still until a test changes them. */
public final class ManualClocks implements SimulatedClocks {
  private final Map<NodeValue, Long> offsetsMillis = new HashMap<>();
  private long elapsedMillis;
  private long roundMillis;

  ManualClocks() {}

  /** Lets time pass on all nodes, including those that are down or frozen. No timer fires. */
  public void advance(long millis) {
    elapsedMillis += millis;
  }

  /** From now on, this much time passes before each round of the cluster. */
  public void advanceEachRound(long millis) {
    roundMillis = millis;
  }

  void beginRound() {
    advance(roundMillis);
  }

  /** Sets how far a node's wall clock is ahead, in every shard. A negative value sets it back. */
  public void offset(NodeValue node, long millis) {
    offsetsMillis.put(node, millis);
  }

  /** Returns the true time, which the nodes without an offset show. */
  public long wallMillis() {
    return START_MILLIS + elapsedMillis;
  }

  @Override
  public ClockReading read(Shard shard, NodeValue node) {
    return new ClockReading(wallMillis() + offsetsMillis.getOrDefault(node, 0L), elapsedMillis);
  }
}

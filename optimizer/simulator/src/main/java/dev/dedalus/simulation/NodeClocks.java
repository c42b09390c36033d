package dev.dedalus.simulation;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulatedClocks;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** The clocks that the nodes of a run read. A correct clock shows the simulated time. */
public final class NodeClocks implements SimulatedClocks {

  private final LongSupplier timerMillis;
  private final Map<NodeValue, Long> offsetMillis = new HashMap<>();
  private long skippedMillis;

  /**
   * Creates correct clocks.
   *
   * @param timerMillis the time by which timers fire
   */
  NodeClocks(LongSupplier timerMillis) {
    this.timerMillis = timerMillis;
  }

  @Override
  public ClockReading read(Shard shard, NodeValue node) {
    return new ClockReading(correctMillis() + offsetMillis.getOrDefault(node, 0L), elapsedMillis());
  }

  /** Returns the time since the start of the run. */
  public long elapsedMillis() {
    return timerMillis.getAsLong() + skippedMillis;
  }

  /** Returns the wall time of a correct clock. */
  public long correctMillis() {
    return START_MILLIS + elapsedMillis();
  }

  /**
   * Returns the wall time of the slowest clock. A service can be that far behind while a server is
   * down.
   */
  public long slowestMillis() {
    return correctMillis() + offsetMillis.values().stream().reduce(0L, Math::min);
  }

  /** Lets time pass without any timer firing, as if all nodes were paused. */
  public void skip(long millis) {
    skippedMillis += millis;
  }

  /** Sets the error of a node's wall clock, and returns whether that has changed it. */
  public boolean setOffset(NodeValue node, long millis) {
    boolean changes = offsetMillis.getOrDefault(node, 0L) != millis;
    if (changes) {
      offsetMillis.put(node, millis);
    }
    return changes;
  }

  /** Returns the nodes whose clock has been wrong at any time. */
  public Set<NodeValue> faulty() {
    return offsetMillis.keySet();
  }
}

package dev.dedalus.cost;

import dev.dedalus.evaluate.LargeValues;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.RowChange;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.List;

/**
 * Bounds the time and the memory of one cost simulation. It counts instead of measuring, so that a
 * program gets the same plan on every host. The limits fit the 128 MiB of the operator's planner.
 */
final class SimulationBudget implements NetworkListener {
  static final long MESSAGES_MAX = 100_000;
  static final long DERIVATIONS_MAX = 5_000_000;

  /**
   * The limit for a service's messages after one wave of requests. Flow control keeps a loop of
   * them within the other limits for a long time.
   */
  static final long BACKGROUND_DERIVATIONS_MAX = 1_000_000;

  /** The limit on retained rows and large values. One step may need as much again. */
  static final long BYTES_MAX = 32L << 20;

  /** The reference evaluator holds a retained row twice. */
  private static final long RETAINED_ROW_BYTES = 512;

  private final NetworkListener next;
  private final LargeValues values = new LargeValues();
  private long messages;
  private long derivations;
  private long derivationsMax = DERIVATIONS_MAX;
  private long bytes;
  private int lastArrivals;

  /** Ends a simulation between two steps. */
  static final class ExhaustedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Creates a budget that passes finished steps and losses on to a listener. */
  SimulationBudget(NetworkListener next) {
    this.next = next;
  }

  /** Throws an {@link ExhaustedException} if a limit has been exceeded. */
  void check() {
    if (messages > MESSAGES_MAX || derivations > derivationsMax || bytes > BYTES_MAX) {
      throw new ExhaustedException();
    }
  }

  /** Returns the largest share of any limit that the simulation has used. */
  double used() {
    return Math.max(
        (double) bytes / BYTES_MAX,
        Math.max((double) messages / MESSAGES_MAX, (double) derivations / DERIVATIONS_MAX));
  }

  void beginBackground() {
    derivationsMax = Math.min(DERIVATIONS_MAX, derivations + BACKGROUND_DERIVATIONS_MAX);
  }

  void endBackground() {
    derivationsMax = DERIVATIONS_MAX;
  }

  void addMessage(List<Value> columns) {
    messages++;
    bytes += values.add(columns);
  }

  /** The number of arrivals of the step that has begun last. */
  int lastArrivals() {
    return lastArrivals;
  }

  @Override
  public TickListener stepping(
      PhysicalNode node, NodeState before, List<Fact> arrivals, StepBatch batch) {
    lastArrivals = arrivals.size() + batch.entries().size();
    return TickListener.NONE;
  }

  @Override
  public void evaluated(PhysicalNode node, boolean first, List<Fact> arrivals, StepResult result) {
    result.sends().forEach(message -> addMessage(message.row().values()));
    // Fewer requests would not shrink the rows with which a node starts.
    if (!first) {
      derivations += result.counts().rows();
      for (RowChange change : result.carried()) {
        bytes += change.sign() * RETAINED_ROW_BYTES + values.add(change.row().values());
      }
    }
  }

  @Override
  public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
    next.stepped(node, arrivals, sends);
  }

  @Override
  public void lost(Message message) {
    next.lost(message);
  }
}

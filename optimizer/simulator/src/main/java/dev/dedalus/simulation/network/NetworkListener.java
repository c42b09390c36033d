package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Set;

/** Receives the events of a simulated network. */
public interface NetworkListener {
  /** Ignores all events. */
  NetworkListener NONE =
      new NetworkListener() {
        @Override
        public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {}

        @Override
        public void lost(Message message) {}
      };

  /**
   * The upstream node of an acknowledged gate has sent batches. The step that produced them is
   * reported next.
   */
  default void handedOver(PhysicalNode before, int batches) {}

  /** The downstream node of an acknowledged gate takes a batch. Its step is reported next. */
  default void applied(PhysicalNode behind, PhysicalNode before) {}

  /** A gate releases the messages of an earlier step. */
  default void released(PhysicalNode node, List<Message> sends) {
    stepped(node, List.of(), sends);
  }

  /**
   * A node is about to take a step. {@link #stepped} follows, unless the step fails.
   *
   * @param arrivals includes the row of {@code self::clock}, which the other methods omit
   * @return the listener for the ticks of that step
   */
  default TickListener stepping(
      PhysicalNode node, NodeState before, List<Fact> arrivals, StepBatch batch) {
    return TickListener.NONE;
  }

  /**
   * A node has evaluated a step. {@link #stepped} follows with the messages that leave.
   *
   * @param first whether it is the first step since the node has started
   */
  default void evaluated(
      PhysicalNode node, boolean first, List<Fact> arrivals, StepResult result) {}

  /**
   * A node has taken a step.
   *
   * @param sends the messages that leave with it
   */
  void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends);

  /**
   * A request or message is lost, because its sender or receiver is down, or by an injected fault.
   */
  void lost(Message message);

  /**
   * A logical node has crashed.
   *
   * @param kept the durable rows of its parts
   */
  default void crashed(NodeValue node, Set<Fact> kept) {}
}

package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.NodeState;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.value.Fact;
import java.util.List;

/**
 * Lets a caller choose each event of a simulated network, instead of {@link SimulatedNetwork#run}.
 * The network makes no random choice afterwards. In particular, a crash loses none of the messages
 * that the node has sent, unless the caller drops them.
 */
public final class ManualScheduling {
  /** A step drops every row that it may forget. */
  public static final int FORGET_ALL = 0;

  /** A step drops no row. Any greater number is the seed of a random subset. */
  public static final int FORGET_NONE = 1;

  private final SimulatedNetwork network;
  private final SimulatedNode node;

  /**
   * Takes control of one node of a network that has {@link SimulationSettings#withManualTimers}.
   */
  public ManualScheduling(SimulatedNetwork network, PhysicalNode node) {
    this.network = network;
    this.node = network.simulated(node);
    network.choices().fix(0, FORGET_ALL);
  }

  /** Returns the messages that wait for the node, oldest first. The next event changes the list. */
  public List<InFlight> waiting() {
    return node.waiting();
  }

  /**
   * Whether the node may take messages and timers, which a gate or a blocked commit can prevent.
   */
  public boolean isOpen() {
    return node.isOpen();
  }

  /** Whether the node has not crashed, or has started again. */
  public boolean isUp() {
    return !network.isDown(node.logical());
  }

  /** Returns the node's current state. */
  public NodeState state() {
    return node.state();
  }

  /**
   * Runs a step of a node that is running and {@linkplain #isOpen open}.
   *
   * @param forgetting {@link #FORGET_ALL}, {@link #FORGET_NONE} or a seed
   * @throws dev.dedalus.evaluate.StepException if the step exceeds a limit
   */
  public void deliver(List<InFlight> messages, List<Fact> timers, int forgetting) {
    network.choices().fix(0, forgetting);
    network.route(node.deliver(messages, timers), node.logical());
    network.choices().fix(0, FORGET_ALL);
  }

  /**
   * Keeps a first step from becoming durable: the next one of a node that is down, or the initial
   * one in a network without any event yet. The node sends nothing and takes no further step, and
   * its next crash undoes the first step. It must not be at a gate.
   */
  public void blockFirstCommit() {
    node.blockFirstCommit().forEach(message -> network.withdraw(message, node.logical()));
  }

  /** Loses a waiting message. */
  public void drop(InFlight message) {
    node.drop(message);
  }

  /** Adds a copy of a waiting message. */
  public void repeat(InFlight message) {
    node.send(message.message(), message.sender());
  }

  /** Returns the number of batches, acknowledgements and releases that the node can take next. */
  public int gateEvents() {
    return node.gateEvents();
  }

  /** Takes one of the {@link #gateEvents}, by its index. */
  public void takeGateEvent(int index) {
    network.route(node.takeGateEvent(index), node.logical());
    network.choices().fix(0, FORGET_ALL);
  }

  /** Describes what is in transit at the node's gate; equal texts mean equal contents. */
  public String gateState() {
    return node.gateState();
  }
}

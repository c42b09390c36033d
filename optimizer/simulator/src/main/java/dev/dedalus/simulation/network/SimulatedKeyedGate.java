package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.gate.MissingSteps;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One end of a keyed or joint gate in a simulated network. It hosts the protocol that nodes run,
 * with queues for connections. Each event commits at once, so a crash can fall between any two
 * commits.
 */
abstract class SimulatedKeyedGate {

  final Placement placement;
  final Gate gate;

  /** The gate's rows in the node's WAL. */
  final Set<Fact> stored = new LinkedHashSet<>();

  /** The node at this end. */
  interface Host {
    List<Message> step(List<Fact> arrivals, StepBatch batch);

    /** Begins a step that pauses between levels. The next {@link #step} completes it. */
    PausedStep begin(List<Fact> arrivals);

    /** Applies logged batches to the durable rows, before the first step. */
    void replay(MissingSteps steps);

    /** Replaces the rows from which the first step starts. */
    void recover(List<Fact> rows);

    /** Reads the node's own clock. */
    ClockReading readClock();

    /** Reports messages that have waited for a commit, and returns them. */
    List<Message> release(List<Message> held);
  }

  /** The messages in flight between the upstream node and one partition. */
  record Connection(Deque<Row> stream, Deque<Row> feedback) {
    void reset() {
      stream.clear();
      feedback.clear();
    }
  }

  SimulatedKeyedGate(Placement placement, Gate gate) {
    this.placement = placement;
    this.gate = gate;
  }

  /** Creates the ends of all keyed gates. Each must be {@linkplain #start started}. */
  static Map<PhysicalNode, SimulatedKeyedGate> of(Placement placement) {
    Map<PhysicalNode, SimulatedKeyedGate> ends = new HashMap<>();
    for (PhysicalNode node : placement.nodes()) {
      Gate gate = placement.gateAt(node.part()).orElse(null);
      if (gate != null && gate.isKeyed() && gate.from().equals(node.part())) {
        List<Connection> connections = new ArrayList<>();
        for (PhysicalNode partition : placement.across(gate, node)) {
          Connection connection = new Connection(new ArrayDeque<>(), new ArrayDeque<>());
          connections.add(connection);
          ends.put(
              partition,
              new SimulatedPartition(placement, gate, partition.partition(), connection));
        }
        ends.put(node, new SimulatedUpstream(placement, gate, connections));
      }
    }
    return ends;
  }

  final void journal(Fact fact, boolean isInsertion) {
    if (!(isInsertion ? stored.add(fact) : stored.remove(fact))) {
      throw new IllegalStateException("gate: the WAL cannot apply the change of " + fact);
    }
  }

  /** Begins an incarnation, and returns the messages of the first step if that runs at once. */
  abstract List<Message> start(Host host);

  /**
   * Ends an incarnation, and returns the arrivals that no committed step has taken.
   *
   * @param keeps selects the durable relations
   */
  abstract List<Fact> crash(Predicate<String> keeps);

  /** Returns the state before a joint step that has not committed here. */
  abstract Optional<NodeState> uncommitted();

  /** Returns the messages that wait for the commit of a joint step. */
  List<Message> held() {
    return List.of();
  }

  /** Returns the clock for the step that begins in a state, if it has one. */
  abstract Optional<ClockReading> stepping(
      Host host, NodeState before, List<Fact> arrivals, boolean readsClock);

  /** Loses the WAL. */
  final void wipe() {
    stored.clear();
  }

  /** Whether the node may receive arrivals. */
  abstract boolean isOpen();

  /** Receives the arrivals of one step, which runs at once or as a later event. */
  abstract List<Message> deliver(List<Fact> arrivals, Host host);

  /** The number of things that can happen next. */
  abstract int events();

  /** Lets one of the {@link #events} happen. */
  abstract List<Message> take(int event, Host host);

  /** Accepts the result of a step, and returns the messages that leave now. */
  abstract List<Message> stepped(StepResult result);

  /** The number of nodes that get a row of a channel. */
  final int readers(String channel) {
    return gate.broadcast().contains(channel) ? placement.part(gate.to()).partitions() : 1;
  }

  /** Whether the step that has just run here is a joint step that this end coordinates. */
  boolean coordinates() {
    return false;
  }
}

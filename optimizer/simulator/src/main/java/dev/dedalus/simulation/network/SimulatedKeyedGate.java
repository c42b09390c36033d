package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.gate.KeyedDownstream;
import dev.dedalus.gate.KeyedUpstream;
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
import java.util.stream.IntStream;

/**
 * One end of a keyed or joint gate in a simulated network. It hosts the protocol that nodes run,
 * with queues for connections. Each event commits at once, so a crash can fall between any two
 * commits.
 */
abstract class SimulatedKeyedGate {
  /** Small enough that a few batches make the upstream node wait. */
  private static final long WINDOW_BYTES = 16 * 1024;

  final Placement placement;
  final Gate gate;

  /** The gate's rows in the node's WAL. */
  final Set<Fact> stored = new LinkedHashSet<>();

  /** The node at this end. */
  interface Host {
    List<Message> step(List<Fact> arrivals, StepBatch batch);

    /** Applies logged batches to the durable rows, before the first step. */
    void replay(List<StepBatch> batches);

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
          int index = partition.partition();
          ends.put(
              partition,
              gate.isJoint()
                  ? new SimulatedJointPartition(placement, gate, index, connection)
                  : new Downstream(placement, gate, index, connection));
        }
        ends.put(
            node,
            gate.isJoint()
                ? new SimulatedCoordinator(placement, gate, connections)
                : new Upstream(placement, gate, connections));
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
  Optional<NodeState> uncommitted() {
    return Optional.empty();
  }

  /** Returns the messages that wait for the commit of a joint step. */
  List<Message> held() {
    return List.of();
  }

  /** Returns the clock for the step that follows, if it has one. */
  Optional<ClockReading> clock(Host host, boolean readsClock, boolean hasArrivals) {
    return readsClock && hasArrivals ? Optional.of(host.readClock()) : Optional.empty();
  }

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
  abstract List<Message> stepped(NodeState before, List<Fact> arrivals, StepResult result);

  /** The number of nodes that get a row of a channel. */
  final int readers(String channel) {
    return gate.broadcast().contains(channel) ? placement.part(gate.to()).partitions() : 1;
  }

  /** Returns the partitions whose connections have a message for the upstream node. */
  static IntStream withFeedback(List<Connection> connections) {
    return IntStream.range(0, connections.size())
        .filter(partition -> !connections.get(partition).feedback().isEmpty());
  }

  private static final class Upstream extends SimulatedKeyedGate {
    private final List<Connection> connections;
    private KeyedUpstream protocol;
    private boolean hasStarted;

    Upstream(Placement placement, Gate gate, List<Connection> connections) {
      super(placement, gate);
      this.connections = connections;
      this.protocol = recover();
    }

    private KeyedUpstream recover() {
      return new KeyedUpstream(
          placement,
          gate,
          List.copyOf(stored),
          this::journal,
          (partition, row) -> connections.get(partition).stream().add(row),
          WINDOW_BYTES);
    }

    @Override
    List<Message> start(Host host) {
      protocol = recover();
      protocol.resend();
      return firstStep(host);
    }

    private List<Message> firstStep(Host host) {
      return hasStarted || !protocol.mayStep() ? List.of() : host.step(List.of(), StepBatch.EMPTY);
    }

    @Override
    List<Fact> crash(Predicate<String> keeps) {
      hasStarted = false;
      connections.forEach(Connection::reset);
      return List.of();
    }

    @Override
    boolean isOpen() {
      return hasStarted && protocol.mayStep();
    }

    @Override
    List<Message> deliver(List<Fact> arrivals, Host host) {
      return host.step(arrivals, StepBatch.EMPTY);
    }

    @Override
    int events() {
      return (int) withFeedback(connections).count();
    }

    @Override
    List<Message> take(int event, Host host) {
      int partition = withFeedback(connections).toArray()[event];
      protocol.received(partition, connections.get(partition).feedback().remove());
      return firstStep(host);
    }

    @Override
    List<Message> stepped(NodeState before, List<Fact> arrivals, StepResult result) {
      hasStarted = true;
      protocol.stepped(result.batches());
      return result.sends();
    }

    @Override
    public String toString() {
      return List.of(stored, protocol, connections).toString();
    }
  }

  private static final class Downstream extends SimulatedKeyedGate {
    private final int partition;
    private final Connection connection;
    private final ArrivalGroups groups = new ArrivalGroups();
    private KeyedDownstream<Integer> protocol;
    private boolean hasStarted;

    Downstream(Placement placement, Gate gate, int partition, Connection connection) {
      super(placement, gate);
      this.partition = partition;
      this.connection = connection;
      this.protocol = recover();
    }

    private KeyedDownstream<Integer> recover() {
      return new KeyedDownstream<>(
          placement,
          gate,
          partition,
          List.copyOf(stored),
          this::journal,
          connection.feedback()::add);
    }

    @Override
    List<Message> start(Host host) {
      protocol = recover();
      return List.of();
    }

    @Override
    List<Fact> crash(Predicate<String> keeps) {
      hasStarted = false;
      protocol = recover();
      return groups.clear();
    }

    @Override
    boolean isOpen() {
      return hasStarted;
    }

    @Override
    List<Message> deliver(List<Fact> arrivals, Host host) {
      groups.add(arrivals, protocol);
      return List.of();
    }

    @Override
    int events() {
      return (connection.stream().isEmpty() ? 0 : 1) + (groups.hasCovered(protocol) ? 1 : 0);
    }

    @Override
    List<Message> take(int event, Host host) {
      if (event == 0 && groups.hasCovered(protocol)) {
        return host.step(groups.take(), StepBatch.EMPTY);
      }
      protocol.received(connection.stream().remove());
      if (protocol.mustReplay()) {
        List<StepBatch> missing = new ArrayList<>();
        var _ = protocol.replay(missing::add, this::journal);
        host.replay(missing);
      }
      List<Message> sends =
          protocol.next().map(batch -> host.step(List.of(), batch)).orElse(List.of());
      protocol.acknowledge();
      groups.request(protocol);
      return sends;
    }

    @Override
    List<Message> stepped(NodeState before, List<Fact> arrivals, StepResult result) {
      hasStarted = true;
      groups.withdrawTimers(result);
      return result.sends();
    }

    @Override
    public String toString() {
      return List.of(stored, protocol, groups).toString();
    }
  }
}

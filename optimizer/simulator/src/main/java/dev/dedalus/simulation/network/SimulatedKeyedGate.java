package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TimerRowChange;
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
import java.util.Set;
import java.util.stream.IntStream;

/**
 * One end of a keyed gate in a simulated network. It hosts the protocol that nodes run, with queues
 * for connections. Each event commits at once, so a crash can fall between any two commits.
 */
abstract sealed class SimulatedKeyedGate {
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
  }

  /** The messages in flight between the upstream node and one partition. */
  private record Connection(Deque<Row> stream, Deque<Row> feedback) {}

  private SimulatedKeyedGate(Placement placement, Gate gate) {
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
          ends.put(partition, new Downstream(placement, gate, partition.partition(), connection));
        }
        ends.put(node, new Upstream(placement, gate, connections));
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

  /** Ends an incarnation, and returns the arrivals that no step has taken. */
  abstract List<Fact> crash();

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

  abstract void stepped(StepResult result);

  /** The number of nodes that get a row of a channel. */
  final int readers(String channel) {
    return gate.broadcast().contains(channel) ? placement.part(gate.to()).partitions() : 1;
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
    List<Fact> crash() {
      hasStarted = false;
      for (Connection connection : connections) {
        connection.stream().clear();
        connection.feedback().clear();
      }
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

    private IntStream partitionsWithFeedback() {
      return IntStream.range(0, connections.size())
          .filter(partition -> !connections.get(partition).feedback().isEmpty());
    }

    @Override
    int events() {
      return (int) partitionsWithFeedback().count();
    }

    @Override
    List<Message> take(int event, Host host) {
      int partition = partitionsWithFeedback().toArray()[event];
      protocol.received(partition, connections.get(partition).feedback().remove());
      return firstStep(host);
    }

    @Override
    void stepped(StepResult result) {
      hasStarted = true;
      protocol.stepped(result.batches());
    }

    @Override
    public String toString() {
      return List.of(stored, protocol, connections).toString();
    }
  }

  /** A partition counts its arrivals in groups, each of which later gets one step. */
  private static final class Downstream extends SimulatedKeyedGate {
    private final int partition;
    private final Connection connection;
    private final Deque<List<Fact>> groups = new ArrayDeque<>();
    private KeyedDownstream<Integer> protocol;
    private boolean hasStarted;
    private int groupsTaken;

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
    List<Fact> crash() {
      List<Fact> lost = groups.stream().flatMap(List::stream).toList();
      groups.clear();
      groupsTaken = 0;
      hasStarted = false;
      protocol = recover();
      return lost;
    }

    @Override
    boolean isOpen() {
      return hasStarted;
    }

    @Override
    List<Message> deliver(List<Fact> arrivals, Host host) {
      if (!arrivals.isEmpty()) {
        groups.add(new ArrayList<>(arrivals));
        requestBarrier();
      }
      return List.of();
    }

    private void requestBarrier() {
      if (protocol.mayRequestBarrier() && groupsTaken + groups.size() > covered()) {
        protocol.requestBarrier(groupsTaken + groups.size());
      }
    }

    private int covered() {
      return protocol.covered().orElse(0);
    }

    @Override
    int events() {
      return (connection.stream().isEmpty() ? 0 : 1) + (covered() > groupsTaken ? 1 : 0);
    }

    @Override
    List<Message> take(int event, Host host) {
      if (event == 0 && covered() > groupsTaken) {
        groupsTaken++;
        return host.step(groups.remove(), StepBatch.EMPTY);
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
      requestBarrier();
      return sends;
    }

    /** Withdraws the timer events whose rows have gone while they waited for a marker. */
    @Override
    void stepped(StepResult result) {
      hasStarted = true;
      for (TimerRowChange change : result.standing()) {
        if (!change.stands()) {
          Fact event = new Fact(change.timer(), change.key());
          groups.forEach(group -> group.removeIf(event::equals));
        }
      }
    }

    @Override
    public String toString() {
      return List.of(stored, protocol, groups, groupsTaken).toString();
    }
  }
}

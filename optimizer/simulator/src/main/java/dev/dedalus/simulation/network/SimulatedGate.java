package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.gate.ordered.GateHost;
import dev.dedalus.gate.ordered.OrderedDownstream;
import dev.dedalus.gate.ordered.OrderedEnd;
import dev.dedalus.gate.ordered.OrderedUpstream;
import dev.dedalus.gate.ordered.StoredMessages;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hosts the ends of an ordered or acknowledged gate of one logical node. Batches, acknowledgements
 * and releases are in flight until a node takes them. Each kind keeps its order between two nodes.
 * The simulation ignores the upstream node's window, which only delays arrivals.
 */
final class SimulatedGate {
  private static final long NO_LIMIT = Long.MAX_VALUE;

  private final Gate gate;
  private final boolean acknowledged;
  private final List<PhysicalNode> before;
  private final List<PhysicalNode> behind;

  /** The relations whose rows complete a batch, an acknowledgement or a release. */
  private final Set<String> completing;

  private final String batchEnd;
  private final Map<PhysicalNode, OrderedEnd> ends = new LinkedHashMap<>();
  private final Map<PhysicalNode, List<Lane>> incoming = new HashMap<>();
  private final List<Message> leaving = new ArrayList<>();

  /** The rows in flight from one node to another. */
  private record Lane(PhysicalNode from, Deque<Fact> batches, Deque<Fact> signals) {}

  private SimulatedGate(Gate gate, List<PhysicalNode> before, List<PhysicalNode> behind) {
    // The messages of a single partition are complete, so the simulation sends them directly.
    this.gate = behind.size() > 1 ? gate : gate.sealing(new TreeSet<>());
    this.acknowledged = gate.delivery() == Gate.Delivery.ACKNOWLEDGED;
    this.before = before;
    this.behind = behind;
    this.completing = gate.signals().stream().map(Relation::name).collect(Collectors.toSet());
    this.batchEnd = gate.end().name();
    end();
  }

  /** Returns the ordered or acknowledged gate of each node that has one. */
  static Map<PhysicalNode, SimulatedGate> of(Placement placement) {
    Map<PhysicalNode, SimulatedGate> gates = new HashMap<>();
    for (Gate gate : placement.gates()) {
      for (PhysicalNode node : placement.nodes()) {
        if (!gate.isKeyed() && node.part().equals(gate.from()) && node.partition() == 0) {
          List<PhysicalNode> behind = placement.across(gate, node);
          List<PhysicalNode> before = placement.across(gate, behind.getFirst());
          SimulatedGate simulated = new SimulatedGate(gate, before, behind);
          Stream.concat(before.stream(), behind.stream())
              .forEach(each -> gates.put(each, simulated));
        }
      }
    }
    return gates;
  }

  /** Ends the logical node's incarnation, and returns the messages that are lost. */
  List<Message> end() {
    List<Message> lost = new ArrayList<>();
    ends.values().forEach(end -> lost.addAll(end.held()));
    incoming.clear();
    for (PhysicalNode node : before) {
      Host host = new Host(node, behind);
      ends.put(node, new OrderedUpstream(gate, host.peers(), host, host, NO_LIMIT));
    }
    for (PhysicalNode node : behind) {
      Host host = new Host(node, before);
      ends.put(
          node, new OrderedDownstream(gate, host.peers(), behind.size(), host, host, NO_LIMIT));
    }
    return lost;
  }

  /** Opens the lanes from a node to the other end, and collects what the node's end sends. */
  private final class Host implements GateHost, StoredMessages {
    private final Map<String, Lane> outgoing = new LinkedHashMap<>();

    Host(PhysicalNode node, List<PhysicalNode> others) {
      for (PhysicalNode other : others) {
        Lane lane = new Lane(node, new ArrayDeque<>(), new ArrayDeque<>());
        outgoing.put(other.name(), lane);
        incoming.computeIfAbsent(other, _ -> new ArrayList<>()).add(lane);
      }
    }

    List<String> peers() {
      return List.copyOf(outgoing.keySet());
    }

    @Override
    public void send(Message message) {
      leaving.add(message);
    }

    @Override
    public void toPeer(String name, String relation, Row row) {
      Lane lane = Objects.requireNonNull(outgoing.get(name));
      boolean isBatch = relation.equals(batchEnd) || gate.channels().contains(relation);
      (isBatch ? lane.batches() : lane.signals()).add(new Fact(relation, row));
    }

    @Override
    public long bytes(Row row) {
      return 0;
    }
  }

  private OrderedEnd at(PhysicalNode node) {
    return Objects.requireNonNull(ends.get(node));
  }

  private List<Lane> to(PhysicalNode node) {
    return incoming.getOrDefault(node, List.of());
  }

  /** Returns the number of nodes that receive a node's batches. */
  int readers(PhysicalNode node) {
    return before.contains(node) ? behind.size() : 0;
  }

  /** Whether a node may take a step without a batch. Behind an ordered gate, that step is idle. */
  boolean isOpen(PhysicalNode node) {
    return !(at(node) instanceof OrderedDownstream end)
        || (acknowledged ? end.takesArrivals() : end.hasStarted());
  }

  /** Whether a node can take a batch. To start, it needs the first batch of every upstream node. */
  boolean offers(PhysicalNode node) {
    return offered(node) > 0;
  }

  /** Returns the number of lanes from which a node can take its next batch. */
  int offered(PhysicalNode node) {
    int offering = offering(node).size();
    return offering == before.size() || hasStarted(node) ? offering : 0;
  }

  private boolean hasStarted(PhysicalNode node) {
    return at(node) instanceof OrderedDownstream end && end.hasStarted();
  }

  private List<Lane> offering(PhysicalNode node) {
    return to(node).stream().filter(lane -> !lane.batches().isEmpty()).toList();
  }

  /** Whether an acknowledgement or a release is in flight to a node. */
  boolean hasSignal(PhysicalNode node) {
    return signals(node) > 0;
  }

  /** Returns the number of lanes on which an acknowledgement or a release waits for a node. */
  int signals(PhysicalNode node) {
    return signalling(node).size();
  }

  private List<Lane> signalling(PhysicalNode node) {
    return to(node).stream().filter(lane -> !lane.signals().isEmpty()).toList();
  }

  /** Describes a node's end, and the rows in flight to it. */
  String state(PhysicalNode node) {
    StringBuilder text = new StringBuilder(at(node).toString());
    to(node).forEach(lane -> text.append(lane.batches()).append(lane.signals()));
    return text.toString();
  }

  /** Takes the next batch of some upstream node, or at the start the first batches of all. */
  StepBatch take(PhysicalNode node, Choices random, NetworkListener listener) {
    List<Lane> lanes = offering(node);
    if (hasStarted(node) && lanes.size() > 1) {
      lanes = List.of(lanes.get(random.nextInt(lanes.size())));
    }
    for (Lane lane : lanes) {
      deliver(lane.from(), lane.batches(), at(node));
      if (acknowledged) {
        listener.applied(node, lane.from());
      }
    }
    return at(node).take(false).orElseThrow();
  }

  /** Records a node's step, and returns the messages that leave at once. */
  List<Message> stepped(PhysicalNode node, StepResult result, NetworkListener listener) {
    if (acknowledged && !result.batches().isEmpty()) {
      listener.handedOver(node, result.batches().size());
    }
    at(node).stepped(result.batches(), result.sends(), 0);
    return takeLeaving();
  }

  /** Lets a node take an acknowledgement or a release, and returns the messages that then leave. */
  List<Message> signal(PhysicalNode node, Choices random) {
    List<Lane> lanes = signalling(node);
    Lane lane = lanes.get(random.nextInt(lanes.size()));
    deliver(lane.from(), lane.signals(), at(node));
    var _ = at(node).take(false);
    return takeLeaving();
  }

  /** Delivers one batch, one release, or one acknowledgement with its sealed messages. */
  private void deliver(PhysicalNode from, Deque<Fact> rows, OrderedEnd end) {
    String sender = from.name();
    Fact row;
    do {
      row = rows.remove();
      end.arrived(sender, row);
    } while (!completing.contains(row.relation()));
  }

  private List<Message> takeLeaving() {
    List<Message> messages = List.copyOf(leaving);
    leaving.clear();
    return messages;
  }
}

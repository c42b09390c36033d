package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.SealedMessages;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An ordered or acknowledged gate of one logical node in a simulated network. Batches,
 * acknowledgements and releases are in flight until a node takes them, and keep their order between
 * two nodes.
 */
final class SimulatedGate {
  private final boolean acknowledged;
  private final List<Lane> lanes;
  private final Map<PhysicalNode, List<Lane>> outgoing;
  private final Map<PhysicalNode, List<Lane>> incoming;
  private final Map<PhysicalNode, WaitingSends> waiting = new HashMap<>();
  private final boolean freezes;
  private final Set<String> sealed;

  /**
   * The messages on sealed channels, by the upstream node and its number of batches at the time.
   */
  private final Map<PhysicalNode, SortedMap<Long, SealedMessages>> pieces = new HashMap<>();

  private SimulatedGate(Gate gate, List<PhysicalNode> before, List<PhysicalNode> behind) {
    this.acknowledged = gate.delivery() == Gate.Delivery.ACKNOWLEDGED;
    this.freezes = acknowledged && behind.size() > 1;
    this.sealed = gate.sealed();
    this.lanes =
        before.stream().flatMap(from -> behind.stream().map(to -> new Lane(from, to))).toList();
    this.outgoing = lanes.stream().collect(Collectors.groupingBy(lane -> lane.before));
    this.incoming = lanes.stream().collect(Collectors.groupingBy(lane -> lane.behind));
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

  /** The traffic between one upstream and one downstream node, counted in batches. */
  private static final class Lane {
    private final PhysicalNode before;
    private final PhysicalNode behind;
    private final Deque<StepBatch> batches = new ArrayDeque<>();
    private long handedOver;
    private long applied;
    private long acknowledged;
    private long released;

    private Lane(PhysicalNode before, PhysicalNode behind) {
      this.before = before;
      this.behind = behind;
    }

    private void end() {
      batches.clear();
      handedOver = 0;
      applied = 0;
      acknowledged = 0;
      released = 0;
    }
  }

  /** Ends the logical node's incarnation, and returns the messages that are lost. */
  List<Message> end() {
    List<Message> lost = new ArrayList<>();
    waiting.values().forEach(sends -> lost.addAll(sends.upTo(Long.MAX_VALUE)));
    pieces.clear();
    lanes.forEach(lane -> {
      lane.end();
      waiting.put(lane.before, new WaitingSends());
      waiting.put(lane.behind, new WaitingSends());
    });
    return lost;
  }

  private List<Lane> from(PhysicalNode node) {
    return outgoing.getOrDefault(node, List.of());
  }

  private List<Lane> to(PhysicalNode node) {
    return incoming.getOrDefault(node, List.of());
  }

  /** Returns the number of a node's batches that all downstream partitions have acknowledged. */
  private long acknowledged(PhysicalNode before) {
    return from(before).stream().mapToLong(lane -> lane.acknowledged).min().orElse(0);
  }

  /** Returns the number of nodes that receive a node's batches. */
  int readers(PhysicalNode before) {
    return from(before).size();
  }

  /**
   * Whether a node may take other arrivals, which requires that it has started and is not frozen.
   */
  boolean isOpen(PhysicalNode node) {
    return to(node).stream()
        .allMatch(lane -> lane.applied > 0 && !(freezes && lane.applied > lane.released));
  }

  /** Whether a node can take a batch. To start, it needs the first batch of every upstream node. */
  boolean offers(PhysicalNode node) {
    List<Lane> to = to(node);
    return to.stream().anyMatch(lane -> !lane.batches.isEmpty())
        && to.stream().allMatch(lane -> lane.applied > 0 || !lane.batches.isEmpty());
  }

  /** Returns the number of lanes from which a node can take its next batch. */
  int offered(PhysicalNode node) {
    return offers(node)
        ? (int) to(node).stream().filter(lane -> !lane.batches.isEmpty()).count()
        : 0;
  }

  /** Returns the number of lanes on which an acknowledgement or a release waits for a node. */
  int signals(PhysicalNode node) {
    return acknowledged ? (int) lanes.stream().filter(lane -> signals(lane, node)).count() : 0;
  }

  /** Describes the lanes that start at a node, and the sends that the node holds back. */
  String state(PhysicalNode node) {
    StringBuilder text = new StringBuilder(waitingOf(node).toString());
    for (Lane lane : from(node)) {
      text.append(List.of(lane.handedOver, lane.applied, lane.acknowledged, lane.released));
      text.append(lane.batches);
    }
    pieces
        .getOrDefault(node, new TreeMap<>())
        .forEach((batches, messages) -> text.append(batches).append(messages.united()));
    return text.toString();
  }

  /**
   * Takes the next batch of some upstream node. At the start, it takes the first batches of all,
   * because all first steps are one step of the logical node.
   */
  StepBatch take(PhysicalNode node, Choices random, NetworkListener listener) {
    List<Lane> offering = to(node).stream().filter(lane -> !lane.batches.isEmpty()).toList();
    boolean begins = offering.stream().allMatch(lane -> lane.applied == 0);
    List<Lane> taken =
        begins || offering.size() == 1
            ? offering
            : List.of(offering.get(random.nextInt(offering.size())));
    List<Entry> entries = new ArrayList<>();
    for (Lane lane : taken) {
      entries.addAll(lane.batches.remove().entries());
      lane.applied++;
      if (acknowledged) {
        listener.applied(node, lane.before);
      }
    }
    entries.sort(Comparator.comparingInt(Entry::tick));
    return new StepBatch(entries);
  }

  /**
   * Records a node's step.
   *
   * @return the messages that leave at once
   */
  List<Message> stepped(PhysicalNode node, StepResult result, NetworkListener listener) {
    List<Lane> from = from(node);
    for (Lane lane : from) {
      lane.batches.addAll(result.batches());
      lane.handedOver += result.batches().size();
    }
    if (!acknowledged) {
      return result.sends();
    }
    if (!result.batches().isEmpty()) {
      listener.handedOver(node, result.batches().size());
    }
    if (!from.isEmpty()) {
      return leaving(node, from.getFirst().handedOver, acknowledged(node), result.sends());
    }
    Lane lane = to(node).getFirst();
    return freezes
        ? leaving(node, lane.applied, lane.released, unsealed(lane, result.sends()))
        : result.sends();
  }

  /**
   * Returns the messages that a downstream node sends itself. Those on sealed channels go to the
   * upstream node.
   */
  private List<Message> unsealed(Lane lane, List<Message> sends) {
    List<Message> own = new ArrayList<>();
    for (Message message : sends) {
      if (sealed.contains(message.relation())) {
        pieces
            .computeIfAbsent(lane.before, none -> new TreeMap<>())
            .computeIfAbsent(lane.applied, none -> new SealedMessages())
            .add(message);
      } else {
        own.add(message);
      }
    }
    return own;
  }

  /**
   * Returns the messages that an upstream node sends for its downstream nodes, once they have
   * acknowledged this many batches.
   */
  private List<Message> united(PhysicalNode before, long batches) {
    SortedMap<Long, SealedMessages> known = pieces.getOrDefault(before, new TreeMap<>());
    SortedMap<Long, SealedMessages> complete = known.headMap(batches + 1);
    List<Message> united = new ArrayList<>();
    complete.values().forEach(each -> united.addAll(each.united()));
    complete.clear();
    return united;
  }

  private List<Message> leaving(
      PhysicalNode node, long batches, long acknowledged, List<Message> sends) {
    WaitingSends waits = waitingOf(node);
    waits.add(batches, sends);
    return waits.upTo(acknowledged);
  }

  private WaitingSends waitingOf(PhysicalNode node) {
    return waiting.computeIfAbsent(node, none -> new WaitingSends());
  }

  /** Whether an acknowledgement or a release is in flight to a node. */
  boolean hasSignal(PhysicalNode node) {
    return acknowledged && lanes.stream().anyMatch(lane -> signals(lane, node));
  }

  private boolean signals(Lane lane, PhysicalNode node) {
    return lane.before.equals(node)
        ? lane.applied > lane.acknowledged
        : freezes && lane.behind.equals(node) && acknowledged(lane.before) > lane.released;
  }

  /**
   * Lets a node take an acknowledgement or a release.
   *
   * @return the messages that this releases
   */
  List<Message> signal(PhysicalNode node, Choices random) {
    List<Lane> signalling = lanes.stream().filter(lane -> signals(lane, node)).toList();
    Lane lane = signalling.get(random.nextInt(signalling.size()));
    if (lane.before.equals(node)) {
      lane.acknowledged++;
      List<Message> leaving = united(node, acknowledged(node));
      leaving.addAll(waitingOf(node).upTo(acknowledged(node)));
      return leaving;
    }
    lane.released++;
    return waitingOf(node).upTo(lane.released);
  }
}

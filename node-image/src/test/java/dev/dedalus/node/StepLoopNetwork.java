package dev.dedalus.node;

import dev.dedalus.engine.CompiledNode;
import dev.dedalus.engine.io.NetworkContext;
import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.node.gate.DownstreamGateEnd;
import dev.dedalus.node.gate.GateContext;
import dev.dedalus.node.gate.GateEnd;
import dev.dedalus.node.gate.GateMetrics;
import dev.dedalus.node.gate.UpstreamGateEnd;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.timer.Timers;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The step loops of a placement in one thread, on a network that preserves order only within a
 * channel; an event is the delivery of a message or a pass of a node. What nodes send to nodes
 * beside their gate is not carried.
 */
final class StepLoopNetwork {
  /** What the ends of the gate leave out. */
  enum Fault {
    NONE,
    /** The node before sends at once. */
    NO_WAITING,
    /** The nodes behind do not freeze. */
    NO_FREEZING
  }

  private record Sent(String from, String to, Fact fact, boolean throughGate) {}

  private final SortedMap<String, StepLoop> agents = new TreeMap<>();
  private final SortedMap<String, Deque<Sent>> channels = new TreeMap<>();
  private final List<Message> replies = new ArrayList<>();
  private final Fault fault;
  private final boolean isCompiled;
  private final WireRelations relations;
  private final Routing routing;
  private final SplittableRandom random;

  /**
   * A network where nothing has happened.
   *
   * @param isCompiled whether nodes run compiled rules, and take and send bytes
   */
  StepLoopNetwork(Placement placement, Fault fault, boolean isCompiled, SplittableRandom random) {
    this.fault = fault;
    this.isCompiled = isCompiled;
    this.relations = new WireRelations(placement);
    this.routing = new Routing(placement);
    this.random = random;
    placement.nodes().forEach(node -> agents.put(node.name(), agent(placement, node)));
  }

  private StepLoop agent(Placement placement, PhysicalNode node) {
    Gate gate = placement.gateAt(node.part()).orElseThrow();
    MessageSender sender = new MemoryPost(gate, node.name());
    NodeCounters counters = new NodeCounters(new SimpleMeterRegistry());
    RuleExecutor executor = machine(placement, node, counters);
    ShardStepper whole =
        new ShardStepper(
            Shard.WHOLE,
            executor,
            () -> 0,
            new Timers(List.of(), new SplittableRandom(0), 0),
            Set.of(),
            counters,
            end(placement, gate, node, sender, executor));
    return new StepLoop(0, List.of(whole), sender, () -> 0, counters, DurabilityBarrier.NOTHING);
  }

  private RuleExecutor machine(Placement placement, PhysicalNode node, NodeCounters counters) {
    return isCompiled
        ? new CompiledExecutor(
            CompiledNode.of(placement, node, StepSettings.STANDARD),
            counters,
            new NetworkContext(placement, node, Shard.WHOLE, 1, relations, new ToClients()),
            new int[0])
        : new InterpretedExecutor(
            StepFunction.of(placement, node, StepSettings.STANDARD), new KeyedTimers(Map.of()));
  }

  private boolean isLeftOut(Gate gate, String relation) {
    return switch (fault) {
      case NONE -> false;
      case NO_WAITING -> relation.equals(gate.taken().name());
      case NO_FREEZING -> relation.equals(gate.released().name());
    };
  }

  private GateEnd end(
      Placement placement,
      Gate gate,
      PhysicalNode node,
      MessageSender sender,
      RuleExecutor executor) {
    List<String> others = placement.across(gate, node).stream().map(PhysicalNode::name).toList();
    boolean before = gate.from().equals(node.part());
    if (before && fault == Fault.NO_WAITING) {
      Gate ordered = new Gate(gate.from(), gate.to(), gate.channels(), Gate.Delivery.ORDERED);
      return new UpstreamGateEnd(ordered, others, sender, executor, Long.MAX_VALUE);
    }
    if (!before && fault == Fault.NO_FREEZING) {
      return new DownstreamGateEnd(gate, others, 1, sender, executor, Long.MAX_VALUE);
    }
    return GateEnd.of(
        new GateContext(
            placement,
            node,
            sender,
            StoredGateRows.unlogged(),
            Optional.empty(),
            Optional.empty(),
            () -> 0,
            MemoryBudget.PROCESS.gateBytes(),
            new GateMetrics(new SimpleMeterRegistry())),
        executor);
  }

  private void put(Sent sent) {
    channels.computeIfAbsent(sent.from() + " " + sent.to(), none -> new ArrayDeque<>()).add(sent);
  }

  /** A client sends a request; each is on its way for itself. */
  void submit(String request, NodeValue location, Row row) {
    for (PhysicalNode node : routing.route(request, location, row)) {
      put(new Sent("client " + random.nextLong(), node.name(), new Fact(request, row), false));
    }
  }

  /** One event of many that may be next. */
  void event() {
    int next = random.nextInt(channels.size() + agents.size());
    if (next < agents.size()) {
      var _ = List.copyOf(agents.values()).get(next).pass();
      return;
    }
    String channel = List.copyOf(channels.keySet()).get(next - agents.size());
    Deque<Sent> waiting = channels.getOrDefault(channel, new ArrayDeque<>());
    Sent sent = waiting.remove();
    if (waiting.isEmpty()) {
      channels.remove(channel);
    }
    StepLoop to = agents.get(sent.to());
    if (to == null) {
      throw new AssertionError(sent);
    }
    if (to.rows().isPresent()) {
      arriveAsBytes(sent, to, to.rows().get());
    } else if (sent.throughGate()) {
      to.cameThroughGate(sent.from(), sent.fact());
    } else {
      to.arrived(0, sent.fact());
    }
  }

  private void arriveAsBytes(Sent sent, StepLoop to, RowSink machine) {
    int relation = relations.number(sent.fact().relation());
    Set<String> throughGate = sent.throughGate() ? Set.of(sent.fact().relation()) : Set.of();
    RowSink rows =
        new InboundRowSink(relations, throughGate, () -> {})
            .to(machine, fact -> to.cameThroughGate(sent.from(), fact));
    try {
      rows.begin();
      rows.read(0, relation, relations.rows(relation).bytes(sent.fact().row()), true);
      rows.end();
    } catch (MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
  }

  /** The replies since this was asked last. */
  List<Message> replies() {
    List<Message> taken = List.copyOf(replies);
    replies.clear();
    return taken;
  }

  /** Takes the replies of a machine that sends bytes. */
  private final class ToClients implements MemoryTransport {
    @Override
    public void send(String to, int relation, @Nullable ClientValue client, Row row) {
      throw new AssertionError("an object for " + to);
    }

    @Override
    public int number(String peer) {
      return 0;
    }

    @Override
    public void send(int to, int relation, RowBytes row) {
      ByteBuf bytes = Unpooled.buffer().writeShortLE(relation);
      row.write(bytes);
      try {
        WireMessage reply = relations.read(bytes);
        replies.add(
            new Message(reply.relation().name(), reply.client().orElseThrow(), reply.row()));
      } catch (MalformedFrameException wrong) {
        throw new AssertionError(wrong);
      }
    }
  }

  /** Sends replies to the client and the rest through the gate. */
  private final class MemoryPost implements MessageSender {
    private final Gate gate;
    private final String self;

    private MemoryPost(Gate gate, String self) {
      this.gate = gate;
      this.self = self;
    }

    @Override
    public void send(Message message) {
      replies.add(message);
    }

    @Override
    public void toPeer(String name, String relation, Row row) {
      if (!isLeftOut(gate, relation)) {
        put(new Sent(self, name, new Fact(relation, row), true));
      }
    }

    @Override
    public void holdArrivals(boolean held) {
      // Clients here send no more than a node takes.
    }

    @Override
    public void flush() {
      // What is staged is on its way.
    }

    @Override
    public boolean isBlocked() {
      return false;
    }
  }
}

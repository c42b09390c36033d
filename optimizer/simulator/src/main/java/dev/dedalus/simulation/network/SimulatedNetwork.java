package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Simulates all physical nodes of a placement in one thread. An event is a step of a random node
 * with a random subset of its waiting messages, so messages are reordered and batched. Some steps
 * are idle. Only crashes and injected faults lose messages. The same placement, settings and calls
 * give the same run.
 */
public final class SimulatedNetwork {
  private static final int IDLE_ONE_IN = 8;

  private final StepFunctionCache functions;
  private final Placement placement;
  private final Routing routing;
  private final Choices random;
  private final SimulationSettings settings;
  private final NetworkListener listener;
  private final Outages outages = new Outages();
  private final Set<NodeValue> wiped = new HashSet<>();
  private final SequencedMap<PhysicalNode, SimulatedNode> nodes = new TreeMap<>(PhysicalNode.ORDER);
  private final List<SimulatedNode> order;
  private final List<Message> replies = new ArrayList<>();
  private long requests;
  private long unread;

  /**
   * Starts all nodes. Afterwards, their first steps have run, and the messages of those are in
   * flight.
   *
   * @throws dev.dedalus.evaluate.StepException if a first step exceeds a limit
   */
  public SimulatedNetwork(Placement placement, SimulationSettings settings) {
    this(placement, settings, NetworkListener.NONE);
  }

  /**
   * Starts all nodes, with a listener.
   *
   * @param listener also receives the first steps
   */
  public SimulatedNetwork(
      Placement placement, SimulationSettings settings, NetworkListener listener) {
    this(new StepFunctionCache(placement), settings, listener);
  }

  /** Starts all nodes, with step functions that other simulations share. */
  SimulatedNetwork(
      StepFunctionCache functions, SimulationSettings settings, NetworkListener listener) {
    this(functions, settings, listener, node -> settings.steps());
    nodes.forEach((node, simulated) -> route(simulated.start(), node.logical()));
  }

  /**
   * Creates a shard that results from a split. All its nodes are down.
   *
   * @param ancestor a network after {@link #powerOff}
   * @param inherits selects the ancestor's durable rows that this shard gets, by component
   */
  SimulatedNetwork(
      SimulatedNetwork ancestor,
      SimulationSettings settings,
      NetworkListener listener,
      BiPredicate<String, Fact> inherits) {
    this(ancestor.functions, settings, listener, node -> ancestor.nextStart(node, settings));
    outages.inherit(ancestor.outages);
    wiped.addAll(ancestor.wiped);
    nodes.forEach((node, simulated) ->
        simulated.inherit(ancestor.simulated(node), fact -> inherits.test(node.component(), fact)));
  }

  private SimulatedNetwork(
      StepFunctionCache functions,
      SimulationSettings settings,
      NetworkListener listener,
      Function<PhysicalNode, StepSettings> firstStart) {
    this.functions = functions;
    this.placement = functions.placement();
    this.routing = new Routing(placement);
    this.random = new Choices(settings.seed());
    this.settings = settings;
    this.listener = listener;
    Map<PhysicalNode, SimulatedGate> gates = SimulatedGate.of(placement);
    Map<PhysicalNode, SimulatedKeyedGate> keyed = SimulatedKeyedGate.of(placement);
    for (PhysicalNode node : placement.nodes()) {
      StepFunction function = functions.get(node, firstStart.apply(node));
      nodes.put(
          node,
          new SimulatedNode(
              node,
              functions,
              function,
              settings,
              random,
              listener,
              gates.get(node),
              keyed.get(node)));
    }
    this.order = List.copyOf(nodes.values());
  }

  /**
   * Sends a request to the instances that its declaration names. For {@code to any}, that is a
   * random one that is up.
   *
   * @param columns as declared, without the client
   * @throws IllegalArgumentException if there is no such request
   */
  public void submit(ClientValue client, String request, List<Value> columns) {
    Request declared = placement.program().request(request);
    String component = declared.component();
    int instances = placement.program().component(component).instances();
    switch (declared.target()) {
      case ONLY -> submit(client, request, columns, new NodeValue(component, 0));
      case ANY -> submit(client, request, columns, any(component));
      case ALL -> {
        requests -= instances - 1;
        for (int i = 0; i < instances; i++) {
          submit(client, request, columns, new NodeValue(component, i));
        }
      }
    }
  }

  private NodeValue any(String component) {
    List<NodeValue> choice = outages.reachable(placement.program().component(component).nodes());
    return choice.get(random.nextInt(choice.size()));
  }

  /** Sends a request to a logical node, or a message that a router sends on a channel. */
  public void submit(ClientValue client, String request, List<Value> columns, NodeValue target) {
    requests += placement.program().global(request).kind() == Relation.Kind.REQUEST ? 1 : 0;
    List<Value> row = new ArrayList<>(columns.size() + 1);
    row.add(client);
    row.addAll(columns);
    route(new Message(request, target, Row.of(row)), null);
  }

  /**
   * Crashes a logical node. Its waiting messages are lost, and so are some that it has sent. It
   * retains only its durable rows, and none if the program has no WALs. Batches that have not
   * passed its gates are lost too, unless they are logged.
   */
  public void crash(NodeValue node) {
    outages.crash(node);
    CheckedProgram program = placement.program();
    Component component = program.component(node.component());
    Set<Fact> kept = new HashSet<>();
    for (SimulatedNode each : order) {
      if (each.logical().equals(node)) {
        each.crash(relation ->
            program.durable() && GeneratedNames.isWritten(relation) && component.keeps(relation));
        kept.addAll(each.state().facts());
      } else {
        each.loseFrom(node);
      }
    }
    listener.crashed(node, kept);
  }

  /**
   * Crashes the logical node of a process whose step has failed, and undoes that step. {@code
   * self::failed()} holds in the process after the next {@link #start}.
   *
   * @param before the facts of its {@link #state} before the step
   */
  public void failStep(PhysicalNode node, List<Fact> before) {
    simulated(node).failStep(before);
    crash(node.logical());
  }

  /**
   * Crashes a logical node, unless it is down already, and loses the disks of all its parts. It
   * starts blank, and the relation of {@code recovers from peers as} holds after each start until
   * the node has been ready.
   */
  public void wipe(NodeValue node) {
    if (!isDown(node)) {
      crash(node);
    }
    wiped.add(node);
    nodes.forEach((physical, each) -> {
      if (each.logical().equals(node)) {
        each.wipe(placement.readiness(placement.part(physical.part())));
      }
    });
  }

  /**
   * Crashes a node, unless it is down already, and replaces its durable state with an earlier copy.
   * The node does not notice the rollback.
   *
   * @param copy the facts of an earlier {@link #state}, all of which the node keeps
   */
  public void rollBack(PhysicalNode node, List<Fact> copy) {
    if (!isDown(node.logical())) {
      crash(node.logical());
    }
    Objects.requireNonNull(nodes.get(node)).rollBack(copy);
  }

  /**
   * Restarts a logical node that has crashed.
   *
   * @throws dev.dedalus.evaluate.StepException if its first step exceeds a limit
   */
  public void start(NodeValue node) {
    outages.start(node);
    // The first step of one part can end the recovery, so all settings are determined before it.
    Map<SimulatedNode, StepFunction> parts = new LinkedHashMap<>();
    nodes.forEach((physical, each) -> {
      if (each.logical().equals(node)) {
        parts.put(each, functions.get(physical, nextStart(physical, settings)));
      }
    });
    wiped.remove(node);
    parts.forEach((each, function) -> route(each.restart(function), node));
  }

  /** Gives a node its own budget for requests, until the shard is split. */
  public void setBudget(NodeValue node, RequestBudget budget) {
    order.stream()
        .filter(each -> each.logical().equals(node))
        .forEach(each -> each.setBudget(budget));
  }

  private StepSettings nextStart(PhysicalNode physical, SimulationSettings base) {
    NodeValue node = physical.logical();
    boolean recovering =
        wiped.contains(node)
            || order.stream().anyMatch(each -> each.logical().equals(node) && each.isRecovering());
    return base.steps()
        .withIncarnation(simulated(physical).starts() + 1)
        .withRecovering(recovering)
        .withFailed(Optional.of(base.steps().shard()).filter(_ -> simulated(physical).hasFailed()));
  }

  /** Crashes all nodes that are not down, and returns them. */
  List<NodeValue> powerOff() {
    List<NodeValue> running =
        order.stream()
            .map(SimulatedNode::logical)
            .distinct()
            .filter(node -> !isDown(node))
            .toList();
    running.forEach(this::crash);
    return running;
  }

  /** Starts nodes that are down, without losing the messages of their first steps to each other. */
  void startTogether(List<NodeValue> starting) {
    starting.forEach(outages::start);
    starting.forEach(this::start);
  }

  /** Whether a logical node runs and its component's {@code ready} relation, if any, holds. */
  public boolean isReady(NodeValue node) {
    Optional<String> ready = placement.program().component(node.component()).ready();
    return !isDown(node)
        && (ready.isEmpty()
            || order.stream()
                .filter(each -> each.logical().equals(node) && each.state().isStarted())
                .anyMatch(each -> !each.state().rows(ready.get()).isEmpty()));
  }

  /** Whether all logical nodes are {@linkplain #isReady ready}. */
  public boolean isReady() {
    return order.stream().map(SimulatedNode::logical).allMatch(this::isReady);
  }

  /** Whether no node is down or frozen, and no link loses messages. */
  public boolean isHealthy() {
    return outages.isEmpty();
  }

  /** Whether a logical node has crashed, and not started again. */
  public boolean isDown(NodeValue node) {
    return outages.isDown(node);
  }

  /** Freezes or thaws a logical node. A frozen node takes no steps, and loses nothing. */
  public void freeze(NodeValue node, boolean begins) {
    outages.freeze(node, begins);
  }

  /** Loses all further messages from one logical node to another. */
  public void lose(NodeValue from, NodeValue to) {
    outages.lose(from, to);
  }

  /** Stops losing the messages from one logical node to another. */
  public void heal(NodeValue from, NodeValue to) {
    outages.heal(from, to);
  }

  /**
   * Runs until no node can take a message, and no timer has a firing left.
   *
   * @return false if the limit on events was reached first
   * @throws dev.dedalus.evaluate.StepException if a step exceeds a limit
   */
  public boolean run() {
    return run(() -> {});
  }

  /**
   * Like {@link #run()}, with a callback.
   *
   * @param beforeEvent runs before every step, and can end the run with an exception
   */
  public boolean run(Runnable beforeEvent) {
    return run(settings.maxEvents(), beforeEvent);
  }

  /** Like {@link #run(Runnable)}, with another limit on the events. */
  public boolean run(long events, Runnable beforeEvent) {
    for (long event = 0; event < events; event++) {
      beforeEvent.run();
      List<SimulatedNode> busy = order.stream().filter(outages::isBusy).toList();
      if (busy.isEmpty()) {
        return true;
      }
      boolean idle = random.nextInt(IDLE_ONE_IN) == 0;
      List<SimulatedNode> choice = idle ? order : busy;
      SimulatedNode next = choice.get(random.nextInt(choice.size()));
      if (outages.isRunning(next.logical())) {
        route(idle ? next.idle() : next.deliver(), next.logical());
      }
    }
    return isQuiet();
  }

  /**
   * Runs as busy nodes do, with as little chance as possible. The nodes take turns, and each takes
   * all messages of one sender, as it would from a socket.
   *
   * @param beforeEvent runs before every step, and can end the run with an exception
   * @return false if the limit on events was reached first
   * @throws dev.dedalus.evaluate.StepException if a step exceeds a limit
   */
  public boolean runInTurns(Runnable beforeEvent) {
    for (long event = 0; event < settings.maxEvents() && !isQuiet(); ) {
      for (SimulatedNode next : order) {
        if (outages.isBusy(next)) {
          beforeEvent.run();
          event++;
          route(next.deliverBatch(), next.logical());
        }
      }
    }
    return isQuiet();
  }

  /** Whether no running node has a message or an armed timer waiting. */
  public boolean isQuiet() {
    return order.stream().noneMatch(outages::isBusy);
  }

  void route(List<Message> messages, NodeValue sender) {
    messages.forEach(message -> route(message, sender));
  }

  private void route(Message message, @Nullable NodeValue sender) {
    switch (message.location()) {
      case ClientValue ignored -> replies.add(message);
      case NodeValue node -> {
        List<PhysicalNode> targets = routing.route(message.relation(), node, message.row());
        if (targets.isEmpty()) {
          unread++;
        } else if (outages.isLost(sender, node)) {
          listener.lost(message);
        } else {
          targets.forEach(
              target -> Objects.requireNonNull(nodes.get(target)).send(message, sender));
        }
      }
      default -> throw new IllegalStateException("no location: " + message);
    }
  }

  /** Takes back a message that still waits for its receivers. */
  void withdraw(Message message, NodeValue sender) {
    order.forEach(receiver ->
        receiver.waiting().stream()
            .filter(one -> one.message().equals(message) && sender.equals(one.sender()))
            .findFirst()
            .ifPresent(receiver::drop));
  }

  /** All replies, in the order in which they were sent. */
  public List<Message> replies() {
    return Collections.unmodifiableList(replies);
  }

  /** The replies to one client, in the order in which they were sent. */
  public List<Message> replies(ClientValue client) {
    return replies.stream().filter(reply -> reply.location().equals(client)).toList();
  }

  /**
   * Counts the messages without a receiver, because the component does not read them or the
   * instance does not exist.
   */
  public long unread() {
    return unread;
  }

  /**
   * The state of a node.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public NodeState state(PhysicalNode node) {
    return simulated(node).state();
  }

  Choices choices() {
    return random;
  }

  SimulatedNode simulated(PhysicalNode node) {
    SimulatedNode found = nodes.get(node);
    if (found == null) {
      throw new IllegalArgumentException("no node " + node.name());
    }
    return found;
  }

  /** Gives each periodic timer this many further firings. */
  public void armTimers(int firings) {
    order.forEach(node -> node.arm(firings));
  }

  /**
   * Gives one further firing to each periodic timer and each row of a keyed timer, on all nodes
   * that are up.
   */
  public void armAll() {
    order.stream().filter(node -> !outages.isDown(node.logical())).forEach(SimulatedNode::armAll);
  }

  /** Lets one timer event arrive at the processes of a logical node that read it. */
  public void fire(NodeValue node, Fact timer) {
    nodes.forEach((physical, each) -> {
      if (each.logical().equals(node) && placement.part(physical.part()).reads(timer.relation())) {
        each.arm(timer);
      }
    });
  }

  /** Resets the counts. */
  public void resetCounts() {
    requests = 0;
    order.forEach(SimulatedNode::resetCounts);
  }

  /** Returns the counts so far. */
  public Cardinalities cardinalities() {
    TreeMap<String, Cardinalities.NodeCounts> counts = new TreeMap<>();
    nodes.forEach((node, simulated) -> counts.put(node.name(), simulated.counts()));
    return new Cardinalities(requests, counts);
  }
}

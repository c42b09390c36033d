package dev.dedalus.library;

import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.sim.NetworkListener;
import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.evaluate.sim.SimulationSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Sharding;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.value.Value.TupleValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * A simulated state machine on {@code lib/paxos/machine.ded}, with control over its replicas. A
 * replica's step can be made to fail. As on a real node, the step then leaves no trace, and the
 * replica restarts from the state of its previous step.
 */
final class ReplicaGroup {
  private static final int ROUNDS_MAX = 150;

  /** The nodes of a child start with a higher incarnation than a parent with this many restarts. */
  private static final int PARENT_RESTARTS_MAX = 1;

  private final Placement placement;
  private final SimulatedNetwork network;
  private final Map<String, Integer> sent = new HashMap<>();
  private final Map<PhysicalNode, List<Fact>> committed = new HashMap<>();
  private Optional<BiPredicate<Integer, Message>> fails = Optional.empty();
  private int failures;

  /** Starts all nodes, and waits until they are ready. */
  ReplicaGroup(Placement placement, long seed) {
    this(placement, SimulationSettings.of(seed).withTimerFirings(1));
  }

  /** The same for one shard. */
  ReplicaGroup(Placement placement, Shard shard, long seed) {
    this(placement, settings(shard, seed));
  }

  ReplicaGroup(Placement placement, SimulationSettings settings) {
    this.placement = placement;
    this.network = new SimulatedNetwork(placement, settings, new Observer());
    awaitReady();
  }

  private ReplicaGroup(ReplicaGroup parent, Shard child, long seed) {
    this.placement = parent.placement;
    this.network = new SimulatedNetwork(placement, settings(child, seed), new Observer());
    List<NodeValue> nodes = placement.nodes().stream().map(PhysicalNode::logical).toList();
    for (int restart = 0; restart < PARENT_RESTARTS_MAX; restart++) {
      nodes.forEach(network::crash);
      nodes.forEach(network::start);
    }
    nodes.forEach(network::crash);
    for (PhysicalNode node : placement.nodes()) {
      List<Fact> facts = new ArrayList<>(network.state(node).facts());
      facts.removeIf(fact -> isDurable(node, fact));
      facts.addAll(parent.inherited(node, child));
      network.rollBack(node, facts);
    }
    nodes.forEach(network::start);
  }

  private static SimulationSettings settings(Shard shard, long seed) {
    SimulationSettings base = SimulationSettings.of(seed);
    return new SimulationSettings(seed, base.maxEvents(), 1, 1, base.steps().withShard(shard));
  }

  /** Starts one child of a split, from the durable state that each node has now. */
  ReplicaGroup split(Shard child, long seed) {
    return new ReplicaGroup(this, child, seed);
  }

  private List<Fact> inherited(PhysicalNode node, Shard child) {
    Sharding sharding = placement.program().sharding();
    return network.state(node).facts().stream()
        .filter(fact -> isDurable(node, fact))
        .filter(fact ->
            sharding.tableKey(node.component(), fact.relation()).stream()
                .allMatch(key -> child.owns(fact.row().get(key))))
        .toList();
  }

  private boolean isDurable(PhysicalNode node, Fact fact) {
    return GeneratedNames.isWritten(fact.relation())
        && placement.program().component(node.component()).keeps(fact.relation());
  }

  static NodeValue replica(int ordinal) {
    return new NodeValue("replica", ordinal);
  }

  static PhysicalNode process(int ordinal) {
    return new PhysicalNode("replica", "replica", ordinal, 0);
  }

  static NodeValue proposer(int ordinal) {
    return new NodeValue("proposer", ordinal);
  }

  static NodeValue acceptor(int ordinal) {
    return new NodeValue("acceptor", ordinal);
  }

  /** The highest ballot that an acceptor has promised. */
  TupleValue ballot() {
    return (TupleValue)
        placement.program().component("acceptor").nodes().stream()
            .flatMap(acceptor -> rows(acceptor, "paxos::promised").stream())
            .max(Comparator.naturalOrder())
            .orElseThrow()
            .get(0);
  }

  /** Whether a proposer has won the highest ballot. */
  boolean leads(int proposer) {
    return rows(proposer(proposer), "paxos::won").contains(Row.of(ballot()));
  }

  /** Cuts or restores the links between a node and its peers, in both directions. */
  void cut(NodeValue node, List<NodeValue> peers, boolean isCut) {
    BiConsumer<NodeValue, NodeValue> change = isCut ? network::lose : network::heal;
    for (NodeValue peer : peers) {
      change.accept(node, peer);
      change.accept(peer, node);
    }
  }

  /** The same for all other nodes. */
  void isolate(NodeValue node, boolean isCut) {
    cut(
        node,
        placement.nodes().stream().map(PhysicalNode::logical).filter(not(node::equals)).toList(),
        isCut);
  }

  List<Row> rows(NodeValue node, String relation) {
    return network
        .state(new PhysicalNode(node.component(), node.component(), node.ordinal(), 0))
        .rows(relation);
  }

  SimulatedNetwork network() {
    return network;
  }

  /** From now on, a replica's step fails if it sends a message that matches. */
  void failSteps(BiPredicate<Integer, Message> matches) {
    fails = Optional.of(matches);
  }

  /** The number of steps that have failed. */
  int failures() {
    return failures;
  }

  /** The number of rows of a channel that nodes have sent. */
  int sent(String channel) {
    return sent.getOrDefault(channel, 0);
  }

  List<Row> rows(int replica, String relation) {
    return network.state(process(replica)).rows(relation);
  }

  /** The value of a register with one integer. */
  long number(int replica, String register) {
    return ((Value.IntValue) rows(replica, register).getFirst().get(0)).value();
  }

  boolean isReady(NodeValue node) {
    return !network.isDown(node) && new ReadyNodes(placement, network).isReady(node);
  }

  /** Sends a request whose low is its id. */
  void submit(int client, int id, String request, Object... columns) {
    List<Value> values = SimulatedService.values(id, id);
    values.addAll(SimulatedService.values(columns));
    network.submit(new ClientValue(0, client), request, values);
  }

  /** Sends a request until it is answered, and returns the reply. All its replies must agree. */
  String call(int client, int id, String request, Object... columns) {
    return attempt(ROUNDS_MAX, client, id, request, columns).orElseThrow();
  }

  /** The same for a limited number of rounds; empty if there is no reply. */
  Optional<String> attempt(int rounds, int client, int id, String request, Object... columns) {
    int before = network.replies().size();
    Set<String> replies = new TreeSet<>();
    for (int round = 0; round < rounds && replies.isEmpty(); round++) {
      if (round % 10 == 0) {
        submit(client, id, request, columns);
      }
      rounds(1);
      for (Message reply : network.replies().subList(before, network.replies().size())) {
        if (reply.location().equals(new ClientValue(0, client))
            && reply.row().get(0).equals(Value.of(id))) {
          replies.add(reply.relation() + reply.row());
        }
      }
    }
    assertTrue(replies.size() <= 1, replies::toString);
    return replies.stream().findFirst();
  }

  void awaitReady() {
    List<NodeValue> nodes = placement.nodes().stream().map(PhysicalNode::logical).toList();
    await(() -> nodes.stream().allMatch(this::isReady), "all nodes are ready");
  }

  void await(BooleanSupplier holds, String what) {
    for (int round = 0; round < ROUNDS_MAX && !holds.getAsBoolean(); round++) {
      rounds(1);
    }
    assertTrue(holds.getAsBoolean(), what);
  }

  /** In each round, every timer fires once and the network runs until it is quiet. */
  void rounds(int count) {
    rounds(count, () -> {});
  }

  void rounds(int count, Runnable beforeEvent) {
    for (int round = 0; round < count; round++) {
      network.armAll();
      while (!runUntilFailure(beforeEvent)) {
        failures++;
      }
    }
  }

  private boolean runUntilFailure(Runnable beforeEvent) {
    try {
      assertTrue(
          network.run(() -> {
            beforeEvent.run();
            recordCommitted();
          }));
      return true;
    } catch (FailedStep failed) {
      PhysicalNode node = process(failed.replica);
      network.rollBack(node, committed.getOrDefault(node, List.of()));
      network.start(node.logical());
      return false;
    }
  }

  private void recordCommitted() {
    if (fails.isPresent()) {
      placement.nodes().stream()
          .filter(node -> node.component().equals("replica"))
          .forEach(node -> committed.put(node, network.state(node).facts()));
    }
  }

  /** Asserts that all replicas come to have the same rows, once they have forgotten tombstones. */
  void assertAgreement(String relation) {
    int replicas = placement.program().component("replica").instances();
    for (int i = 1; i < replicas; i++) {
      for (int round = 0; round < 20 && !sorted(0, relation).equals(sorted(i, relation)); round++) {
        rounds(1);
      }
      assertEquals(sorted(0, relation), sorted(i, relation), relation + " of replica " + i);
    }
  }

  private List<Row> sorted(int replica, String relation) {
    List<Row> rows = new ArrayList<>(rows(replica, relation));
    rows.sort(null);
    return rows;
  }

  private static final class FailedStep extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final int replica;

    private FailedStep(int replica) {
      this.replica = replica;
    }
  }

  private final class Observer implements NetworkListener {
    @Override
    public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
      int ordinal = node.logical().ordinal();
      if (node.component().equals("replica")
          && fails.isPresent()
          && sends.stream().anyMatch(send -> fails.get().test(ordinal, send))) {
        throw new FailedStep(ordinal);
      }
      sends.forEach(send -> sent.merge(send.relation(), 1, Integer::sum));
    }

    @Override
    public void lost(Message message) {}
  }
}

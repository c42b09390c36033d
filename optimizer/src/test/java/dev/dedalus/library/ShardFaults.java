package dev.dedalus.library;

import dev.dedalus.evaluate.sim.ShardedNetwork;
import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.history.ShardedService;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Random crashes, lost disks and lossy links, each in one shard. Any number of nodes may be down. A
 * node loses its disk only while all other nodes of its shard are ready and can replace its state.
 */
final class ShardFaults {
  private final List<NodeValue> nodes;
  private final List<NodeValue> recoverable;
  private final ShardedNetwork network;
  private final SplittableRandom random;
  private final Consumer<String> events;
  private final List<Link> lossy = new ArrayList<>();
  private final List<LostDisk> lostDisks = new ArrayList<>();
  private List<Shard> used = List.of();

  private record Link(NodeValue from, NodeValue to) {}

  private record LostDisk(Shard shard, NodeValue node) {}

  ShardFaults(
      Placement placement,
      ShardedNetwork network,
      SplittableRandom random,
      Consumer<String> events) {
    this.nodes = placement.nodes().stream().map(PhysicalNode::logical).toList();
    this.recoverable =
        nodes.stream()
            .filter(node -> placement.program().component(node.component()).recoversFromPeers())
            .toList();
    this.network = network;
    this.random = random;
    this.events = events;
  }

  private List<Shard> used() {
    int count = network.networks().size();
    if (used.isEmpty() || used.getFirst().count() != count) {
      used = ShardedService.keys().stream().map(key -> Shard.ofKey(key, count)).distinct().toList();
    }
    return used;
  }

  /** Returns the shards that own one of the clients' keys. */
  List<SimulatedNetwork> shardsInUse() {
    return used().stream().map(network::network).toList();
  }

  /** Whether every shard in use has a ready replica or server. */
  boolean areAllServing() {
    List<NodeValue> serving = replicas().isEmpty() ? nodes : replicas();
    return shardsInUse().stream().allMatch(shard -> serving.stream().anyMatch(shard::isReady));
  }

  /** Whether a node that lost its disk has not been ready since. */
  boolean isRecovering() {
    lostDisks.removeIf(lost ->
        used().stream()
            .filter(shard -> shard.descendsFrom(lost.shard()))
            .allMatch(shard -> network.network(shard).isReady(lost.node())));
    return !lostDisks.isEmpty();
  }

  /** Injects one fault. */
  void inject() {
    Shard shard = any(used());
    SimulatedNetwork victim = network.network(shard);
    NodeValue node = any(nodes);
    int kind = random.nextInt(3);
    if (kind == 0 && victim.isReady() && areReplicasCurrent(victim)) {
      LostDisk lost = new LostDisk(shard, any(recoverable));
      lostDisks.add(lost);
      victim.wipe(lost.node());
      events.accept("lost disk");
    } else if (kind == 1 && !victim.isDown(node)) {
      victim.crash(node);
      if (random.nextBoolean()) {
        victim.start(node);
      }
      events.accept("crash");
    } else if (kind == 2) {
      Link link = new Link(node, any(nodes));
      if (!link.from().equals(link.to())) {
        lossy.add(link);
        victim.lose(link.from(), link.to());
      }
    }
  }

  private List<NodeValue> replicas() {
    return nodes.stream().filter(node -> node.component().equals("replica")).toList();
  }

  /** Simulated timeouts fire at once, so a Paxos replica may be abandoned and not know it yet. */
  private boolean areReplicasCurrent(SimulatedNetwork shard) {
    List<Row> positions = rows(shard, "paxos::at");
    return rows(shard, "paxos::trimmed").stream()
        .allMatch(trimmed -> positions.stream().allMatch(at -> at.compareTo(trimmed) >= 0));
  }

  private List<Row> rows(SimulatedNetwork shard, String relation) {
    return replicas().stream()
        .flatMap(node -> shard.state(ReplicaGroup.process(node.ordinal())).rows(relation).stream())
        .toList();
  }

  /** Ends about half of the faults. */
  void repairSome() {
    repair(2);
  }

  void repairAll() {
    repair(1);
  }

  private void repair(int oneIn) {
    for (Link link : List.copyOf(lossy)) {
      if (random.nextInt(oneIn) == 0) {
        lossy.remove(link);
        network.networks().forEach(shard -> shard.heal(link.from(), link.to()));
      }
    }
    for (SimulatedNetwork shard : shardsInUse()) {
      for (NodeValue node : nodes) {
        if (shard.isDown(node) && random.nextInt(oneIn) == 0) {
          shard.start(node);
        }
      }
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

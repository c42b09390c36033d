package dev.dedalus.node;

import dev.dedalus.cutover.Fence;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A plan that runs in memory, with nodes that are slow, or lose their power for a while. */
final class SimulatedPlan {
  private static final int SLOWNESS_CHANGES_ONE_IN = 8;
  private static final int CALLS_MAX = 20;
  private static final int LAG_ROUNDS_MAX = 600;

  private final Placement placement;
  private final MemoryNetwork network;
  private final SimulatedRouters routers;
  private final SplittableRandom random;
  private final Set<PhysicalNode> slow = new LinkedHashSet<>();
  private final Set<PhysicalNode> away = new LinkedHashSet<>();
  private final Map<PhysicalNode, Fence> volatileFences = new HashMap<>();
  private Optional<NodeValue> lagging = Optional.empty();
  private int lagRounds;

  /** Adds routers to the nodes of a network. */
  SimulatedPlan(
      Placement placement,
      MemoryNetwork network,
      SimulatedRouters.Setting setting,
      SplittableRandom random) {
    this.placement = placement;
    this.network = network;
    this.routers = new SimulatedRouters(network, away::contains, setting, random);
    this.random = random;
  }

  SimulatedRouters routers() {
    return routers;
  }

  /** Nanoseconds since the first plan began. */
  long now() {
    return network.now();
  }

  /** How often a node has lost its power. */
  int crashes() {
    return network.crashes();
  }

  /** Runs a pass of each node that is not slow, down or paused. */
  void round() throws MalformedFrameException {
    if (random.nextInt(SLOWNESS_CHANGES_ONE_IN) == 0) {
      if (random.nextBoolean()) {
        slow.clear();
      } else {
        slow.add(any(placement.nodes()));
      }
    }
    if (--lagRounds < 0) {
      lagging = Optional.empty();
    }
    SortedMap<String, MemoryWal> logs = network.logs();
    network.round(node -> {
      MemoryWal log = logs.get(node.name());
      return !slow.contains(node)
          && lagging.filter(node.logical()::equals).isEmpty()
          && !away.contains(node)
          && !(log == null ? volatileFence(node) : log.fence()).isRaised()
          && (log == null || !log.isPaused());
    });
  }

  /** Lets a replica run no step for a while. It can still be copied. */
  void lag(ReplicatedLog log) {
    lagging = Optional.of(anyReplica(log));
    lagRounds = random.nextInt(LAG_ROUNDS_MAX);
  }

  /** Whether the replicas of some shard are at different positions, according to the model. */
  boolean hasLag(ReplicatedLog log) {
    return logged().stream()
            .filter(node -> node.component().equals(log.component()))
            .flatMap(node -> log(node).shardRows().stream())
            .filter(row -> row.fact().relation().equals(log.position()))
            .distinct()
            .count()
        > placement.shards();
  }

  /** Restarts a replica on blank disks. */
  void loseDisk(ReplicatedLog log) throws IOException {
    network.loseDisks(anyReplica(log), random.nextLong());
  }

  private NodeValue anyReplica(ReplicatedLog log) {
    return any(placement.program().component(log.component()).nodes());
  }

  /** Cuts the power of a running node, between two steps or during a write, or restores it. */
  void trouble() {
    if (logged().isEmpty()) {
      return;
    }
    if (!away.isEmpty() && random.nextBoolean()) {
      restart(any(List.copyOf(away)));
      return;
    }
    PhysicalNode node = any(network.nodes());
    switch (random.nextInt(12)) {
      case 0 -> network.nodes().forEach(this::restart);
      case 1 -> log(any(logged())).disk().failAt(1 + random.nextInt(CALLS_MAX));
      case 2, 3, 4, 5, 6 -> away.add(node);
      default -> restart(node);
    }
  }

  /** Restarts a node after a power failure, together with the other parts of its logical node. */
  void restart(PhysicalNode node) {
    away.remove(node);
    volatileFences.remove(node);
    network.restart(node);
  }

  /** Restores the power of all nodes, and lets none be slow. */
  void calm() {
    List.copyOf(away).forEach(this::restart);
    slow.clear();
    lagRounds = 0;
  }

  /** Whether all nodes are up and ready. */
  boolean isReady() {
    return away.isEmpty()
        && network.isReady()
        && network.logs().values().stream().allMatch(MemoryWal::hasWritten);
  }

  boolean isReady(PhysicalNode node) {
    return network.isReady(node);
  }

  /** Returns the fence of a node's current incarnation. */
  Fence fence(PhysicalNode node) {
    MemoryWal log = network.logs().get(node.name());
    return log == null ? volatileFence(node) : log.fence();
  }

  private Fence volatileFence(PhysicalNode node) {
    return volatileFences.computeIfAbsent(node, _ -> Fence.inMemory());
  }

  /** Whether a node is without power. */
  boolean isDown(PhysicalNode node) {
    return away.contains(node);
  }

  /** Whether a node is paused for a copy. */
  boolean isPaused() {
    return network.logs().values().stream().anyMatch(MemoryWal::isPaused);
  }

  /** Lets a node run that a migration has released. */
  void start(PhysicalNode node, MemoryWal log) {
    network.start(node, log);
  }

  /** Returns the running nodes that have a WAL. */
  List<PhysicalNode> logged() {
    return placement.nodes().stream()
        .filter(node -> network.logs().containsKey(node.name()))
        .toList();
  }

  MemoryWal log(PhysicalNode node) {
    return Objects.requireNonNull(network.logs().get(node.name()), node.name());
  }

  /** Returns the rows of each running node, for a failure message. */
  SortedMap<String, SortedSet<String>> rows() {
    SortedMap<String, SortedSet<String>> all = new TreeMap<>();
    network.logs().forEach((name, log) -> all.put(name, log.rows()));
    return all;
  }

  private <T> T any(List<T> choice) {
    return choice.get(random.nextInt(choice.size()));
  }

  Placement placement() {
    return placement;
  }
}

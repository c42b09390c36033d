package dev.dedalus.node;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SimulatedDisk;
import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The nodes of a placement without gates, in one thread: messages travel as bytes, as between
 * processes, but through memory. Time is counted: a round takes a little, and where nothing is
 * under way the next timer is due.
 */
final class MemoryNetwork {
  /** What a round of 64 requests takes on a machine with two cores. */
  private static final long ROUND_NANOS = 100_000;

  private final Placement placement;
  private final WireRelations relations;
  private final List<MemoryNode> members = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final List<ByteBuf> boxes = new ArrayList<>();
  private final Set<String> frozen = new HashSet<>();
  private final boolean compiled;
  private long now;
  private int crashes;

  /**
   * Nodes that have not run their first step.
   *
   * @param compiled whether they run compiled rules, or the reference evaluator
   */
  MemoryNetwork(Placement placement, boolean compiled) {
    this(placement, compiled, 0);
    placement.nodes().forEach(node -> members.add(new MemoryNode(this, node, Optional.empty())));
  }

  private MemoryNetwork(Placement placement, boolean compiled, long now) {
    this.placement = placement;
    this.relations = new WireRelations(placement);
    this.compiled = compiled;
    this.now = now;
  }

  /** Nodes with logs, on disks whose power may fail. */
  static MemoryNetwork logged(Placement placement, long seed) throws IOException {
    int sectorBytes = seed % 2 == 0 ? 512 : 4096;
    return onDisks(placement, node -> new SimulatedDisk(sectorBytes, seed), true, 0);
  }

  /** Nodes that go on with the logs that a folder has for them. */
  static MemoryNetwork goingOn(Placement placement, Path nodes) throws IOException {
    return onDisks(
        placement, node -> new SimulatedDisk(512, 0).with(nodes.resolve(node.name())), true, 0);
  }

  /** The disks of nodes that keep something. */
  @FunctionalInterface
  interface Disks {
    SimulatedDisk of(PhysicalNode node) throws IOException;
  }

  /**
   * Nodes that go on with what disks have.
   *
   * @param compiled whether they run compiled rules, or the reference evaluator
   * @param now nanoseconds since some start, not before any life that the disks know of
   */
  static MemoryNetwork onDisks(Placement placement, Disks disks, boolean compiled, long now)
      throws IOException {
    MemoryNetwork network = new MemoryNetwork(placement, compiled, now);
    for (PhysicalNode node : placement.nodes()) {
      Optional<MemoryWal> log =
          WalSchema.isLogged(placement, node)
              ? Optional.of(new MemoryWal(placement, node, disks.of(node)))
              : Optional.empty();
      network.members.add(new MemoryNode(network, node, log));
    }
    return network;
  }

  /** Returns a network in which the nodes with a WAL do not run until {@link #start}. */
  static MemoryNetwork waiting(Placement placement, boolean compiled, long now) {
    MemoryNetwork network = new MemoryNetwork(placement, compiled, now);
    for (PhysicalNode node : placement.nodes()) {
      if (!WalSchema.isLogged(placement, node)) {
        network.members.add(new MemoryNode(network, node, Optional.empty()));
      }
    }
    return network;
  }

  /** Starts a node that has been waiting. It receives the messages that were sent meanwhile. */
  void start(PhysicalNode node, MemoryWal log) {
    members.add(new MemoryNode(this, node, Optional.of(log)));
  }

  /** Returns the nodes that have been started. */
  List<PhysicalNode> nodes() {
    return members.stream().map(MemoryNode::node).toList();
  }

  Placement placement() {
    return placement;
  }

  boolean isCompiled() {
    return compiled;
  }

  /** The logs of the nodes that keep something, by their names. */
  SortedMap<String, MemoryWal> logs() {
    SortedMap<String, MemoryWal> logs = new TreeMap<>();
    members.forEach(member -> member.log().ifPresent(log -> logs.put(member.node().name(), log)));
    return logs;
  }

  /** The disks of the nodes that keep something. */
  List<SimulatedDisk> disks() {
    return members.stream().flatMap(member -> member.log().stream()).map(MemoryWal::disk).toList();
  }

  /**
   * Restarts a node after a power failure, together with the other parts of its logical node. The
   * partitions of a sharded plan restart alone.
   */
  void restart(PhysicalNode failed) {
    crashes++;
    Predicate<PhysicalNode> restarts =
        node ->
            placement.shards() > 1 ? node.equals(failed) : node.logical().equals(failed.logical());
    placement.nodes().stream().filter(restarts).forEach(node -> box(node.name()).clear());
    for (MemoryNode member : members) {
      if (restarts.test(member.node())) {
        member.restart(member.node().equals(failed));
      }
    }
  }

  /** Restarts all nodes of a logical node on blank disks. */
  void loseDisks(NodeValue logical, long seed) throws IOException {
    for (MemoryNode member : members) {
      if (member.node().logical().equals(logical) && member.log().isPresent()) {
        member.replaceDisk(new MemoryWal(placement, member.node(), new SimulatedDisk(512, seed)));
      }
    }
  }

  /** Whether all nodes count among the living. */
  boolean isReady() {
    return members.stream().allMatch(MemoryNode::isReady);
  }

  boolean isReady(PhysicalNode node) {
    return members.stream().anyMatch(member -> member.node().equals(node) && member.isReady());
  }

  /** How often a node's power has failed. */
  int crashes() {
    return crashes;
  }

  /** What is under way to a process; whoever reads it clears it. */
  ByteBuf box(String name) {
    return box(number(name));
  }

  ByteBuf box(int number) {
    return boxes.get(number);
  }

  int number(String name) {
    if (!names.contains(name)) {
      names.add(name);
      boxes.add(Unpooled.buffer());
    }
    return names.indexOf(name);
  }

  WireRelations relations() {
    return relations;
  }

  /** Nanoseconds since the start. */
  long now() {
    return now;
  }

  /** Leaves a node out of every later {@link #round()}. */
  void freeze(String node) {
    frozen.add(node);
  }

  /** Every node takes what has arrived. */
  void round() throws MalformedFrameException {
    round(node -> !frozen.contains(node.name()));
  }

  /** Some nodes take what has arrived; it waits for the others. */
  void round(Predicate<PhysicalNode> going) throws MalformedFrameException {
    boolean quiet = true;
    List<MemoryNode> some = members.stream().filter(member -> going.test(member.node())).toList();
    for (MemoryNode member : some) {
      int[] before = boxes.stream().mapToInt(ByteBuf::writerIndex).toArray();
      try {
        quiet &= !member.go();
      } catch (PowerFailure failure) {
        // Nothing of the pass has left.
        for (int box = 0; box < before.length; box++) {
          boxes.get(box).writerIndex(before[box]);
        }
        restart(member.node());
      }
    }
    now += quiet ? nanosToTimer(some) : ROUND_NANOS;
  }

  private static long nanosToTimer(List<MemoryNode> some) {
    return some.stream()
        .map(MemoryNode::nanosLeft)
        .flatMapToLong(OptionalLong::stream)
        .min()
        .orElse(ROUND_NANOS);
  }
}

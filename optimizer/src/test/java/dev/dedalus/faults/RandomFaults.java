package dev.dedalus.faults;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A random fault schedule: crashes, frozen nodes, lost disks and links that lose messages. Each
 * fault hits one shard. A test either calls {@link #step} from time to time, or asks for one kind
 * of fault, and ends with {@link #repairAll}.
 */
public final class RandomFaults {
  /** How many nodes of one component and shard may be unavailable at once. */
  public enum Limit {
    /** Any number. */
    NONE,
    /** As many as the component {@code survives}. A node is available as soon as it runs. */
    UNTIL_STARTED,
    /** As many as the component {@code survives}. A node is available once it is ready. */
    UNTIL_READY
  }

  private static final int LOSSY_LINKS_BITS = 4;
  private static final int FROZEN_ONE_IN = 3;

  private final CheckedProgram program;
  private final Supplier<List<SimulatedNetwork>> shards;
  private final SplittableRandom random;
  private final Limit limit;
  private final List<NodeValue> nodes;
  private final int lossyLinksMax;
  private final List<Component> unstable;
  private final List<Link> lossy = new ArrayList<>();
  private final List<Victim> frozen = new ArrayList<>();
  private final List<Victim> wiped = new ArrayList<>();
  private boolean freezes;
  private boolean losesLoopback;
  private int crashes;

  private record Link(NodeValue from, NodeValue to) {}

  private record Victim(SimulatedNetwork shard, NodeValue node) {}

  public RandomFaults(FaultyCluster cluster, Limit limit, SplittableRandom random) {
    this(cluster.placement().program(), cluster::networks, limit, random);
  }

  /** Creates a schedule for networks that have their own listeners. */
  public RandomFaults(
      CheckedProgram program,
      Supplier<List<SimulatedNetwork>> shards,
      Limit limit,
      SplittableRandom random) {
    this.program = program;
    this.shards = shards;
    this.limit = limit;
    this.random = random;
    this.nodes = program.components().stream().flatMap(each -> each.nodes().stream()).toList();
    this.lossyLinksMax = 1 << random.nextInt(LOSSY_LINKS_BITS);
    this.unstable =
        random.nextBoolean() ? program.components() : List.of(any(program.components()));
  }

  /** Lets some nodes freeze instead of crashing. They resume later with all their state. */
  public RandomFaults withFreezes() {
    freezes = true;
    return this;
  }

  /** Lets the messages that a node sends to itself be lost, too. */
  public RandomFaults withLoopbackLosses() {
    losesLoopback = true;
    return this;
  }

  /**
   * Begins or ends one fault. Schedules differ in how many links lose messages at once, and in
   * whether the nodes of all components stop or only those of one.
   */
  public void step() {
    SimulatedNetwork shard = anyShard();
    if (random.nextBoolean()) {
      if (lossy.size() >= lossyLinksMax) {
        heal(lossy.getFirst());
      } else {
        lose(shard, any(any(program.components()).nodes()), any(any(program.components()).nodes()));
      }
      return;
    }
    Component component = any(unstable);
    List<NodeValue> unavailable = unavailable(shard, component);
    if (random.nextBoolean()) {
      stop(new Victim(shard, any(component.nodes())));
    } else if (!unavailable.isEmpty()) {
      resume(new Victim(shard, any(unavailable)));
    }
  }

  /** Stops any node, or lets any link lose messages, until the fault is repaired. */
  public void inject() {
    SimulatedNetwork shard = anyShard();
    if (random.nextBoolean()) {
      stop(new Victim(shard, any(nodes)));
    } else {
      lose(shard, any(nodes), any(nodes));
    }
  }

  /** Stops any node, and resumes it at once. */
  public void restart() {
    Victim victim = new Victim(anyShard(), any(nodes));
    stop(victim);
    resume(victim);
  }

  /**
   * Crashes a node that {@code recovers from peers}, and empties its disk. Nothing happens unless
   * all nodes of the chosen shard are ready.
   *
   * @param isRedundant whether the other nodes of a ready shard can replace the state of any node
   * @return the node, which is down
   */
  public Optional<NodeValue> loseDisk(Predicate<SimulatedNetwork> isRedundant) {
    SimulatedNetwork shard = anyShard();
    if (!shard.isReady() || !isRedundant.test(shard)) {
      return Optional.empty();
    }
    NodeValue node = any(nodes.stream().filter(each -> of(each).recoversFromPeers()).toList());
    wiped.add(new Victim(shard, node));
    shard.wipe(node);
    return Optional.of(node);
  }

  /** Ends about half of the faults. */
  public void repairSome() {
    repair(random::nextBoolean);
  }

  public void repairAll() {
    repair(() -> true);
  }

  public int crashes() {
    return crashes;
  }

  public int lostDisks() {
    return wiped.size();
  }

  /** Whether a node that lost its disk since the last split is not ready. */
  public boolean isRecovering() {
    return wiped.stream()
        .anyMatch(each -> shards.get().contains(each.shard) && !each.shard.isReady(each.node));
  }

  private void repair(BooleanSupplier isRepaired) {
    for (Link link : List.copyOf(lossy)) {
      if (isRepaired.getAsBoolean()) {
        heal(link);
      }
    }
    for (SimulatedNetwork shard : shards.get()) {
      for (NodeValue node : nodes) {
        if (isRepaired.getAsBoolean()) {
          resume(new Victim(shard, node));
        }
      }
    }
  }

  private List<NodeValue> unavailable(SimulatedNetwork shard, Component component) {
    return component.nodes().stream()
        .filter(node ->
            shard.isDown(node)
                || frozen.contains(new Victim(shard, node))
                || (limit == Limit.UNTIL_READY && !shard.isReady(node)))
        .toList();
  }

  private void stop(Victim victim) {
    Component component = of(victim.node);
    List<NodeValue> unavailable = unavailable(victim.shard, component);
    boolean isAllowed =
        limit == Limit.NONE
            || unavailable.size() < component.survives()
            || unavailable.contains(victim.node);
    if (!isAllowed || victim.shard.isDown(victim.node)) {
      return;
    }
    if (freezes && random.nextInt(FROZEN_ONE_IN) == 0 && !frozen.contains(victim)) {
      frozen.add(victim);
      victim.shard.freeze(victim.node, true);
    } else {
      resume(victim);
      victim.shard.crash(victim.node);
      crashes++;
    }
  }

  private void resume(Victim victim) {
    if (frozen.remove(victim)) {
      victim.shard.freeze(victim.node, false);
    }
    if (victim.shard.isDown(victim.node)) {
      victim.shard.start(victim.node);
    }
  }

  private void lose(SimulatedNetwork shard, NodeValue from, NodeValue to) {
    if (losesLoopback || !from.equals(to)) {
      shard.lose(from, to);
      if (!lossy.contains(new Link(from, to))) {
        lossy.add(new Link(from, to));
      }
    }
  }

  /** The children of a split inherit lossy links, so a link heals in all shards. */
  private void heal(Link link) {
    lossy.remove(link);
    shards.get().forEach(shard -> shard.heal(link.from, link.to));
  }

  private Component of(NodeValue node) {
    return program.component(node.component());
  }

  private SimulatedNetwork anyShard() {
    List<SimulatedNetwork> all = shards.get();
    return all.size() == 1 ? all.getFirst() : any(all);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

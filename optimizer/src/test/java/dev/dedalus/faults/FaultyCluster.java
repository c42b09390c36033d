package dev.dedalus.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.evaluate.Message;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The simulated nodes of a program, with the faults that a test chooses. Time passes in rounds: in
 * each round, every timer fires once and the network runs until it is quiet.
 *
 * <p>Faults and queries concern the first shard in use. All shards are in use until {@link #focus}
 * or {@link #useKeys} is called. A wait that exceeds its bound throws a {@link
 * WrongAnswerException} whose message begins with {@link #NO_PROGRESS}.
 */
public class FaultyCluster {
  public static final String NO_PROGRESS = "no progress";

  private static final int ROUNDS_MAX = 60;
  private static final int AGREEMENT_ROUNDS_MAX = 20;

  private final Placement placement;
  private final ShardedNetwork shards;
  private final long eventsMax;
  private final int roundsMax;
  private final SentMessages sent = new SentMessages();
  private final StepFailures failures = new StepFailures();
  private final ManualClocks clocks = new ManualClocks();
  private Predicate<Shard> isInUse = _ -> true;
  private Optional<SimulatedNetwork> focused = Optional.empty();

  /** Starts one shard, whose waits are bounded by 60 rounds. */
  public FaultyCluster(StepFunctionCache functions, SimulationSettings settings) {
    this(functions, 1, settings, ROUNDS_MAX);
  }

  /**
   * Starts all nodes, without waiting until they are ready.
   *
   * @param functions share them between the runs of one thread, because compiling takes long
   * @param roundsMax the bound of every wait
   */
  public FaultyCluster(
      StepFunctionCache functions, int shardCount, SimulationSettings settings, int roundsMax) {
    this.placement = functions.placement();
    this.eventsMax = settings.maxEvents();
    this.roundsMax = roundsMax;
    this.shards =
        new ShardedNetwork(
            functions, shardCount, settings.withClocks(clocks), shard -> sent.of(shard, failures));
  }

  /** Returns the process of a node whose component is neither split nor partitioned. */
  public static PhysicalNode process(NodeValue node) {
    return new PhysicalNode(node.component(), node.component(), node.ordinal(), 0);
  }

  public Placement placement() {
    return placement;
  }

  public ShardedNetwork shards() {
    return shards;
  }

  /** Returns the controls of {@code self::clock}. */
  public ManualClocks clocks() {
    return clocks;
  }

  /** Returns the shards in use. */
  public List<SimulatedNetwork> networks() {
    return shards.shards().stream().filter(isInUse).map(shards::network).toList();
  }

  /** Returns the first shard in use, which has the simple faults: crash, freeze, lose and wipe. */
  public SimulatedNetwork network() {
    return shards.network(firstShard());
  }

  private Shard firstShard() {
    return shards.shards().stream().filter(isInUse).findFirst().orElseThrow();
  }

  /** From now on, only this shard runs, and it gets every request, whatever its key. */
  public void focus(Shard shard) {
    isInUse = shard::equals;
    focused = Optional.of(shards.network(shard));
  }

  /** From now on, timers fire only in the shards that own one of these keys, which saves time. */
  public void useKeys(List<Value> keys) {
    isInUse = shard -> keys.stream().anyMatch(shard::owns);
  }

  /** Splits all shards, and focuses on one child. */
  public void split(Shard child) {
    shards.split(child.count());
    focus(child);
  }

  /** Crashes a node, and starts it again with its durable state. */
  public void restart(NodeValue node) {
    network().crash(node);
    network().start(node);
  }

  /** Crashes a node, and starts it again with an empty disk. */
  public void replaceDisk(NodeValue node) {
    network().wipe(node);
    network().start(node);
  }

  /** Cuts or restores the links between a node and its peers, in both directions. */
  public void cut(NodeValue node, List<NodeValue> peers, boolean isCut) {
    BiConsumer<NodeValue, NodeValue> change = isCut ? network()::lose : network()::heal;
    for (NodeValue peer : peers) {
      change.accept(node, peer);
      change.accept(peer, node);
    }
  }

  /** Cuts or restores the links between a node and all other nodes. */
  public void isolate(NodeValue node, boolean isCut) {
    Stream<NodeValue> nodes = placement.nodes().stream().map(PhysicalNode::logical);
    cut(node, nodes.filter(other -> !other.equals(node)).toList(), isCut);
  }

  /**
   * From now on, a node of this component restarts if its step exceeds a limit or a function
   * throws. Otherwise the exception ends the test.
   */
  public void recoverFromFailedSteps(String component) {
    failSteps(component, (_, _) -> false);
  }

  /** Like {@link #recoverFromFailedSteps}, but a step also fails if it sends a matching message. */
  public void failSteps(String component, BiPredicate<NodeValue, Message> matches) {
    failures.begin(firstShard(), network(), nodes(component), matches);
  }

  /** Returns the number of steps that have failed. */
  public int failedSteps() {
    return failures.count();
  }

  public RetryingClient client(int number) {
    return new RetryingClient(this, new ClientValue(0, number));
  }

  /** Sends a request once. The columns are those that it declares. */
  public void submit(ClientValue client, String request, List<Value> columns) {
    focused.ifPresentOrElse(
        network -> network.submit(client, request, columns),
        () -> shards.submit(client, request, columns));
  }

  /** Sends a request once, to a chosen node. */
  public void submit(ClientValue client, String request, List<Value> columns, NodeValue target) {
    focused.ifPresentOrElse(
        network -> network.submit(client, request, columns, target),
        () -> shards.submit(client, request, columns, target));
  }

  /** Returns all replies, in the order in which they were sent. */
  public List<Message> replies() {
    return focused.map(SimulatedNetwork::replies).orElseGet(shards::replies);
  }

  /** Runs at most so many events, and returns whether the network is quiet. */
  public boolean run(long events, Runnable beforeEvent) {
    return failures.run(
        beforeEvent,
        each -> focused.isPresent() ? focused.get().run(events, each) : shards.run(events, each));
  }

  /** Runs until the network is quiet. Only timers that are already armed fire. */
  public void deliver() {
    deliver(() -> {});
  }

  public void deliver(Runnable beforeEvent) {
    if (!run(eventsMax, beforeEvent)) {
      throw new WrongAnswerException("the network is never quiet");
    }
  }

  /** Fires one timer of a node, and then runs until the network is quiet. */
  public void fire(NodeValue node, Fact timer) {
    network().fire(node, timer);
    deliver();
  }

  public void rounds(int count) {
    rounds(count, () -> {});
  }

  public void rounds(int count, Runnable beforeEvent) {
    for (int round = 0; round < count; round++) {
      clocks.beginRound();
      networks().forEach(SimulatedNetwork::armAll);
      deliver(beforeEvent);
    }
  }

  public int roundsMax() {
    return roundsMax;
  }

  /** Lets rounds pass until a condition holds. */
  public void await(BooleanSupplier condition, String what) {
    await(condition, () -> what, () -> rounds(1));
  }

  void await(BooleanSupplier condition, Supplier<String> what, Runnable round) {
    for (int rounds = 0; !condition.getAsBoolean(); rounds++) {
      if (rounds == roundsMax) {
        throw new WrongAnswerException(NO_PROGRESS + " while waiting until " + what.get());
      }
      round.run();
    }
  }

  public void awaitReady() {
    await(this::isReady, "all nodes are ready");
  }

  /** Like {@link #awaitReady}, but arms no keyed timer. */
  public void awaitFirstStart() {
    await(
        this::isReady,
        () -> "all nodes are ready",
        () -> {
          clocks.beginRound();
          networks().forEach(network -> network.armTimers(1));
          deliver();
        });
  }

  private boolean isReady() {
    return networks().stream().allMatch(SimulatedNetwork::isReady);
  }

  /** Waits until all nodes of a component have the same rows, which may include tombstones. */
  public void assertAgreement(String component, String relation) {
    Function<NodeValue, Set<Row>> rows = node -> new TreeSet<>(rows(node, relation));
    NodeValue first = nodes(component).getFirst();
    for (NodeValue node : nodes(component)) {
      for (int round = 0;
          round < AGREEMENT_ROUNDS_MAX && !rows.apply(first).equals(rows.apply(node));
          round++) {
        rounds(1);
      }
      assertEquals(rows.apply(first), rows.apply(node), relation + " of " + node);
    }
  }

  public List<NodeValue> nodes(String component) {
    return placement.program().component(component).nodes();
  }

  /** Returns the rows in the last tick of a running node, including derived ones. */
  public List<Row> rows(NodeValue node, String relation) {
    return network().state(process(node)).rows(relation);
  }

  /** Returns the value of a register with one integer. */
  public long number(NodeValue node, String register) {
    return ((Value.IntValue) rows(node, register).getFirst().get(0)).value();
  }

  /** Returns the rows that a node retains across ticks. The node may be down. */
  public NavigableSet<Row> retained(NodeValue node, String relation) {
    return retained(process(node), relation);
  }

  /** Returns the rows that all processes of a component retain, including duplicates. */
  public List<Row> retained(String component, String relation) {
    return placement.nodes().stream()
        .filter(node -> node.component().equals(component))
        .flatMap(node -> retained(node, relation).stream())
        .toList();
  }

  private NavigableSet<Row> retained(PhysicalNode node, String relation) {
    return network().state(node).carried().getOrDefault(relation, new TreeSet<>());
  }

  /** Returns the messages that the nodes have sent on a channel. */
  public List<Message> sent(String channel) {
    return sent.on(firstShard(), channel);
  }

  /** Reports every later message of every shard, including replies. */
  public void onSend(BiConsumer<Shard, Message> observer) {
    sent.observe(observer);
  }
}

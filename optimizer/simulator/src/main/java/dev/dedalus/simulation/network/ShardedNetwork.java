package dev.dedalus.simulation.network;

import dev.dedalus.courier.ServerLinks;
import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The definition of {@code sharded by}: one {@link SimulatedNetwork} of the unsharded program for
 * each shard. Shards share no row and no message.
 *
 * <ul>
 *   <li>A request goes to the shard that owns its key, and only that shard's reply counts.
 *   <li>Shards fail independently. Faults are injected through {@link #network}.
 *   <li>A {@linkplain #split split} is a power failure of all hosts, after which each child starts
 *       with the durable rows of its ancestor. A {@code sharded by} table is divided by key.
 * </ul>
 *
 * <p>With one shard and no split, a run is identical to that of a {@link SimulatedNetwork} with the
 * same settings, for any program and placement.
 */
public final class ShardedNetwork {
  /** The upper half of a session of a router. As in a real one, it is negative. */
  public static final long ROUTER = Long.MIN_VALUE;

  private final List<Notice> notices = new ArrayList<>();
  private final StepFunctionCache functions;
  private final CheckedProgram program;
  private final SimulationSettings settings;
  private final Function<Shard, NetworkListener> listeners;
  private final SplittableRandom random;
  private final List<Message> replies = new ArrayList<>();

  /** The keys of the requests that were submitted. A client can misuse an id for several keys. */
  private final Map<RequestId, Set<Value>> keys = new HashMap<>();

  private List<Member> members;

  /** A reply as it reaches a router. */
  public record Notice(Shard shard, Message reply) {}

  private record RequestId(Value client, Value id) {}

  private static final class Member {
    private final Shard shard;
    private final SimulatedNetwork network;
    private int collectedReplies;

    private Member(Shard shard, SimulatedNetwork network) {
      this.shard = shard;
      this.network = network;
    }
  }

  /** Starts all nodes of all shards, without a listener. */
  public ShardedNetwork(StepFunctionCache functions, int count, SimulationSettings settings) {
    this(functions, count, settings, shard -> NetworkListener.NONE);
  }

  /**
   * Starts all nodes of all shards.
   *
   * @param functions of the placement of each shard, which must be the unoptimized program if there
   *     are several shards
   * @param listeners returns the listener of each shard, also of those that splits create
   * @throws IllegalArgumentException if the placement cannot run as this many shards
   */
  public ShardedNetwork(
      StepFunctionCache functions,
      int count,
      SimulationSettings settings,
      Function<Shard, NetworkListener> listeners) {
    this.functions = functions;
    this.program = functions.placement().program();
    this.settings = settings;
    this.listeners = listeners;
    this.random = new SplittableRandom(~settings.seed());
    List<Member> started = new ArrayList<>();
    for (Shard shard : shardsOf(count)) {
      SimulationSettings own =
          settings.forShard(shard, count == 1 ? settings.seed() : random.nextLong());
      started.add(new Member(shard, new SimulatedNetwork(functions, own, listeners.apply(shard))));
    }
    this.members = started;
  }

  /** Whether a placement can be simulated as several shards. */
  public static boolean isShardable(Placement placement) {
    return placement.program().sharding().isDeclared()
        && placement.equals(Placement.asWritten(placement.program()));
  }

  private List<Shard> shardsOf(int count) {
    if (!Shard.isCount(count) || (count > 1 && !isShardable(functions.placement()))) {
      throw new IllegalArgumentException("this placement cannot run as " + count + " shards");
    }
    return IntStream.range(0, count).mapToObj(index -> new Shard(index, count)).toList();
  }

  /** Returns the current shards, in order. */
  public List<Shard> shards() {
    return members.stream().map(member -> member.shard).toList();
  }

  /** Returns the simulation of a current shard. A split replaces it. */
  public SimulatedNetwork network(Shard shard) {
    if (shard.count() != members.size()) {
      throw new IllegalArgumentException(shard + " is not one of " + members.size() + " shards");
    }
    return members.get(shard.index()).network;
  }

  /** Returns the simulations of all current shards, in order. */
  public List<SimulatedNetwork> networks() {
    return members.stream().map(member -> member.network).toList();
  }

  /**
   * Returns the key of a request, or empty if the program is not sharded.
   *
   * @param columns as declared, without the client
   */
  public static Optional<Value> key(CheckedProgram program, String request, List<Value> columns) {
    OptionalInt column = program.sharding().requestKey(request);
    return column.isPresent() ? Optional.of(columns.get(column.getAsInt() - 1)) : Optional.empty();
  }

  /** Sends a request to the shard of its key, as {@link SimulatedNetwork#submit} does. */
  public void submit(ClientValue client, String request, List<Value> columns) {
    route(client, request, columns).submit(client, request, columns);
  }

  /** Sends a request to one logical node in the shard of its key. */
  public void submit(ClientValue client, String request, List<Value> columns, NodeValue target) {
    route(client, request, columns).submit(client, request, columns, target);
  }

  /** Sends a message of a router to a node of the shard that the router has chosen. */
  public void submit(int shard, Message message) {
    ClientValue client = (ClientValue) message.row().get(0);
    List<Value> columns = message.row().slice(1, message.row().arity()).values();
    var _ = route(client, message.relation(), columns);
    members
        .get(shard)
        .network
        .submit(client, message.relation(), columns, (NodeValue) message.location());
  }

  private SimulatedNetwork route(ClientValue client, String request, List<Value> columns) {
    Optional<Value> key = key(program, request, columns);
    if (key.isEmpty()) {
      return members.getFirst().network;
    }
    members.forEach(this::collectReplies);
    for (int column : idColumn(program.global(request)).stream().toArray()) {
      RequestId id = new RequestId(client, columns.get(column - 1));
      keys.computeIfAbsent(id, none -> new HashSet<>()).add(key.get());
    }
    return network(Shard.ofKey(key.get(), members.size()));
  }

  /** Returns the links of a simulated router to the servers of a service. */
  public static ServerLinks links(CheckedProgram program, IntFunction<SimulatedNetwork> shards) {
    List<NodeValue> servers = program.components().getFirst().nodes();
    return (shard, server, channel, columns) ->
        (server == ServerLinks.ALL ? servers : List.of(servers.get(server)))
            .forEach(node ->
                shards.apply(shard).submit(new ClientValue(ROUTER, 0), channel, columns, node));
  }

  /** Returns the position of {@code id} among the columns of a request or reply. */
  public static OptionalInt idColumn(Relation relation) {
    return IntStream.range(0, relation.arity())
        .filter(column -> relation.columns().get(column).name().equals("id"))
        .findFirst();
  }

  /** Returns the replies that count, in the order in which they were sent. */
  public List<Message> replies() {
    members.forEach(this::collectReplies);
    return Collections.unmodifiableList(replies);
  }

  /**
   * Returns all replies since the last call, including foreign ones and those that a router handles
   * itself.
   */
  public List<Notice> takeNotices() {
    members.forEach(this::collectReplies);
    List<Notice> taken = List.copyOf(notices);
    notices.clear();
    return taken;
  }

  private void collectReplies(Member member) {
    List<Message> sent = member.network.replies();
    for (; member.collectedReplies < sent.size(); member.collectedReplies++) {
      Message reply = sent.get(member.collectedReplies);
      notices.add(new Notice(member.shard, reply));
      if (!isForRouter(reply)
          && (member.shard.count() == 1 || answersOwnRequest(member.shard, reply))) {
        replies.add(reply);
      }
    }
  }

  /** Whether a router handles a reply itself, instead of passing it on to a client. */
  public boolean isForRouter(Message reply) {
    return (RouterProtocol.isReply(reply.relation()) && ServiceContract.isService(program))
        || (reply.location() instanceof ClientValue session && session.high() < 0);
  }

  private boolean answersOwnRequest(Shard shard, Message reply) {
    Value id = reply.row().get(idColumn(program.global(reply.relation())).orElseThrow());
    return keys.getOrDefault(new RequestId(reply.location(), id), Set.of()).stream()
        .anyMatch(shard::owns);
  }

  /**
   * Splits all shards at once. Messages in flight and relations that are not durable are lost.
   * Every node that was running starts again in each child, as a later incarnation. Commands that
   * were durable but not yet executed therefore finish in every child.
   *
   * <p>A node that was down stays down in each child, a recovery from a lost disk continues, and
   * links that lose messages continue to do so.
   *
   * @param count the new number of shards; the current number restarts all shards and drops their
   *     foreign rows, as any migration does
   * @throws IllegalArgumentException if the number falls, or the placement cannot be sharded
   */
  public void split(int count) {
    if (count < members.size()) {
      throw new IllegalArgumentException("shards cannot merge: " + members.size() + " to " + count);
    }
    List<Shard> shards = shardsOf(count);
    List<Member> children = new ArrayList<>();
    for (Member ancestor : members) {
      List<NodeValue> running = ancestor.network.powerOff();
      collectReplies(ancestor);
      notices.clear();
      for (Shard child : shards) {
        if (child.descendsFrom(ancestor.shard)) {
          SimulatedNetwork network =
              new SimulatedNetwork(
                  ancestor.network,
                  settings.forShard(child, random.nextLong()),
                  listeners.apply(child),
                  (component, fact) -> !child.isForeign(program, component, fact));
          network.startTogether(running);
          children.add(new Member(child, network));
        }
      }
    }
    members = children;
  }

  /**
   * Runs until all shards are quiet. Each event is an event of a random shard that is not quiet.
   *
   * @param events the limit, over all shards
   * @param beforeEvent runs before every event, and may submit requests, inject faults and split
   * @return whether all shards are quiet
   * @throws dev.dedalus.evaluate.StepException if a step exceeds a limit
   */
  public boolean run(long events, Runnable beforeEvent) {
    for (long event = 0; event < events; event++) {
      beforeEvent.run();
      List<Member> busy = members.stream().filter(member -> !member.network.isQuiet()).toList();
      if (busy.isEmpty()) {
        return true;
      }
      Member next = busy.get(random.nextInt(busy.size()));
      var _ = next.network.run(1, () -> {});
      collectReplies(next);
    }
    return members.stream().allMatch(member -> member.network.isQuiet());
  }

  /** Lets every timer of every shard fire once more, as {@link SimulatedNetwork#armAll} does. */
  public void armAll() {
    members.forEach(member -> member.network.armAll());
  }
}

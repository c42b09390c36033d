package dev.dedalus.testing;

import dev.dedalus.courier.Columns;
import dev.dedalus.courier.RowRouter;
import dev.dedalus.evaluate.Message;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The links between a router and the servers of a test. While faults last, they lose some of the
 * router's own replies, and the servers may be short of space.
 */
final class RouterNetwork implements RowRouter.Servers {
  private static final int LOST_ONE_IN = 12;
  private static final long AMPLE_BYTES = 1L << 40;

  /** Some runs vary the free space among these, so that messages are parked. */
  private static final List<Long> FREE_BYTES = List.of(0L, 0L, 600L, 6_000L, 40_000L, 1_000_000L);

  private static final int SPACE_CHANGES_ONE_IN = 100;
  private static final Set<String> CLIENT_CHANNELS =
      Set.of(
          RouterProtocol.name(ToServer.Subscribe.class),
          RouterProtocol.name(ToServer.Release.class));

  private final TestRun run;
  private final ShardedNetwork network;

  private final SplittableRandom random;
  private final Consumer<Fact> clientRequests;
  private final boolean isShortOfSpace;
  private final Map<History.RequestId, Fact> ownRequests = new HashMap<>();

  /**
   * The last attempt of each client's command that may wait. The network delivers it again later.
   */
  private final Map<Value, Fact> duplicates = new LinkedHashMap<>();

  private List<SimulatedNetwork> connected = List.of();
  private Set<NodeValue> down = Set.of();
  private Optional<NodeValue> preferred = Optional.empty();
  private Consumer<History.RequestId> newOwnRequests = _ -> {};
  private boolean cutsOffCourier;
  private long freeBytes = AMPLE_BYTES;
  private long lastSession;
  private int duplicatedAt;

  /**
   * Creates links that are not connected yet.
   *
   * @param clientRequests receives each request that the router sends in a client's session
   */
  RouterNetwork(
      TestRun run,
      ServiceContract contract,
      SplittableRandom random,
      Consumer<Fact> clientRequests) {
    this.run = run;
    this.network = run.execution.network();
    this.random = random;
    this.clientRequests = clientRequests;
    this.isShortOfSpace = contract.hasFlowControl() && random.nextBoolean();
  }

  /** Connects a new router to the current shards. */
  void connect(boolean withoutCourier) {
    connected = network.networks();
    cutsOffCourier = withoutCourier;
  }

  /** Whether {@link #connect} would change nothing. */
  boolean isConnected(boolean withoutCourier) {
    return cutsOffCourier == withoutCourier && connected.equals(network.networks());
  }

  /** Runs an action during which the router can reach only one server. */
  void preferring(NodeValue server, Runnable action) {
    preferred = Optional.of(server);
    action.run();
    preferred = Optional.empty();
  }

  /** Runs an action, and reports the requests that it begins in the router's own sessions. */
  void observing(Consumer<History.RequestId> begun, Runnable action) {
    newOwnRequests = begun;
    action.run();
    newOwnRequests = _ -> {};
  }

  @Override
  public boolean isReachable(int shard, NodeValue server) {
    return !connected.get(shard).isDown(server) && preferred.map(server::equals).orElse(true);
  }

  @Override
  public void send(int shard, Message message) {
    Fact fact = new Fact(message.relation(), message.row());
    boolean isRequest = run.setup.program.global(fact.relation()).kind() == Relation.Kind.REQUEST;
    if (!isRequest) {
      if (cutsOffCourier && !CLIENT_CHANNELS.contains(fact.relation())) {
        return;
      }
    } else if (((ClientValue) fact.row().get(0)).high() < 0) {
      History.RequestId id = run.history.id(fact).orElseThrow();
      if (ownRequests.put(id, fact) == null) {
        newOwnRequests.accept(id);
      }
    } else {
      clientRequests.accept(fact);
      if (mayWait(fact)) {
        duplicates.put(fact.row().get(0), fact);
      }
    }
    if (isRequest && mayWait(fact)) {
      run.narration.note(
          () -> "the router tries " + run.setup.showRequest(fact) + ", which may wait");
    }
    network.submit(shard, message);
  }

  private static boolean mayWait(Fact request) {
    return RouterProtocol.mayWait(new Columns(request.row().values()).number(2));
  }

  @Override
  public long freeBytes() {
    return freeBytes;
  }

  @Override
  public long nextSession() {
    return ++lastSession;
  }

  /** Returns a request that the router has sent in a session of its own. */
  Optional<Fact> ownRequest(History.RequestId id) {
    return Optional.ofNullable(ownRequests.get(id));
  }

  /** Returns whether a server has gone down since the last call. */
  boolean hasLostServer() {
    boolean isNew = !down.containsAll(run.faults.down());
    down = Set.copyOf(run.faults.down());
    return isNew;
  }

  /**
   * Returns the replies that reach the router, and injects the faults of the links.
   *
   * @param transactions the number that the servers have applied
   */
  List<ShardedNetwork.Notice> receive(boolean isDisturbed, int transactions) {
    if (!isDisturbed) {
      freeBytes = AMPLE_BYTES;
    } else if (isShortOfSpace && random.nextInt(SPACE_CHANGES_ONE_IN) == 0) {
      freeBytes = FREE_BYTES.get(random.nextInt(FREE_BYTES.size()));
    }
    if (duplicatedAt < transactions) {
      duplicatedAt = transactions;
      repeatAnsweredAttempts();
    }
    return network.takeNotices().stream()
        .filter(notice ->
            !isDisturbed || !network.isForRouter(notice.reply()) || random.nextInt(LOST_ONE_IN) > 0)
        .toList();
  }

  private void repeatAnsweredAttempts() {
    List<Fact> late =
        duplicates.values().stream()
            .filter(attempt ->
                !run.history.replies(run.history.id(attempt).orElseThrow()).isEmpty()
                    && random.nextBoolean())
            .toList();
    for (Fact attempt : late) {
      NodeValue server =
          run.history.receiver(attempt, random.nextInt(run.setup.nodes.size())).orElseThrow();
      network.submit(
          run.history.shard(attempt).index(),
          new Message(attempt.relation(), server, attempt.row()));
    }
    duplicates.values().removeIf(attempt -> late.contains(attempt) && random.nextBoolean());
  }
}

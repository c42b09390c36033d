package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.FlushPass;
import dev.dedalus.courier.Low;
import dev.dedalus.cutover.RouterCommands;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.history.Operation;
import dev.dedalus.node.SimulatedMigration.Mistake;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.InMemoryRouter;
import dev.dedalus.router.RouterCore;
import dev.dedalus.router.request.NodeLinks;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.RouterLinks;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.Submission;
import dev.dedalus.router.request.SuccessorLinks;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.transport.forwarding.Forward;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Two of the product's routers, with links in memory. The first is the home of all sessions. The
 * second forwards to it, or serves them itself while it is cut off.
 */
final class SimulatedRouters implements RouterCommands.Router {
  private static final String NAME = "router-0";
  private static final Future<?> DONE = CompletableFuture.completedFuture(NAME);

  /** The routers' clocks are fast, so that short runs have retries and timeouts. */
  private static final int ROUND_MILLIS = 25;

  private static final int DISCONNECT_ONE_IN = 64;

  /** What the routers of all plans of a run share. */
  record Setting(RequestOutcomes outcomes, Mistake mistake) {}

  private interface Delivery {
    void run() throws MalformedFrameException;
  }

  private final MemoryNetwork network;
  private final Predicate<PhysicalNode> isDown;
  private final Setting setting;
  private final SplittableRandom random;
  private final List<RouterCore> routers = new ArrayList<>();
  private final List<RequestOutcomes.Attempt> attempts = new ArrayList<>();
  private final Deque<Delivery> inTransit = new ArrayDeque<>();
  private long nowMillis;
  private boolean hasOneLeftOut;
  private Optional<SimulatedRouters> successors = Optional.empty();

  SimulatedRouters(
      MemoryNetwork network,
      Predicate<PhysicalNode> isDown,
      Setting setting,
      SplittableRandom random) {
    this.network = network;
    this.isDown = isDown;
    this.setting = setting;
    this.random = random;
    set(true);
  }

  Setting setting() {
    return setting;
  }

  /** Whether clients are served. */
  boolean areThere() {
    return !routers.isEmpty();
  }

  /** Starts or stops the routers. Replies are lost while they are stopped. */
  void set(boolean there) {
    if (!there) {
      routers.forEach(this::stop);
      attempts.forEach(RequestOutcomes.Attempt::requireEnd);
      attempts.clear();
      routers.clear();
      inTransit.clear();
    } else if (routers.isEmpty()) {
      nowMillis = 0;
      routers.addAll(List.of(start(0), start(1)));
    }
  }

  private RouterCore start(int number) {
    Links links = new Links(number);
    return new RouterCore(
        network.placement(),
        Optional.empty(),
        RouterLimits.standard().withWindow(2 << random.nextInt(8)),
        new SessionNumbers(number, 1, random),
        new RouterCore.Peers(links, links, CreditLedger.unlimited(network.placement().shards())),
        new FlushPass(task -> inTransit.add(task::run)));
  }

  private void stop(RouterCore router) {
    RequestTracker tracker = router.tracker();
    if (setting.mistake() == Mistake.SENT_AS_UNSENT) {
      tracker.refuseUnsent();
    } else if (setting.mistake() == Mistake.LEAKED_RESERVATION && tracker.unanswered() > 0) {
      tracker.memory().acquire(0, 0);
    }
    router.stopNow();
    router.advance(nowMillis, true);
    long reserved = InMemoryRouter.reserved(tracker) + Math.abs(tracker.counters().waiting.get());
    setting.outcomes().require(reserved == 0, "a reservation has leaked");
  }

  /** Cuts the second router off from the first one and from the coordinator. */
  void leaveOneOut() {
    hasOneLeftOut = true;
  }

  private Stream<RouterCore> reachable() {
    return routers.stream().limit(hasOneLeftOut ? 1 : 2);
  }

  /** Sets the routers of the plan that has been committed. */
  void succeededBy(SimulatedRouters next) {
    successors = Optional.of(next);
  }

  @Override
  public Future<?> connectSuccessors(String planHash, List<String> addresses) {
    return DONE;
  }

  @Override
  public void dropSuccessors() {}

  @Override
  public Future<?> hold() {
    reachable().forEach(RouterCore::hold);
    return DONE;
  }

  @Override
  public void resume() {
    routers.forEach(RouterCore::resume);
  }

  @Override
  public Future<?> forward() {
    assertTrue(successors.isPresent(), "a router was told to forward before the commit");
    reachable().forEach(router -> router.forward(new NextPlan(router, successors.get())));
    return DONE;
  }

  @Override
  public Future<?> awaitRequests() {
    return DONE;
  }

  @Override
  public Future<?> listen() {
    return DONE;
  }

  /** Takes a request at one of the routers. Its client also hears duplicate replies. */
  void ask(Operation asked) {
    ClientValue client = asked.client();
    routers
        .getFirst()
        .tracker()
        .session(client)
        .orElseThrow()
        .connect(reply -> setting.outcomes().hear(client, reply), true);
    RouterCore router = routers.get(random.nextInt(routers.size()));
    RequestType type = type(router, asked.request());
    List<Value> columns = asked.columns();
    attempts.add(setting.outcomes().new Attempt(asked));
    router
        .sink()
        .submit(
            client,
            type,
            new Submission(
                ((Value.IntValue) columns.get(0)).value(),
                ((Value.IntValue) columns.get(1)).value(),
                type.rows().fields().bytes(Row.of(columns.subList(2, columns.size()))),
                200L << random.nextInt(7),
                attempts.getLast()));
  }

  private static RequestType type(RouterCore router, String name) {
    return router.requests().stream()
        .filter(one -> one.form().name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Delivers the messages for the routers, and advances their clocks. */
  void round() throws MalformedFrameException {
    ByteBuf box = network.box(NAME);
    while (box.isReadable()) {
      WireMessage reply = network.relations().read(box);
      Fact message = new Fact(reply.relation().name(), reply.row());
      routers.forEach(
          router -> router.deliver("", reply.shard(), reply.client().orElseThrow(), message));
    }
    box.clear();
    for (int left = inTransit.size(); left > 0; left--) {
      inTransit.remove().run();
    }
    nowMillis += ROUND_MILLIS;
    for (RouterCore router : routers) {
      router.advance(nowMillis, true);
      if (successors.isPresent() && random.nextInt(DISCONNECT_ONE_IN) == 0) {
        router.tracker().cutover().disconnected(random.nextInt(2));
      }
    }
  }

  private final class Links implements NodeLinks, RouterLinks {
    private final int self;

    Links(int self) {
      this.self = self;
    }

    @Override
    public long passNanos() {
      return TimeUnit.MILLISECONDS.toNanos(nowMillis);
    }

    @Override
    public NodeLinks.Link to(PhysicalNode node, String name, int shard) {
      WireRelations relations = network.relations();
      int number = relations.number(name);
      return new NodeLinks.Link() {
        @Override
        public void send(RowBytes bytes) {
          Row row = relations.rows(number).row(new WireInput(bytes.array(), 0, bytes.size()));
          Relation relation = relations.relation(number);
          if (relation.kind() == Relation.Kind.REQUEST) {
            setting.outcomes().sent(row);
          }
          relations.write(
              network.box(node.name()), WireMessage.toNode(relation, row).inShard(shard));
        }

        @Override
        public boolean isOpen() {
          return !isDown.test(node);
        }
      };
    }

    @Override
    public void send(int number, Relation relation, Row row) {
      RouterCore router = routers.get(number);
      inTransit.add(
          relation.equals(RouterRelations.REQUEST)
              ? () -> router.forwarded().requested(row)
              : () -> router.forwarder().answered(self, row));
    }

    @Override
    public RouterChannels.State watch(int router) {
      return hasOneLeftOut ? RouterChannels.State.DOWN : RouterChannels.State.OPEN;
    }
  }

  private record NextPlan(RouterCore from, SimulatedRouters next) implements SuccessorLinks {
    @Override
    public int count() {
      return 2;
    }

    @Override
    public boolean isOpen(int successor) {
      return next.areThere();
    }

    @Override
    public boolean isWritable(int successor) {
      return next.random.nextInt(4) > 0;
    }

    @Override
    public boolean accepts(int successor, RequestType entry) {
      return type(next.routers.get(successor), entry.form().name()).form().equals(entry.form());
    }

    @Override
    public void send(int successor, Forward request) {
      RouterCore router = next.routers.get(successor);
      RequestType type = type(router, from.requests().get(request.request()).form().name());
      Submission submission =
          new Submission(
              request.id(),
              Low.fromRouter(request.low(), type.storesAnswer()),
              request.fields(),
              request.timeoutMillis(),
              (_, answer) -> from.tracker().cutover().answered(request.ticket(), answer));
      next.inTransit.add(() -> router.sink().submit(request.session(), type, submission));
    }
  }
}

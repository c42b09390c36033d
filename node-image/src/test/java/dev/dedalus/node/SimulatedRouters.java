package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cutover.RouterCommands;
import dev.dedalus.evaluate.sim.ShardedNetwork;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.history.Clients;
import dev.dedalus.history.Operation;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** The routers of nodes in memory, as clients see them; or none. */
final class SimulatedRouters implements RouterCommands.Router {
  private static final String NAME = "router-0";
  private static final Future<?> DONE = CompletableFuture.completedFuture(NAME);

  private final Placement placement;
  private final MemoryNetwork network;
  private final SplittableRandom random;
  private final Routing routing;

  /** The shard of each request that these routers have sent, by client and id. */
  private final Map<List<Value>, Integer> shards = new HashMap<>();

  private final List<Operation> held = new ArrayList<>();
  private boolean there = true;
  private boolean holds;
  private boolean forwards;
  private boolean hasOneLeftOut;
  private Optional<SimulatedRouters> successors = Optional.empty();

  SimulatedRouters(Placement placement, MemoryNetwork network, SplittableRandom random) {
    this.placement = placement;
    this.network = network;
    this.random = random;
    this.routing = new Routing(placement);
  }

  /** Whether clients are served. */
  boolean areThere() {
    return there;
  }

  /** They end, or are there again. What nodes send to clients meanwhile is lost. */
  void set(boolean there) {
    this.there = there;
  }

  /** Adds a router that no command reaches, and that keeps its clients. */
  void leaveOneOut() {
    hasOneLeftOut = true;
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
    holds = true;
    return DONE;
  }

  @Override
  public void resume() {
    holds = false;
    List<Operation> waiting = List.copyOf(held);
    held.clear();
    waiting.forEach(this::ask);
  }

  @Override
  public Future<?> forward() {
    assertTrue(successors.isPresent(), "a router was told to forward before the commit");
    forwards = true;
    resume();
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

  /** Takes a request at one of the routers. */
  void ask(Operation asked) {
    if ((hasOneLeftOut && random.nextBoolean()) || !(holds || forwards)) {
      dispatch(asked);
    } else if (forwards) {
      successors.orElseThrow().ask(asked);
    } else {
      held.add(asked);
    }
  }

  /** Sends a request to whichever instance it may go to. */
  private void dispatch(Operation asked) {
    CheckedProgram program = placement.program();
    Request request =
        program.requests().stream()
            .filter(one -> one.relation().equals(asked.request()))
            .findFirst()
            .orElseThrow();
    int instances = program.component(request.component()).instances();
    int any = random.nextInt(instances);
    for (int instance = 0; instance < instances; instance++) {
      if (instance == any || request.target() == Request.Target.ALL) {
        send(asked, new NodeValue(request.component(), instance));
      }
    }
  }

  private void send(Operation asked, NodeValue to) {
    Relation relation = network.relations().relation(network.relations().number(asked.request()));
    List<Value> columns = new ArrayList<>(asked.columns());
    if (relation.columns().stream().noneMatch(column -> column.name().equals("low"))) {
      columns.remove(1);
    }
    columns.addFirst(asked.client());
    Row row = Row.of(columns);
    int shard =
        ShardedNetwork.key(placement.program(), asked.request(), columns.subList(1, columns.size()))
            .map(key -> Shard.ofKey(key, placement.shards()).index())
            .orElse(0);
    shards.put(List.of(asked.client(), asked.columns().getFirst()), shard);
    WireMessage message = WireMessage.toNode(relation, row).inShard(shard);
    for (PhysicalNode node :
        routing.route(relation.name(), to, row, new Shard(shard, placement.shards()))) {
      network.relations().write(network.box(node.name()), message);
    }
  }

  /** Clients hear what nodes have sent to them since the last time. */
  void answer(Clients clients) throws MalformedFrameException {
    ByteBuf box = network.box(NAME);
    while (there && box.isReadable()) {
      WireMessage reply = network.relations().read(box);
      Value.ClientValue client = reply.client().orElseThrow();
      if (placement.shards() == 1
          || shards.getOrDefault(List.of(client, reply.row().get(0)), -1) == reply.shard()) {
        clients.hear(client, new Fact(reply.relation().name(), reply.row()));
      }
    }
    box.clear();
  }
}

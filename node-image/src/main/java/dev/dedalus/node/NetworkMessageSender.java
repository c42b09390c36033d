package dev.dedalus.node;

import dev.dedalus.evaluate.Message;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.Transport;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.transport.tls.PeerNames;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Sends a node's messages: to other nodes along the plan's routes, to itself without the network,
 * and to clients through the home router of their session.
 */
final class NetworkMessageSender implements MessageSender {
  private final PhysicalNode self;
  private final Shard shard;
  private final Routing routing;
  private final int routers;
  private final List<String> routerNames;
  private final WireRelations relations;
  private final Transport network;
  private final ObjIntConsumer<Fact> toSelf;
  private final NodeCounters counters;
  private final Map<PhysicalNode, String> names = new HashMap<>();

  /**
   * Creates the sender of a node's first shard.
   *
   * @param toSelf receives the messages that the node sends to itself, with their shards
   */
  NetworkMessageSender(
      NodeSettings settings,
      WireRelations relations,
      Transport network,
      ObjIntConsumer<Fact> toSelf,
      NodeCounters counters) {
    this.self = settings.node();
    this.shard = settings.shards().shards().getFirst();
    this.routing = new Routing(settings.placement());
    this.routers = settings.routers();
    this.routerNames =
        IntStream.range(0, HomeRouter.ROUTERS_MAX).mapToObj(PeerNames::router).toList();
    this.relations = relations;
    this.network = network;
    this.toSelf = toSelf;
    this.counters = counters;
  }

  private NetworkMessageSender(NetworkMessageSender other, Shard shard) {
    this.self = other.self;
    this.shard = shard;
    this.routing = other.routing;
    this.routers = other.routers;
    this.routerNames = other.routerNames;
    this.relations = other.relations;
    this.network = other.network;
    this.toSelf = other.toSelf;
    this.counters = other.counters;
  }

  /** Returns the sender of another hosted shard. Flushing either sender flushes both. */
  NetworkMessageSender inShard(Shard other) {
    return new NetworkMessageSender(this, other);
  }

  private int tag(String relation) {
    return relations.tag(relations.number(relation), shard.index());
  }

  @Override
  public void toPeer(String name, String relation, Row row) {
    network.send(name, tag(relation), null, row);
  }

  @Override
  public void send(Message message) {
    if (message.location() instanceof NodeValue node) {
      toNode(message, node);
    } else if (message.location() instanceof ClientValue client
        && !client.equals(ClientValue.NOBODY)) {
      String router = routerNames.get(HomeRouter.of(client, routers));
      network.send(router, tag(message.relation()), client, message.row());
    } else {
      counters.messagesUnread.increment();
    }
  }

  private void toNode(Message message, NodeValue location) {
    List<PhysicalNode> targets = routing.route(message.relation(), location, message.row(), shard);
    if (targets.isEmpty()) {
      counters.messagesUnread.increment();
    }
    for (PhysicalNode target : targets) {
      if (target.equals(self)) {
        toSelf.accept(new Fact(message.relation(), message.row()), shard.index());
      } else {
        String name = names.computeIfAbsent(target, PhysicalNode::name);
        toPeer(name, message.relation(), message.row());
      }
    }
  }

  @Override
  public void holdArrivals(boolean held) {
    network.hold(held);
  }

  @Override
  public void withhold() {
    network.withhold();
  }

  @Override
  public void mark() {
    network.mark();
  }

  @Override
  public void flushMarked() {
    network.taken();
    network.flushMarked();
  }

  @Override
  public void flush() {
    network.taken();
    network.flush();
  }

  @Override
  public boolean isBlocked() {
    return network.isBlocked();
  }
}

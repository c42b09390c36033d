package dev.dedalus.router;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Link;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.request.NodeLinks;
import dev.dedalus.router.request.RouterLinks;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.transport.tls.PeerNames;
import dev.dedalus.value.Row;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The router's links to nodes and other routers; at the end of each pass of the loop, received
 * messages are acknowledged and staged messages are sent.
 */
final class PeerLinks implements NodeLinks, RouterLinks, FlushPass.Flushable {
  private final PeerNetwork network;
  private final RouterChannels routers;
  private final List<String> routerNames =
      IntStream.range(0, HomeRouter.ROUTERS_MAX).mapToObj(PeerNames::router).toList();
  private final WireRelations relations;
  private final FlushPass pass;
  private final CreditLedger credit;
  private final SingleWriterCounter passes = new SingleWriterCounter();
  private Runnable onBreak = () -> {};
  private boolean staged;
  private long passNanos;

  PeerLinks(PeerNetwork network, WireRelations relations, FlushPass pass, CreditLedger credit) {
    this.network = network;
    this.routers = new RouterChannels(network);
    this.relations = relations;
    this.pass = pass;
    this.credit = credit;
  }

  /** Returns the number of a router, or -1 for any other name. */
  int routerNumber(String name) {
    return routerNames.indexOf(name);
  }

  /** Returns the counter of passes that received or sent a message. */
  SingleWriterCounter passes() {
    return passes;
  }

  /** Schedules a flush at the end of this pass. */
  void stage() {
    if (!staged) {
      staged = true;
      passNanos = System.nanoTime();
      pass.add(this);
    }
  }

  @Override
  public void flush() {
    staged = false;
    passes.increment();
    network.taken();
    network.flush();
  }

  @Override
  public void onBreak(Runnable action) {
    onBreak = action;
  }

  /** Reports that a peer has become unreachable. */
  void broken() {
    onBreak.run();
  }

  @Override
  public long passNanos() {
    stage();
    return passNanos;
  }

  @Override
  public Link to(PhysicalNode node, String relation, int shard) {
    return new NodeLink(node.name(), relations.tag(relations.number(relation), shard));
  }

  @Override
  public void send(int router, Relation relation, Row row) {
    stage();
    network.send(routerNames.get(router), relations.number(relation.name()), null, row);
  }

  @Override
  public RouterChannels.State watch(int router) {
    return routers.watch(routerNames.get(router));
  }

  private final class NodeLink implements Link {
    private static final int UNKNOWN = -1;

    private final String name;
    private final int tag;
    private int number = UNKNOWN;

    NodeLink(String name, int tag) {
      this.name = name;
      this.tag = tag;
    }

    /** Looks up the peer's number lazily, so the network learns of a node at its first message. */
    @Override
    public void send(RowBytes row) {
      if (number == UNKNOWN) {
        number = network.number(name);
      }
      stage();
      network.send(number, tag, row);
    }

    @Override
    public boolean isOpen() {
      return network.reaches(name) && !credit.bypasses(name);
    }
  }
}

package dev.dedalus.transport;

import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.deployment.DeploymentCheck;
import dev.dedalus.transport.tls.PeerNames;
import io.netty.channel.ChannelHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The parts of a {@link PeerNetwork} that concern only routers. Used by the network's thread. */
public final class RouterChannels {
  /** The state of the channel to a router. */
  public enum State {
    OPEN,
    /** The channel is not open, but no attempt to open it has failed yet. */
    CONNECTING,
    /** The last attempt to connect has failed. */
    DOWN
  }

  private final PeerNetwork network;

  public RouterChannels(PeerNetwork network) {
    this.network = network;
  }

  /** The check that connections to the routers of another plan must pass too. */
  public DeploymentCheck deployment() {
    return network.connector().deployment();
  }

  /** Keeps the channel to a router open from now on, and returns its present state. */
  public State watch(String router) {
    OutgoingLink link = network.peer(router).link();
    link.keepOpen();
    if (link.isOpen()) {
      return State.OPEN;
    }
    return link.isDown() ? State.DOWN : State.CONNECTING;
  }

  /** Returns the names of the routers that have a connection to this process. */
  public List<String> connectedRouters() {
    return network.peers().stream()
        .filter(peer -> peer.isRouter() && peer.hasConnected())
        .map(Peer::name)
        .sorted()
        .toList();
  }

  /**
   * Returns the routers that get a copy of a message for a peer whose link is not open. These are
   * all other routers if the message is a reply, because any of them may serve the session.
   */
  List<Peer> substitutes(Peer home, int tag) {
    WireRelations relations = network.relations();
    if (!home.isRouter()
        || (home.hasConnected() && !home.link().hasFailed())
        || relations.relation(relations.relationOf(tag)).kind() != Relation.Kind.REPLY) {
      return List.of();
    }
    List<Peer> others = new ArrayList<>();
    for (int router = 0; router < network.settings().routers(); router++) {
      others.add(network.peer(PeerNames.router(router)));
    }
    for (Peer peer : network.peers()) {
      if (peer.isRouter()
          && (peer.hasConnected() || peer.link().isOpen())
          && !others.contains(peer)) {
        others.add(peer);
      }
    }
    others.removeIf(peer -> peer.equals(home) || (peer.link().isBroken() && !peer.hasConnected()));
    return Collections.unmodifiableList(others);
  }

  /**
   * Connects to a router of another plan, with the framing and the TLS of the peer port.
   *
   * @param handler handles the established connection
   * @param failed runs on the network's thread if the attempt fails
   */
  public void connect(
      String router, AddressBook.Address address, ChannelHandler handler, Runnable failed) {
    network.connector().connect(router, address, handler, failed);
  }

  /**
   * Closes the links to all nodes for good, unless one of them has ever accepted this process.
   *
   * @return true if the links were closed; no message has reached or will reach a node
   */
  public boolean closeNodesIfNeverAccepted() {
    List<Peer> nodes = network.peers().stream().filter(peer -> !peer.isRouter()).toList();
    if (nodes.stream().anyMatch(Peer::hasAcceptedUs)) {
      return false;
    }
    nodes.forEach(peer -> peer.link().close());
    return true;
  }
}

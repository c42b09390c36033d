package dev.dedalus.transport;

import dev.dedalus.process.MemoryBudget;
import java.util.List;
import java.util.Optional;

/** Lets a node control the flow of messages to and from one peer. Used by the network's thread. */
public final class PeerFlow {
  /** A channel may always hold this much, so that stalled peers cannot starve the others. */
  static final long WINDOW_BYTES_MIN = 1L << 20;

  private static final long ROUTER_WINDOW_BYTES_MAX = 8L << 20;

  /** A channel may hold this multiple of the space that all channels leave free. */
  private static final int FREE_FACTOR = 3;

  private final Peer peer;
  private final PeerNetwork network;
  private Runnable acknowledged = () -> {};
  private boolean paused;

  PeerFlow(Peer peer, PeerNetwork network) {
    this.peer = peer;
    this.network = network;
  }

  /** Returns the flow of the peer with this name. */
  public static PeerFlow of(PeerNetwork network, String name) {
    return network.peer(name).flow();
  }

  /** Whether the window has room for another message of any size. */
  public boolean hasRoom(int tag) {
    if (peer.isRouter() && !peer.link().isOpen()) {
      List<Peer> substitutes = new RouterChannels(network).substitutes(peer, tag);
      if (!substitutes.isEmpty()) {
        // Replies must not wait for a router that is down while others serve its sessions.
        return substitutes.stream().allMatch(other -> other.flow().hasOwnRoom());
      }
    }
    return hasOwnRoom();
  }

  private boolean hasOwnRoom() {
    long bytes = peer.outbox().bytes();
    if (bytes < WINDOW_BYTES_MIN) {
      return true;
    }
    long free = MemoryBudget.PROCESS.windowBytes();
    for (Peer other : network.peers()) {
      free -= other.outbox().bytes();
    }
    long most =
        peer.isRouter()
            ? ROUTER_WINDOW_BYTES_MAX
            : network.settings().unconfirmedBytesMax() / 4 * 3;
    return bytes < Math.min(most, FREE_FACTOR * free);
  }

  /** Sets the action that follows each acknowledgement. It must not send. */
  public void onAcknowledged(Runnable action) {
    acknowledged = action;
  }

  void acknowledged() {
    acknowledged.run();
  }

  /** Acknowledges the messages that have arrived, although no step has taken them. */
  public void acknowledge() {
    peer.incoming().take();
    peer.confirmBack();
  }

  /** Stops or resumes reading from the peer. */
  public void pause(boolean pauses) {
    paused = pauses;
    peer.read();
  }

  /** Whether {@link #pause} has stopped the reading. */
  public boolean isPaused() {
    return paused;
  }

  /** Whether the peer is a part of the same logical node, whose messages must not be dropped. */
  public boolean isSibling() {
    return network.settings().siblings().contains(peer.name());
  }

  /** Whether an attempt to connect has failed since the last handshake. */
  public boolean isDown() {
    return peer.link().isDown();
  }

  /** Whether the connection has completed its handshake. */
  public boolean isOpen() {
    return peer.link().isOpen();
  }

  /** Returns the peer's latest known epoch, or empty before the first handshake. */
  public Optional<Epoch> epoch() {
    return Optional.of(peer.epoch()).filter(known -> !known.equals(Epoch.NONE));
  }

  /** Treats the peer as failed, which drops the messages in its channel. */
  public void fail() {
    network.fail(peer);
  }

  /** Counts messages that were dropped before they entered the channel. */
  public void lost(int messages) {
    peer.counters().messagesLost.add(messages);
  }
}

package dev.dedalus.transport;

import java.util.HashSet;
import java.util.Set;

/**
 * Applies backpressure: no arrivals are processed while a sibling is behind, because its channel
 * must not drop messages, while the group has not formed, or while the node's WAL is in doubt.
 * During that time, and while too many arrivals are queued, the node reads only from its siblings.
 * Other peers buffer their messages up to the limit of their channels. Used by the network's
 * thread.
 */
final class FlowControl {
  private final Set<String> siblings;
  private final RestartGroupLinks group;
  private final Witnesses witnesses;
  private final Set<Peer> behind = new HashSet<>();
  private boolean held;
  private volatile boolean loading;

  FlowControl(Set<String> siblings, RestartGroupLinks group, Witnesses witnesses) {
    this.witnesses = witnesses;
    this.siblings = siblings;
    this.group = group;
  }

  /** Whether the node must not process arrivals. */
  boolean isBlocked() {
    return !behind.isEmpty() || !group.isRunning() || witnesses.isBlocking();
  }

  /** Whether the node may read from a peer. */
  boolean mayRead(Peer peer) {
    return !loading
        && !peer.flow().isPaused()
        && ((!isBlocked() && !held) || siblings.contains(peer.name()));
  }

  /** Sets whether the node has no state yet, and so cannot take any message. Thread-safe. */
  void loading(boolean isLoading) {
    loading = isLoading;
  }

  /**
   * Records whether too many arrivals are queued.
   *
   * @return whether the value has changed
   */
  boolean hold(boolean tooMany) {
    boolean changes = held != tooMany;
    held = tooMany;
    return changes;
  }

  /** Whether the peer is a sibling, whose channel must not drop messages. */
  boolean isSibling(Peer peer) {
    return siblings.contains(peer.name());
  }

  /**
   * Records that the channel to a sibling is full.
   *
   * @return true if the sibling was not already behind
   */
  boolean fallBehind(Peer peer) {
    return behind.add(peer);
  }

  /**
   * Records that the channel to a sibling has space again.
   *
   * @return whether this unblocks the processing of arrivals
   */
  boolean catchUp(Peer peer) {
    return behind.remove(peer) && !isBlocked();
  }

  /** Resets the backpressure when all outgoing messages and queued arrivals are dropped. */
  void clear() {
    behind.clear();
    held = false;
  }
}

package dev.dedalus.transport;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Holds back a starting node until the peers that may remember its WAL position have had their say.
 * The node waits for a peer until its handshake completes, a connection attempt fails, or {@link
 * #WAIT_MILLIS_MAX} has passed. It waits for the parts of its restart group without a limit, since
 * it cannot run without them anyway. Afterwards the node stays connected to these peers, so that it
 * can report its position even if it has no messages for them. Used by the network's thread.
 *
 * <p>A node that has lost its disk also waits, without a limit, until its witnesses report that
 * they have the data ({@link DataState}) or an administrator accepts the loss. It pauses again if
 * they all lose the data.
 */
final class Witnesses {
  /** How long a peer that neither answers nor refuses the connection can delay the start. */
  static final int WAIT_MILLIS_MAX = 2_000;

  private static final int ACCEPTANCE_POLL_MILLIS = 250;

  private final PeerNetwork network;
  private final LocalStorage storage;
  private final Set<String> unchecked;
  private final Set<String> awaited;
  private boolean blocks;
  private boolean hasAddresses;
  private volatile boolean waiting;

  Witnesses(PeerNetwork network, LocalStorage storage) {
    this.network = network;
    this.storage = storage;
    this.unchecked = new HashSet<>(storage.witnesses());
    this.awaited = new HashSet<>(storage.needsCheck() ? unchecked : Set.of());
    this.blocks = !awaited.isEmpty();
    this.waiting = blocks;
  }

  /** Connects to all witnesses, once their addresses are available. */
  void open() {
    hasAddresses = true;
    if (blocks) {
      network.later(
          WAIT_MILLIS_MAX,
          () -> {
            awaited.clear();
            update();
          });
    }
    storage.witnesses().forEach(name -> network.peer(name).link().flush());
    pollAcceptance();
  }

  private void pollAcceptance() {
    reconsiderSources(storage::checkAcceptance);
    if (storage.dataState() == DataState.LOST) {
      network.later(ACCEPTANCE_POLL_MILLIS, this::pollAcceptance);
    }
  }

  /** Handles what a peer says about its own durable state. */
  void reported(String peer, DataState state) {
    reconsiderSources(() -> storage.reported(peer, state));
  }

  private void reconsiderSources(Runnable change) {
    boolean waited = storage.awaitsSource();
    change.run();
    if (waited != storage.awaitsSource()) {
      network.peers().forEach(Peer::read);
      network.storageChanged();
      network.reportPosition();
      network.resumeUnlessBlocked();
    }
  }

  /** Whether the node must not run a step yet, or ever again. */
  boolean isBlocking() {
    return blocks || storage.isFenced() || storage.awaitsOtherParts() || storage.awaitsSource();
  }

  /** Whether the limited wait is still going on. May be called from any thread. */
  boolean isWaiting() {
    return waiting;
  }

  /** Whether connection attempts to a peer continue even if there is nothing to send. */
  boolean wants(Peer peer) {
    return storage.witnesses().contains(peer.name());
  }

  /** Records a completed handshake, in which the peer has stated what it remembers. */
  void answered(Peer peer) {
    unchecked.remove(peer.name());
    stopWaitingFor(peer);
  }

  /** Ends the wait for a peer, which has answered or cannot be reached. */
  void stopWaitingFor(Peer peer) {
    if (hasAddresses || !unchecked.contains(peer.name())) {
      awaited.remove(peer.name());
      update();
    }
  }

  private void update() {
    waiting = !awaited.isEmpty();
    if (blocks && !waiting && Collections.disjoint(unchecked, network.settings().group())) {
      blocks = false;
      network.reportPosition();
      network.resumeUnlessBlocked();
    }
  }
}

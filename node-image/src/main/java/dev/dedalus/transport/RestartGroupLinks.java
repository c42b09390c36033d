package dev.dedalus.transport;

import dev.dedalus.frame.MalformedFrameException;
import java.util.List;

/**
 * Exchanges epochs with the other parts of the restart group over connections that stay open, and
 * starts a new incarnation when another part does. Used by the network's thread.
 */
final class RestartGroupLinks {
  private final PeerNetwork network;
  private final RestartGroup group;

  RestartGroupLinks(PeerNetwork network, NetworkSettings settings) {
    this.network = network;
    this.group = new RestartGroup(settings.self(), settings.epoch(), settings.group());
  }

  /** The current epoch of this process. */
  Epoch life() {
    return group.life();
  }

  /** Whether the group has formed, that is, all parts have reported the same epochs. */
  boolean isRunning() {
    return group.isRunning();
  }

  /** Whether the connection to a peer stays open even when there is nothing to send. */
  boolean keepsOpen(Peer peer) {
    return group.has(peer.name());
  }

  /** Connects to the other parts, once their addresses are available. */
  void open() {
    network.settings().group().forEach(part -> network.peer(part).link().flush());
  }

  /** Handles a new epoch of a peer, and reports the group's epochs to all other parts. */
  void recordEpoch(Peer peer) {
    if (!group.has(peer.name())) {
      return;
    }
    if (group.recordEpoch(peer.name(), peer.epoch())) {
      group.startLife(group.life());
      network.startLife(
          "resetting to the durable state, because " + peer.name() + " has restarted");
    }
    stateToAll();
  }

  /** Tells all other parts what this part knows of the group's epochs and of its own disk. */
  void stateToAll() {
    network.settings().group().forEach(part -> state(network.peer(part)));
  }

  /** Starts a new incarnation. The other parts reset when they see it on the next connection. */
  void restart(String because) {
    group.startLife(group.life());
    network.startLife(because);
  }

  /**
   * Handles a peer that knows a newer epoch for this process's name, and returns whether it does.
   *
   * <p>If the peer has accepted this process before, another process has since taken the name, and
   * this process must exit. Otherwise the newer epoch belongs to a predecessor whose clock was
   * ahead, and this process continues with a still newer epoch.
   *
   * @param known the latest epoch that the peer has seen for this name
   */
  boolean handleKnownEpoch(Peer peer, Epoch known) {
    if (known.compareTo(life()) <= 0) {
      return false;
    }
    if (peer.hasAcceptedUs()) {
      network.receiver().outlived(peer.name() + " has seen a newer process with this name");
    } else {
      group.startLife(known);
      network.startLife(
          "resetting with a later epoch, because "
              + peer.name()
              + " has seen an epoch that is ahead of this clock");
    }
    return true;
  }

  /**
   * Repeats the group's epochs on a new connection, because an earlier report may have been lost.
   */
  void opened(Peer peer) {
    if (group.has(peer.name())) {
      state(peer);
    }
  }

  /**
   * No part can run without this part's epochs, so they are withheld while any must follow it, and
   * while it waits for a source.
   */
  private void state(Peer part) {
    LocalStorage storage = network.storage();
    if (part.isKnown()) {
      part.link().state(storage.statement(part.name())::write);
    }
    List<Epoch> lives = group.statement();
    if (!lives.isEmpty() && !storage.awaitsOtherParts() && !storage.awaitsSource()) {
      part.link().state(new GroupEpochs(lives)::write);
    }
  }

  /**
   * Handles what a peer states about its disk.
   *
   * @throws MalformedFrameException if the peer is not in the group, or the statement is invalid
   */
  void stated(Peer peer, GroupStorage statement) throws MalformedFrameException {
    requireMember(peer);
    if (network.storage().stated(peer.name(), statement)) {
      stateToAll();
      network.resumeUnlessBlocked();
    }
    network.peers().forEach(Peer::reportDataState);
  }

  private void requireMember(Peer peer) throws MalformedFrameException {
    if (!group.has(peer.name())) {
      throw new MalformedFrameException(peer.name() + " is not a part of the group");
    }
  }

  /**
   * Handles the epochs that a peer reports.
   *
   * @throws MalformedFrameException if the peer is not in the group, or reports a group of another
   *     size
   */
  void stated(Peer peer, GroupEpochs stated) throws MalformedFrameException {
    requireMember(peer);
    boolean before = group.isRunning();
    group.stated(peer.name(), stated.lives());
    if (group.isRunning() && !before) {
      network.joined();
    }
  }
}

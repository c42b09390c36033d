package dev.dedalus.transport;

import io.netty.channel.ChannelHandler;
import java.util.Optional;

/** Consumes the messages that arrive from peers. Called on the network's thread. */
@FunctionalInterface
public interface Receiver {
  /**
   * Delivers a message, without duplicates. Messages from one sender arrive in the order sent.
   *
   * @param from the sender's physical name
   */
  void arrived(String from, WireMessage message);

  /**
   * Returns a sink that consumes the next messages as bytes. If the result is empty, the messages
   * go to {@link #arrived}.
   *
   * @param from the sender's physical name
   */
  default Optional<RowSink> rows(String from) {
    return Optional.empty();
  }

  /**
   * Called during the first handshake with each incarnation of a peer, before any of its messages.
   *
   * @param peer the peer's physical name
   */
  default void met(String peer) {}

  /** Returns the answer to a router's query, or empty to leave the query unanswered. */
  default Optional<QuotaGrant> quotaQueried(String router, QuotaQuery query) {
    return Optional.empty();
  }

  /** Delivers a node's answer to a query. */
  default void quotaGranted(String node, QuotaGrant grant) {}

  /** Called when arrivals may be processed: no sibling is behind, and the group has formed. */
  default void resumed() {}

  /**
   * Called when a peer that accepted this process has since seen a newer process with the same
   * name. This process must stop communicating.
   *
   * @param sentence a human-readable explanation
   */
  default void outlived(String sentence) {}

  /**
   * Called when this process has become a new incarnation. The receiver must drop its volatile
   * state, and must not process or send messages before {@link #resumed}.
   */
  default void startedAgain() {}

  /** Called when the channel to a router has opened, or an attempt to open it has failed. */
  default void routerLinkChanged() {}

  /** Called when a peer has become unreachable ({@link PeerNetwork#reaches}). */
  default void linkBroken() {}

  /**
   * Returns the handler for the further frames of a connection that a router of the previous plan
   * has opened, or empty to refuse the connection.
   */
  default Optional<ChannelHandler> predecessorConnected() {
    return Optional.empty();
  }

  /** Called when a node that has lost its disk asks for help. Must not block. */
  default void repairRequested(RepairRequest request, RepairOutput out) {
    out.refuse("it is not a node");
  }

  /** Called when a peer reports that it is in a long step. */
  default void peerWorking(String peer) {}
}

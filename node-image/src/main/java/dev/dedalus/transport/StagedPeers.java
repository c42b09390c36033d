package dev.dedalus.transport;

import java.util.ArrayList;
import java.util.List;

/**
 * The peers whose messages the next flush writes, and whether those messages are withheld until a
 * WAL write is durable. Used by the network's thread.
 */
final class StagedPeers {
  private final List<Peer> peers = new ArrayList<>();
  private boolean withheld;

  void add(Peer peer) {
    if (peer.stage()) {
      peers.add(peer);
    }
  }

  void withhold() {
    withheld = true;
  }

  /** Whether connections may write only what {@link #flushMarked} has released. */
  boolean isWithheld() {
    return withheld;
  }

  /** Skips peers without a connection, so that many small passes still share one batch. */
  void mark() {
    for (Peer peer : peers) {
      if (peer.link().isOpen()) {
        peer.outbox().mark();
      }
    }
  }

  void flushMarked() {
    for (Peer peer : peers) {
      peer.outbox().releaseMarked();
      write(peer);
    }
  }

  void flush() {
    withheld = false;
    for (Peer peer : peers) {
      peer.unstage();
      write(peer);
    }
    peers.clear();
  }

  private static void write(Peer peer) {
    peer.link().flush();
    peer.counters().bytesUnconfirmed.set(peer.outbox().bytes());
  }
}

package dev.dedalus.transport;

/**
 * Detects that a peer has stopped acknowledging messages on an open connection, for example because
 * its host failed and the peer restarted elsewhere. The connection is then reopened, which loses no
 * messages; a peer that is only slow continues where it was. The timeout doubles each time, up to a
 * minute, until an acknowledgement arrives. Used by the network's thread.
 */
final class AckTimeout {
  private static final int MILLIS_MAX = 60_000;

  private final OutgoingLink link;
  private final Outbox outbox;
  private final PeerNetwork network;
  private long allowedMillis;
  private boolean planned;
  private long confirmed;
  private int attempt;

  AckTimeout(OutgoingLink link, Outbox outbox, PeerNetwork network) {
    this.link = link;
    this.outbox = outbox;
    this.network = network;
    this.allowedMillis = network.settings().silenceMillisMax();
  }

  /** Starts the timeout after a write, unless it is running or nothing is unacknowledged. */
  void watch() {
    if (!planned && !outbox.isEmpty()) {
      planned = true;
      confirmed = outbox.confirmedInAll();
      attempt = link.attempt();
      network.later(allowedMillis, this::look);
    }
  }

  private void look() {
    planned = false;
    if (outbox.confirmedInAll() > confirmed) {
      allowedMillis = network.settings().silenceMillisMax();
    } else if (!outbox.isEmpty() && link.isOpen() && attempt == link.attempt()) {
      allowedMillis = Math.min(2 * allowedMillis, MILLIS_MAX);
      network.log().warn(link.peerName() + " has stopped acknowledging messages; reconnecting");
      link.reconnect();
    }
    watch();
  }
}

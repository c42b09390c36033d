package dev.dedalus.transport.relay;

import dev.dedalus.health.Log;
import io.netty.channel.Channel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the path of one link. While direct attempts get no answer, it tries one relay after
 * another beside them. While the link is relayed, it probes the direct path. The link changes its
 * path only after the peer has answered on the new one, so a peer that is merely slow loses no
 * attempt. Used by the network's thread.
 */
public final class Detour {
  /** Of the attempts that fail at once, as they do if the peer is down, few try a relay. */
  private static final int FAILURES_PER_SEARCH = 8;

  /** The interval of the probes of the direct path, as a multiple of the patience. */
  private static final int PATIENCES_PER_PROBE = 5;

  /** The link whose path is chosen. */
  public interface Link {
    /** Whether an attempt to connect is in progress. */
    boolean isOpening();

    /** Whether the peer is known to accept tunnels. */
    boolean acceptsTunnels();

    /** The processes that may be able to relay, in a stable order. */
    List<String> relays();

    /** Replaces the connection or attempt by a tunnel that has no handlers. */
    void adopt(Channel tunnel);
  }

  private final String peer;
  private final Link link;
  private final Tunnels tunnels;
  private final long patienceMillis;
  private final Log log;

  /** The relay of the present connection. */
  private @Nullable String relay;

  /** Counts attempts and handshakes. A timer ends with the phase in which it was set. */
  private int phase;

  /** Counts handshakes and adopted tunnels, each of which makes pending tunnels obsolete. */
  private int successes;

  private int failures;
  private int searches;
  private boolean wasRelayed;

  /**
   * Creates the detour of a link without a connection.
   *
   * @param patienceMillis how long an attempt may take before a relay is tried
   */
  public Detour(String peer, Link link, Tunnels tunnels, long patienceMillis, Log log) {
    this.peer = peer;
    this.link = link;
    this.tunnels = tunnels;
    this.patienceMillis = patienceMillis;
    this.log = log;
  }

  /** Whether the present connection passes through a relay. */
  public boolean isRelayed() {
    return relay != null;
  }

  /** Records the start of an attempt to connect. */
  public void attempting() {
    searchLater(++phase);
  }

  /** Records that an attempt has failed without a connection. */
  public void unreachable() {
    if (++failures % FAILURES_PER_SEARCH == 0) {
      search();
    }
  }

  /** Records a completed handshake. */
  public void opened() {
    phase++;
    successes++;
    failures = 0;
    if (relay != null) {
      log.warn(
          "%s does not answer directly, so %s relays the connection; if this lasts, check the network between the hosts"
              .formatted(peer, relay));
      probeLater(phase);
    } else if (wasRelayed) {
      log.info(peer + " answers directly again");
    }
    wasRelayed = isRelayed();
  }

  /** Records that the connection has closed. */
  public void closed() {
    relay = null;
  }

  private void searchLater(int during) {
    tunnels.later(
        patienceMillis,
        () -> {
          if (during == phase && link.isOpening()) {
            search();
            searchLater(during);
          }
        });
  }

  private void probeLater(int during) {
    tunnels.later(
        PATIENCES_PER_PROBE * patienceMillis,
        () -> {
          if (during == phase && isRelayed()) {
            tunnel(peer, () -> probeLater(during));
          }
        });
  }

  private void search() {
    List<String> relays = link.relays();
    if (!relays.isEmpty()) {
      tunnel(relays.get(Math.floorMod(searches++, relays.size())), () -> {});
    }
  }

  /** Moves the link to a new tunnel, unless another path succeeds first. */
  private void tunnel(String via, Runnable ended) {
    int before = successes;
    tunnels.open(
        via,
        peer,
        link.acceptsTunnels(),
        tunnel -> {
          ended.run();
          if (before == successes) {
            successes++;
            relay = via.equals(peer) ? null : via;
            link.adopt(tunnel);
          } else {
            var _ = tunnel.close();
          }
        },
        ended);
  }
}

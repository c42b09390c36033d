package dev.dedalus.client;

import dev.dedalus.value.Value.ClientValue;
import java.time.Duration;

/**
 * The connection options of a client.
 *
 * @param session the session to resume, or {@code ClientValue.NOBODY} for a new session
 * @param firstId the first request id, which must exceed all ids used earlier in this session
 * @param timeout how long the router waits for a reply; zero selects the router's default
 * @param outstandingMax the maximum of unanswered requests; further requests fail as busy
 */
public record ClientOptions(
    ClientValue session, long firstId, Duration timeout, int outstandingMax) {
  private static final int OUTSTANDING_MAX = 1024;

  /** Returns the default options, which open a new session. */
  public static ClientOptions newSession() {
    return new ClientOptions(ClientValue.NOBODY, 1, Duration.ZERO, OUTSTANDING_MAX);
  }

  /** Returns a copy with a different timeout. */
  public ClientOptions withTimeout(Duration wait) {
    return new ClientOptions(session, firstId, wait, outstandingMax);
  }

  /**
   * Returns a copy with a different limit on unanswered requests. All shards of a protocol share
   * this limit, so a client of a sharded protocol should leave the limiting to the router.
   */
  public ClientOptions withOutstandingMax(int requests) {
    return new ClientOptions(session, firstId, timeout, requests);
  }

  /** Returns the timeout, or the routers' default. */
  Duration effectiveTimeout() {
    return timeout.isZero() ? Duration.ofSeconds(10) : timeout;
  }
}

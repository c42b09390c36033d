package dev.dedalus.router.request;

/**
 * The limits on a router's client connections.
 *
 * @param total the maximum of concurrent connections
 * @param unauthenticated the maximum of connections that have not completed the TLS handshake or,
 *     on a router with rules, have not identified a caller that a rule names
 * @param handshakes the number of queued TLS handshake computations at which the router pauses
 *     accepting connections
 * @param authenticationMillis how long a connection may stay unauthenticated
 * @param idleMillis how long a connection without a binary session may be idle
 */
public record ConnectionLimits(
    int total, int unauthenticated, int handshakes, long authenticationMillis, long idleMillis) {
  /** The default limits. */
  public static final ConnectionLimits STANDARD =
      new ConnectionLimits(10_000, 1_024, 64, 10_000, 300_000);
}

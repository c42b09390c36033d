package dev.dedalus.client;

import java.time.Duration;

/**
 * When a client gives up a request or a connection.
 *
 * @param timeout the time that a router gets for an attempt, after its wait
 * @param patience how long a request without retries waits for a new connection
 */
record Deadlines(Retries retries, Duration timeout, Duration patience) {
  /** How long after its timeout a request ends without the router's more precise refusal. */
  private static final long GRACE_MILLIS = 500;

  /** How long after a request's timeout its router counts as dead. */
  private static final long SILENCE_MILLIS_MAX = 5_000;

  /** Returns whether it is too late for another attempt. A wait can outlast several routers. */
  boolean isOverdue(ClientRequest request) {
    if (retries.areEnabled()) {
      return request.millisLeft(retries) <= 0;
    }
    long since = Math.max(request.postponedAtMillis, request.waitMillis);
    return request.postponedAtMillis >= 0 && request.ageMillis() >= since + patience.toMillis();
  }

  /** Returns whether a request must end although an attempt is open. */
  boolean hasExpired(ClientRequest request) {
    long millis = retries.areEnabled() ? -request.millisLeft(retries) : request.silentMillis();
    return request.connection != null && millis > timeout.toMillis() + GRACE_MILLIS;
  }

  /** Returns whether the router of an open attempt does not even report timeouts. */
  boolean isSilent(ClientRequest request) {
    return request.silentMillis() > timeout.toMillis() + SILENCE_MILLIS_MAX;
  }
}

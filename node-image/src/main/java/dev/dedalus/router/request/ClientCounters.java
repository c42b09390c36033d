package dev.dedalus.router.request;

import dev.dedalus.health.SingleWriterCounter;

/**
 * The counters for client connections. The event loop's thread increments them, and any thread may
 * read them.
 */
public final class ClientCounters {
  /** HTTP requests, including invalid ones. */
  public final SingleWriterCounter httpRequests = new SingleWriterCounter();

  /** Requests in binary frames, including invalid ones. */
  public final SingleWriterCounter binaryRequests = new SingleWriterCounter();

  /** Connections that were closed because of malformed or truncated input. */
  public final SingleWriterCounter malformed = new SingleWriterCounter();

  /** Requests that exceeded the payload limit. */
  public final SingleWriterCounter tooLarge = new SingleWriterCounter();

  /** Requests rejected for lack of memory before they were parsed. */
  public final SingleWriterCounter unparsed = new SingleWriterCounter();

  /** Connections closed because their client did not read. */
  public final SingleWriterCounter slow = new SingleWriterCounter();

  /** Reads from client sockets. */
  public final SingleWriterCounter reads = new SingleWriterCounter();

  /** Writes to client sockets. */
  public final SingleWriterCounter writes = new SingleWriterCounter();

  /** Connections refused because there were too many. */
  public final SingleWriterCounter refusedConnections = new SingleWriterCounter();

  /** Connections closed because they stayed unauthenticated, or to make space for newer ones. */
  public final SingleWriterCounter unauthenticated = new SingleWriterCounter();

  /** TLS handshakes that failed. */
  public final SingleWriterCounter handshakeFailures = new SingleWriterCounter();
}

package dev.dedalus.router.request;

import dev.dedalus.router.memory.RouterMemory;

/**
 * The limits of a router.
 *
 * @param window the maximum of unanswered requests per entry part; further requests are rejected as
 *     busy. See also {@link #windowPerShard}.
 * @param payloadBytes the maximum size of an HTTP body or of a binary request's fields
 * @param sessions the maximum of sessions that are connected or have a request in flight
 * @param requestersPerRequest the maximum of requesters for one request, such as retries with the
 *     same idempotency key
 * @param connections the limits on client connections
 * @param unreadMillis how long an HTTP client with a full output buffer may read nothing before it
 *     is disconnected
 * @param timeoutMillisDefault the default request timeout
 * @param timeoutMillisMax the longest timeout that a client may request
 * @param routers the number of routers that share the capacity of the nodes
 */
public record RouterLimits(
    int window,
    int payloadBytes,
    int sessions,
    int requestersPerRequest,
    ConnectionLimits connections,
    long unreadMillis,
    long timeoutMillisDefault,
    long timeoutMillisMax,
    RouterMemory memory,
    int routers) {

  /** All shards together may have this many windows of unanswered requests at a part. */
  private static final int WINDOWS_MAX = 16;

  /**
   * Returns the maximum of unanswered requests per entry part and shard. Up to 16 shards have a
   * whole window each. More shards divide 16 windows evenly.
   */
  int windowPerShard(int shards) {
    return Math.clamp((long) WINDOWS_MAX * window / shards, 1, window);
  }

  /** Returns the default limits. */
  public static RouterLimits standard() {
    return new RouterLimits(
        4096,
        1 << 20,
        100_000,
        64,
        ConnectionLimits.STANDARD,
        30_000,
        10_000,
        300_000,
        RouterMemory.ofProcess(),
        1);
  }

  /** Returns a copy with a different {@code window}. */
  public RouterLimits withWindow(int requests) {
    Copy copy = new Copy();
    copy.window = requests;
    return copy.build();
  }

  /** Returns a copy with different limits on connections. */
  public RouterLimits withConnections(ConnectionLimits limits) {
    Copy copy = new Copy();
    copy.connections = limits;
    return copy.build();
  }

  /** Returns a copy with a different time limit for clients that do not read. */
  public RouterLimits withUnread(long millis) {
    Copy copy = new Copy();
    copy.unreadMillis = millis;
    return copy.build();
  }

  /** Returns a copy with a different memory budget. */
  public RouterLimits withMemory(RouterMemory budget) {
    Copy copy = new Copy();
    copy.memory = budget;
    return copy.build();
  }

  /** Returns a copy with a different number of routers. */
  public RouterLimits withRouters(int count) {
    Copy copy = new Copy();
    copy.routers = count;
    return copy.build();
  }

  /** The components that a copy can change. The others come from this record. */
  private final class Copy {
    int window = window();
    ConnectionLimits connections = connections();
    long unreadMillis = unreadMillis();
    RouterMemory memory = memory();
    int routers = routers();

    RouterLimits build() {
      return new RouterLimits(
          window,
          payloadBytes,
          sessions,
          requestersPerRequest,
          connections,
          unreadMillis,
          timeoutMillisDefault,
          timeoutMillisMax,
          memory,
          routers);
    }
  }
}

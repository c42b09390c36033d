package dev.dedalus.router;

import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.ConnectionLimits;
import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Limits the number and the lifetime of the connections that have not yet authenticated. At the
 * limit, the oldest connection is closed instead of the newest, so that clients that connect and
 * then wait cannot lock out the clients that authenticate promptly. Used by the router's thread.
 */
final class UnauthenticatedConnections {
  private final ConnectionLimits limits;
  private final ClientCounters counters;
  private final SequencedMap<Channel, Future<?>> deadlines = new LinkedHashMap<>();

  UnauthenticatedConnections(ConnectionLimits limits, ClientCounters counters) {
    this.limits = limits;
    this.counters = counters;
  }

  /** Starts the deadline of a connection, unless it has one. */
  void add(Channel channel) {
    if (deadlines.containsKey(channel)) {
      return;
    }
    if (deadlines.size() >= limits.unauthenticated()) {
      closeOldest();
    }
    deadlines.put(
        channel,
        channel
            .eventLoop()
            .schedule(() -> close(channel), limits.authenticationMillis(), TimeUnit.MILLISECONDS));
    channel.closeFuture().addListener(_ -> remove(channel));
  }

  /** Exempts a connection from the limits. */
  void remove(Channel channel) {
    Future<?> deadline = deadlines.remove(channel);
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  /** Closes the oldest connection, if there is one. */
  void closeOldest() {
    if (!deadlines.isEmpty()) {
      close(deadlines.firstEntry().getKey());
    }
  }

  private void close(Channel channel) {
    counters.unauthenticated.increment();
    remove(channel);
    // Closing below the TLS handler is immediate, even if the client does not read.
    var _ = channel.pipeline().firstContext().close();
  }
}

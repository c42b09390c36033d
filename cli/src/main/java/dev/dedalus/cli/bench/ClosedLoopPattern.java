package dev.dedalus.cli.bench;

import io.netty.channel.EventLoop;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * A closed-loop load: keeps a fixed number of requests in flight and sends the next when one
 * completes.
 */
final class ClosedLoopPattern implements LoadPattern {
  private static final int BUSY_MILLIS = 50;

  /** A hot shard's window stays full, and frequent rejections would slow the routers for all. */
  private static final int BUSY_MILLIS_SHARDED = 500;

  private final EventLoop loop;
  private final RequestLoop requests;
  private final int outstanding;
  private final OptionalLong requestsMax;
  private final int busyMillis;
  private long sent;

  ClosedLoopPattern(EventLoop loop, RequestLoop requests, BenchOptions options, RequestMix mix) {
    this.busyMillis = mix.isSharded() ? BUSY_MILLIS_SHARDED : BUSY_MILLIS;
    this.loop = loop;
    this.requests = requests;
    this.outstanding = options.outstanding();
    this.requestsMax = options.requests();
  }

  /** Spread evenly over the sessions. */
  @Override
  public void start() {
    for (int i = 0; i < outstanding; i++) {
      next(requests.session(i), false);
    }
  }

  private void next(BenchSession session, boolean afterRejection) {
    if (requestsMax.isPresent() && sent >= requestsMax.getAsLong()) {
      requests.stop();
    }
    long now = System.nanoTime();
    if (afterRejection ? requests.resend(session, now) : requests.send(session, now)) {
      sent++;
    }
  }

  @Override
  public void ended(BenchSession session, boolean busy) {
    if (busy) {
      var _ = loop.schedule(() -> next(session, true), busyMillis, TimeUnit.MILLISECONDS);
    } else {
      next(session, false);
    }
  }
}

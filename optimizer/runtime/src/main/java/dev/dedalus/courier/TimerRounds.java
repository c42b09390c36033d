package dev.dedalus.courier;

import dev.dedalus.courier.Allowances.Pool;
import dev.dedalus.semantics.contract.ToServer;
import java.util.function.LongSupplier;

/**
 * Starts the rounds in which a shard fires its due timers. Without credit, a round has the
 * allowance 0, which suffices for the timers that delete data.
 */
final class TimerRounds {
  private static final int FIRINGS_MAX = 512;
  private static final int FIRINGS_WITHOUT_CREDIT = 32;
  private static final long ROUND_MILLIS = 125;

  private final ShardLink link;
  private final FlowControl flow;
  private final LongSupplier clock;
  private final BatchSize size = newBatchSize();
  private final boolean canSend;
  private final RoundCalls calls;
  private long resumeMillis = Long.MIN_VALUE;

  TimerRounds(ShardLink link, FlowControl flow, LongSupplier clock) {
    this.link = link;
    this.flow = flow;
    this.clock = clock;
    this.calls = new RoundCalls(link, clock);
    this.canSend =
        flow.contract.handlers().values().stream().anyMatch(one -> one.isTimer() && one.sends());
  }

  static BatchSize newBatchSize() {
    return new BatchSize(FIRINGS_MAX, ROUND_MILLIS);
  }

  void reported() {
    calls.reported();
  }

  void advance() {
    ShardStatus status = link.status;
    if (calls.mayStart() && status.nextDue() <= status.now() && clock.getAsLong() >= resumeMillis) {
      start();
    }
  }

  private void start() {
    long credit = flow.allowances.availableBytes(link, Pool.NEW_WORK) / 4;
    long speculative = Math.min(credit, flow.speculativeBytes() / 2);
    boolean mayMultiply = canSend && speculative > 0 && flow.permits(0, 0, speculative);
    long bytes = mayMultiply ? speculative : credit;
    int firings =
        (int)
            Math.min(
                size.get(),
                Math.max(FIRINGS_WITHOUT_CREDIT, bytes / FlowControl.ALLOWANCE_BYTES_MIN));
    long allowance = Math.min(bytes / firings, FlowControl.ALLOWANCE_BYTES_MAX);
    Allowances.Reservation reservation =
        flow.allowances.reserve(
            link, Pool.NEW_WORK, allowance * firings, mayMultiply ? allowance * firings : 0);
    calls.run(
        id -> new ToServer.FireTimers(id, firings, allowance, mayMultiply),
        reservation,
        size,
        () -> resumeMillis = clock.getAsLong() + Courier.PAUSE_MILLIS);
  }
}

package dev.dedalus.node;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.placement.Shard;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.timer.Clock;
import dev.dedalus.transport.PeerNetwork;
import io.netty.channel.EventLoop;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Continues a node from its WAL after a step has failed, and delays its next steps
 * (docs/internals/recovery.md#failed-steps). Used by the node's thread.
 */
final class FailedSteps {
  private final ShardRange shards;
  private final PeerNetwork network;
  private final EventLoop loop;
  private final NodeCounters counters;
  private final Runnable planPass;
  private final StepFailureBackoff backoff = new StepFailureBackoff();
  private final ShardBackoffs shardBackoffs = new ShardBackoffs();
  private Optional<Shard> failedShard = Optional.empty();
  private boolean isBackingOff;

  FailedSteps(
      ShardRange shards,
      PeerNetwork network,
      EventLoop loop,
      NodeCounters counters,
      Runnable planPass) {
    this.shards = shards;
    this.network = network;
    this.loop = loop;
    this.counters = counters;
    this.planPass = planPass;
  }

  /** The shard whose step has failed, while the following incarnation begins. */
  Optional<Shard> failedShard() {
    return failedShard;
  }

  /** Whether the whole process must run no pass. */
  boolean isBackingOff() {
    return isBackingOff;
  }

  /**
   * Starts a new incarnation. The failed pass has only staged its changes and messages, those of
   * other shards too, and all are dropped here before anything can write them.
   */
  void restart(int index, RuntimeException reason) {
    Shard shard = new Shard(index, shards.count());
    counters.stepFailures.increment();
    counters.of(shard).stepFailures.increment();
    String step = shard.count() == 1 ? "a step" : "a step of shard " + index;
    failedShard = Optional.of(shard);
    isBackingOff = shards.size() == 1;
    network.restart(step + " failed; recovering from the WAL: " + Causes.describe(reason));
    failedShard = Optional.empty();
  }

  /** Pauses the failed shard of the new incarnation, or the process if that is its only shard. */
  void backOff(int index, StepLoop steps, long nanos) {
    if (!isBackingOff) {
      shardBackoffs.failed(index, steps, nanos);
      planPass.run();
      return;
    }
    network.hold(true);
    var _ =
        loop.schedule(
            () -> {
              isBackingOff = false;
              network.hold(false);
              planPass.run();
            },
            backoff.failed(Clock.SYSTEM.nanos()),
            TimeUnit.MILLISECONDS);
  }
}

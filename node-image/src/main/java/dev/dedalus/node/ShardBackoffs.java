package dev.dedalus.node;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Applies a {@link StepFailureBackoff} to each shard separately, so that the other shards of the
 * process run between the failures of one shard. The pauses outlast the incarnation, because a
 * failure of any shard starts a new one. Used by the node's thread.
 */
final class ShardBackoffs {
  private final Map<Integer, StepFailureBackoff> backoffs = new TreeMap<>();
  private final Map<Integer, Long> resumeNanos = new TreeMap<>();

  /**
   * Records a failed step.
   *
   * @param recovered the loop of the new incarnation, in which the shards that back off are paused
   */
  void failed(int shard, StepLoop recovered, long nowNanos) {
    long millis = backoffs.computeIfAbsent(shard, _ -> new StepFailureBackoff()).failed(nowNanos);
    resumeNanos.put(shard, nowNanos + TimeUnit.MILLISECONDS.toNanos(millis));
    resumeNanos.forEach(recovered::pauseUntil);
  }
}

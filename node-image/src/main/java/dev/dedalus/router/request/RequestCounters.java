package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.health.KeyRangeSamples;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.health.SingleWriterHistogram;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The counters of a request tracker. The loop's thread increments them, and any thread may read
 * them.
 */
public final class RequestCounters {
  /** Requests sent to nodes; a request to all instances counts once. */
  public final SingleWriterCounter sent = new SingleWriterCounter();

  /** Requests sent again because a client retried them. */
  public final SingleWriterCounter repeated = new SingleWriterCounter();

  /** Requests that were resent because an instance did not answer. */
  public final SingleWriterCounter resent = new SingleWriterCounter();

  /** Requests answered by a reply. */
  public final SingleWriterCounter replied = new SingleWriterCounter();

  /** The latency of the answered requests. */
  public final SingleWriterHistogram waits = new SingleWriterHistogram();

  /** Replies that matched no in-flight request and were delivered to their session. */
  public final SingleWriterCounter repliesFurther = new SingleWriterCounter();

  /** Replies that were dropped because they had no recipient. */
  public final SingleWriterCounter repliesDropped = new SingleWriterCounter();

  /** Replies that were dropped because they came from another shard than their request's. */
  public final SingleWriterCounter repliesForeign = new SingleWriterCounter();

  /** Requests rejected because too many were unanswered. */
  public final SingleWriterCounter refused = new SingleWriterCounter();

  /** Requests and errors that were delayed because of repeated failures. */
  public final SingleWriterCounter delayed = new SingleWriterCounter();

  /** Requests that wait to be sent to the nodes, as of the last tick. */
  public final SingleWriterCounter waiting = new SingleWriterCounter();

  /** Waits that timed out. */
  public final SingleWriterCounter timedOut = new SingleWriterCounter();

  /** Requests without an answer, as of the last tick. */
  public final SingleWriterCounter unanswered = new SingleWriterCounter();

  /** Sessions in use, as of the last tick. */
  public final SingleWriterCounter sessions = new SingleWriterCounter();

  /** A sample of the admitted requests that have a {@code sharded by} key. */
  public final KeyRangeSamples keyRanges = new KeyRangeSamples();

  private final Map<RefusalReason, SingleWriterCounter> errors = new EnumMap<>(RefusalReason.class);

  /** The counters of one shard. */
  public static final class OfShard {
    /** Requests that were admitted, whether or not they had to wait for credit. */
    public final SingleWriterCounter requests = new SingleWriterCounter();

    /** Requests that the shard answered with a reply or an error reply. */
    public final SingleWriterCounter replies = new SingleWriterCounter();

    /** Requests without an answer, as of the last tick. */
    public final SingleWriterCounter unanswered = new SingleWriterCounter();
  }

  /** The counters of each shard, by index. */
  public final List<OfShard> shards;

  RequestCounters(int shardCount) {
    shards = Stream.generate(OfShard::new).limit(shardCount).toList();
    for (RefusalReason reason : RefusalReason.values()) {
      errors.put(reason, new SingleWriterCounter());
    }
  }

  /** Returns the counter of the requests that were answered by an error with this reason. */
  public SingleWriterCounter errors(RefusalReason reason) {
    return Objects.requireNonNull(errors.get(reason));
  }
}

package dev.dedalus.node;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RowSink;
import java.util.List;
import java.util.Optional;

/**
 * Passes each message of a frame to the sink of its shard. Only the shards that have a message in
 * the frame learn of the frame.
 */
final class ShardDemultiplexer implements RowSink {
  private final int firstShard;
  private final RowSink[] sinks;

  /** One bit for each sink that has begun the current frame. There are at most 64 shards. */
  private long begun;

  private ShardDemultiplexer(int firstShard, List<RowSink> sinks) {
    this.firstShard = firstShard;
    this.sinks = sinks.toArray(RowSink[]::new);
  }

  /** Combines the sinks of consecutive shards. Returns empty if there are no sinks. */
  static Optional<RowSink> of(int firstShard, List<RowSink> sinks) {
    return sinks.size() > 1
        ? Optional.of(new ShardDemultiplexer(firstShard, sinks))
        : sinks.stream().findFirst();
  }

  @Override
  public void begin() {
    begun = 0;
  }

  @Override
  public void read(int shard, int relation, WireInput in, boolean isNew)
      throws MalformedFrameException {
    int position = shard - firstShard;
    RowSink sink = sinks[position];
    if ((begun & 1L << position) == 0) {
      begun |= 1L << position;
      sink.begin();
    }
    sink.read(shard, relation, in, isNew);
  }

  @Override
  public void drop() {
    for (; begun != 0; begun &= begun - 1) {
      sinks[Long.numberOfTrailingZeros(begun)].drop();
    }
  }

  @Override
  public void end() {
    for (; begun != 0; begun &= begun - 1) {
      sinks[Long.numberOfTrailingZeros(begun)].end();
    }
  }
}

package dev.dedalus.plan;

import dev.dedalus.placement.Shard;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The numbers of shards that a plan may have.
 *
 * @param min the number of shards of the stored data. Shards never merge, so it holds for every
 *     plan, also without goals or with steps written by hand
 * @param max the largest number that the search may choose. It is rounded down to a power of two,
 *     and raised to {@code min} if it is smaller
 */
public record ShardBounds(int min, int max) {
  /** The bounds of a protocol without sharded data and without a cap. */
  public static final ShardBounds ANY = new ShardBounds(1, Shard.COUNT_MAX);

  public ShardBounds {
    if (!Shard.isCount(min)) {
      throw new IllegalArgumentException("stored data cannot have " + min + " shards");
    }
    max = Integer.highestOneBit(Math.clamp(max, min, Shard.COUNT_MAX));
  }

  /** Returns the bounds for stored data with this many shards. */
  public static ShardBounds atLeast(int min) {
    return new ShardBounds(min, Shard.COUNT_MAX);
  }

  /** Returns the allowed numbers of shards above 1, in ascending order. */
  public List<Integer> shardedCounts() {
    return IntStream.iterate(Math.max(2, min), count -> count <= max, count -> 2 * count)
        .boxed()
        .toList();
  }
}

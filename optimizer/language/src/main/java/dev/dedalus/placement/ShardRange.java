package dev.dedalus.placement;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The consecutive shards that one process hosts. The range is never empty.
 *
 * @param first the index of the first shard
 * @param end the index after the last shard
 * @param count the number of shards of the program
 */
public record ShardRange(int first, int end, int count) {
  /** The range of every process in an unsharded run. */
  public static final ShardRange WHOLE = new ShardRange(0, 1, 1);

  public ShardRange {
    if (!Shard.isCount(count) || first < 0 || end <= first || end > count) {
      throw new IllegalArgumentException(
          "there are no shards from " + first + " to below " + end + " of " + count);
    }
  }

  /** Returns the shards whose {@link Shard#partition} is the given one. */
  public static ShardRange ofPartition(int partition, int partitions, int count) {
    return new ShardRange(
        Math.ceilDiv(partition * count, partitions),
        Math.ceilDiv((partition + 1) * count, partitions),
        count);
  }

  /** Returns the shards in ascending order. */
  public List<Shard> shards() {
    return IntStream.range(first, end).mapToObj(index -> new Shard(index, count)).toList();
  }

  /** Returns the number of shards in the range. */
  public int size() {
    return end - first;
  }

  /** Whether the range contains the shard with this index. */
  public boolean contains(int index) {
    return index >= first && index < end;
  }

  /** Whether both ranges own a common key. Their counts may differ. */
  public boolean overlaps(ShardRange other) {
    return first * other.count < other.end * count && other.first * count < end * other.count;
  }
}

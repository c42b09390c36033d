package dev.dedalus.rewrite;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/**
 * Distributes the shards of one component over partitions, in contiguous ranges.
 *
 * <pre>
 * before: replica hosts shards 0-7      after: replica 0 hosts 0-2, 1 hosts 3-5, 2 hosts 6-7
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#shard-partitioning): the plan is sharded, and every
 * partition gets a shard. Shards share no row and no message, so it does not matter which process
 * runs which shard.
 */
public final class ShardPartitioning implements Rewrite.Partitioning {
  /** The name of this rewrite in plans. */
  public static final String NAME = "shard-partitioning";

  ShardPartitioning() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      require(placement, step);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
    SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
    claims.put(
        "ranges",
        IntStream.range(0, step.partitions())
            .mapToObj(p -> ShardRange.ofPartition(p, step.partitions(), placement.shards()))
            .map(range -> range.first() + "-" + (range.end() - 1))
            .toList());
    return new Evidence(claims);
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    return placement.withShardPartitions(step.component(), step.partitions());
  }

  private static void require(Placement placement, Step step) throws RefusedException {
    if (!step.equals(Step.shardPartitioning(step.component(), step.partitions()))) {
      throw RefusedException.wrongStep(
          step, "this step takes only \"component\" and \"partitions\": remove the other fields");
    }
    if (placement.shards() == 1) {
      throw RefusedException.wrongStep(
          step, "the plan has no shards: start the list with a sharding step");
    }
    Part part = WholePart.named(placement, step);
    if (part.partitions() != 1) {
      throw RefusedException.wrongStep(
          step, "part \"" + part.name() + "\" is already partitioned: remove one of its steps");
    }
    if (step.partitions() < 1 || step.partitions() > placement.shards()) {
      throw RefusedException.wrongStep(
          step,
          "each partition needs a shard, so the number of partitions must be 1 to %d, not %d"
              .formatted(placement.shards(), step.partitions()));
    }
  }
}

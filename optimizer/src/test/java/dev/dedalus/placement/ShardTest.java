package dev.dedalus.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardTest {
  private static final List<Integer> COUNTS = List.of(1, 2, 4, 8, 16, 32, 64);

  /**
   * Stored data depends on these values. The slots are those of docs/internals/peer-protocol.md.
   */
  @Test
  void keysKeepTheirShards() {
    assertEquals(new Shard(42, 64), Shard.ofKey(Value.of(0), 64));
    assertEquals(new Shard(6, 8), Shard.ofKey(Value.of(1), 8));
    assertEquals(Shard.WHOLE, Shard.ofKey(Value.of(258), 1));
  }

  @Test
  void keyStaysWithinItsAncestor() {
    for (int slot = 0; slot < CanonicalBytes.SLOTS; slot++) {
      Shard leaf = Shard.ofSlot(slot, Shard.COUNT_MAX);
      for (int count : COUNTS) {
        List<Shard> ancestors =
            new ShardRange(0, count, count).shards().stream().filter(leaf::descendsFrom).toList();
        assertEquals(List.of(Shard.ofSlot(slot, count)), ancestors);
      }
    }
  }

  @Test
  void partitionsHostEveryShardOnceAndEvenly() {
    for (int count : COUNTS) {
      for (int partitions = 1; partitions <= count; partitions++) {
        List<Shard> hosted = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
          ShardRange range = ShardRange.ofPartition(partition, partitions, count);
          assertTrue(range.size() <= Math.ceilDiv(count, partitions));
          for (Shard shard : range.shards()) {
            assertEquals(partition, shard.partition(partitions));
            hosted.add(shard);
          }
        }
        assertEquals(new ShardRange(0, count, count).shards(), hosted);
      }
    }
  }

  @Test
  void rangesOfDifferentCountsOverlapWhereTheyShareKeys() {
    ShardRange middle = new ShardRange(1, 3, 4);
    List<Integer> overlapping = new ArrayList<>();
    for (int index = 0; index < 8; index++) {
      ShardRange one = new ShardRange(index, index + 1, 8);
      assertEquals(middle.overlaps(one), one.overlaps(middle));
      if (middle.overlaps(one)) {
        overlapping.add(index);
      }
    }
    assertEquals(List.of(2, 3, 4, 5), overlapping);
  }

  @ParameterizedTest
  @ValueSource(ints = {Integer.MIN_VALUE, 0, 3, 48, 128})
  void countIsAPowerOfTwoUpTo64(int count) {
    assertThrows(IllegalArgumentException.class, () -> new Shard(0, count));
  }
}

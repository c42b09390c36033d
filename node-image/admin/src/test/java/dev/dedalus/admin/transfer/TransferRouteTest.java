package dev.dedalus.admin.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.ShardRange;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TransferRouteTest {
  private static SortedMap<String, ShardHost> nodes(String prefix, int shards, int partitions) {
    SortedMap<String, ShardHost> nodes = new TreeMap<>();
    for (int partition = 0; partition < partitions; partition++) {
      nodes.put(
          prefix + partition,
          new ShardHost(
              new NodeValue("a", 0), ShardRange.ofPartition(partition, partitions, shards)));
    }
    return nodes;
  }

  @Test
  void aTargetReceivesOnlyOverlappingSourcesInTheOrderOfTheirShards() throws IOException {
    TransferRoute route = TransferRoute.between(nodes("s", 16, 16), nodes("t", 64, 3)).getFirst();

    assertEquals(List.of("s5", "s6", "s7", "s8", "s9", "s10"), route.sourcesOf("t1"));
    assertEquals(List.of("s0", "s1", "s2", "s3", "s4", "s5"), route.sourcesOf("t0"));
  }

  @Test
  void everyShardNeedsATarget() {
    SortedMap<String, ShardHost> targets = nodes("t", 4, 2);
    targets.remove("t0");

    IOException refused =
        assertThrows(IOException.class, () -> TransferRoute.between(nodes("s", 1, 1), targets));

    assertTrue(
        String.valueOf(refused.getMessage()).startsWith("the target has 0 nodes for shard 0"));
  }
}

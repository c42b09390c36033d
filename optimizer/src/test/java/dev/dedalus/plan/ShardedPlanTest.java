package dev.dedalus.plan;

import static dev.dedalus.plan.ShardedPrograms.STORE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.planner.search.Planner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShardedPlanTest {
  private static final Plan PLAN = ShardedPrograms.plan();
  private static final String JSON = PlanJson.write(PLAN);

  @Test
  void readsWhatItWrites() throws PlanFormatException {
    Plan read = PlanJson.read(JSON);
    assertEquals(8, read.placement().shards());
    assertEquals(JSON, PlanJson.write(read));
  }

  @Test
  void readsStepsWrittenByHand() throws PlanFormatException {
    assertEquals(
        ShardedPrograms.STEPS,
        StepsJson.read(
            """
            [{"rewrite": "sharding", "shards": 8},
             {"rewrite": "shard-partitioning", "component": "replica", "partitions": 3}]
            """));
    assertThrows(PlanFormatException.class, () -> StepsJson.read("[{\"rewrite\": \"sharding\"}]"));
  }

  @Test
  void aPlanWithOneShardHasNoKeyThatReleasedNodesWouldReject() {
    Goals capped = Goals.NONE.withShards(new ShardBounds(1, 16));
    String json = PlanJson.write(Planner.base(STORE, Workload.equalShares(STORE), capped));
    for (String key : List.of("\"shard", "shardsM")) {
      assertFalse(json.contains(key), json);
    }
  }

  @Test
  void bothTheReaderAndTheCheckerRejectAChangedPlan() {
    Map.of(
            "\"shards\": 8,\n    \"hash\"", "\"shards\": 4,\n    \"hash\"",
            "\"shards\": 8", "\"shards\": 16",
            "xxh3-64/4096", "crc32",
            "\"partitions\": 3", "\"partitions\": 4",
            "\"kind\": \"shard\"", "\"kind\": \"any\"",
            "\"key\": [ \"key\" ]", "\"key\": [ \"value\" ]",
            "\"put(key)\"", "\"put(value)\"",
            "\"replica.data(key)\"", "",
            "\"6-7\"", "\"6-8\"",
            "sharded by key ->", "sharded by value ->")
        .forEach((from, to) -> {
          assertTrue(JSON.contains(from), from);
          String changed = JSON.replace(from, to);
          assertInstanceOf(Certificate.Fails.class, CertificateChecker.check(changed), from);
          assertThrows(PlanFormatException.class, () -> PlanJson.read(changed), from);
        });
  }
}

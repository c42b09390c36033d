package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The output of {@code dedalus log} for a WAL with two of eight shards. */
class ShardedLogTest {
  private static final String WAL = "../node-image/src/test/resources/dev/dedalus/wal/version-2";

  @Test
  void textNamesTheShardOfEachRow() {
    String out = Outcome.of("log", "inspect", WAL).out();

    assertTrue(
        out.startsWith(
            "store-0-0 (shards 2 to 3 of 8): intact, all 5, last 1\nshard 2:\nshard 3:\nall("),
        out);
  }

  @Test
  void jsonCountsRowsByShard() throws IOException {
    JsonNode node =
        new ObjectMapper()
            .readTree(Outcome.of("log", "verify", "--output", "json", WAL).out())
            .path(0);

    assertEquals(8, node.path("shardCount").asInt());
    assertEquals(5, node.path("counts").path("all").asInt());
    assertEquals(
        "{\"shard\":3,\"counts\":{\"all\":5,\"last\":1}}", node.path("shards").path(1).toString());
    assertFalse(node.has("rows"));
  }
}

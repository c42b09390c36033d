package dev.dedalus.admin.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShardLoadTest {
  private final SampleProtocol protocol = new SampleProtocol("leader", 3);
  private final ProtocolMonitor monitor = new ProtocolMonitor("voting", () -> Instant.EPOCH);

  private StatusSnapshot poll(int seconds) {
    return monitor.poll(Optional.of(protocol.sharded()), protocol.shardedAt(seconds));
  }

  private static List<ShardLoad.State> states(StatusSnapshot snapshot) {
    return snapshot.shards().stream().map(ShardLoad::state).toList();
  }

  @Test
  void hotAndStalledShardsAreFoundFromTheSecondReading() {
    assertEquals(Collections.nCopies(4, ShardLoad.State.NORMAL), states(poll(1)));
    assertEquals(
        List.of(
            new ShardLoad(0, ShardLoad.State.NORMAL, 0, 0, 0),
            new ShardLoad(1, ShardLoad.State.HOT, 600, 600, 10),
            new ShardLoad(2, ShardLoad.State.NORMAL, 200, 200, 2),
            new ShardLoad(3, ShardLoad.State.STALLED, 200, 0, 400)),
        poll(2).shards());
  }

  @Test
  void jsonNamesTheShardsOfEachPartition() {
    var _ = poll(1);
    JsonNode json = StatusSnapshotJson.of(poll(2));
    assertEquals(4, json.at("/plan/shards").asInt());
    assertEquals("[[0,1],[2],[3]]", json.at("/plan/parts/0/shards").toString());
    assertEquals(
        "{\"shard\":3,\"state\":\"stalled\",\"requestsPerSecond\":200.0,\"repliesPerSecond\":0.0,\"unanswered\":400}",
        json.at("/shards/3").toString());
  }

  @Test
  void unshardedPlanHasNoShards() {
    StatusSnapshot snapshot = monitor.poll(Optional.of(protocol.watched("a")), protocol.at(1));
    assertEquals(List.of(), StatusSnapshotJson.of(snapshot).findValues("shards"));
  }
}

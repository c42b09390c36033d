package dev.dedalus.simulation.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardedNetworkTest {
  /** A command waits durably until a timer executes it. */
  private static final String QUEUE =
      """
      program queue;
      request put(id: int, key: int) sharded by key -> stored;
      reply stored(id: int, by: int);
      component store keeps commands, data ready up {
        recovers from peers as blank;
        timer tick every 1s;
        table commands(c: client, id: int, key: int) until tick();
        table data(key: int) sharded by key;
        table cache(key: int);
        commands(c, id, k) :- put(c, id, k).
        cache(k)           :- put(_, _, k).
        data(k)            :- tick(), commands(_, _, k).
        stored@c(id, g)    :~ tick(), commands(c, id, _), shard(g).
        started(g, n, i)   :- shard(g), shards(n), incarnation(i).
        up()               :- cache(_).
        lost()             :- blank().
      }
      """;

  private static final NodeValue STORE = new NodeValue("store", 0);
  private static final PhysicalNode PROCESS = new PhysicalNode("store", "store", 0, 0);
  private static final List<Value> KEYS =
      IntStream.range(0, 32).<Value>mapToObj(Value::of).toList();

  private final StepFunctionCache functions =
      new StepFunctionCache(Placement.asWritten(Tested.program(QUEUE)));

  private ShardedNetwork start(int count) {
    return new ShardedNetwork(functions, count, SimulationSettings.of(1).withManualTimers());
  }

  private static void submitAll(ShardedNetwork network) {
    KEYS.forEach(key -> network.submit(new ClientValue(0, 1), "put", List.of(key, key)));
    assertTrue(network.run(10_000, () -> {}));
  }

  private static void execute(ShardedNetwork network) {
    network.armAll();
    assertTrue(network.run(10_000, () -> {}));
  }

  private static List<Row> rows(ShardedNetwork network, Shard shard, String relation) {
    return network.network(shard).state(PROCESS).rows(relation);
  }

  private static void assertEachShardHasItsKeys(ShardedNetwork network) {
    for (Shard shard : network.shards()) {
      assertEquals(
          KEYS.stream().filter(shard::owns).map(Row::of).collect(Collectors.toSet()),
          Set.copyOf(rows(network, shard, "data")));
    }
  }

  private static void assertEachKeyIsAnsweredByItsShard(ShardedNetwork network, int count) {
    assertEquals(
        KEYS.stream().map(key -> Row.of(key, Value.of(Shard.ofKey(key, count).index()))).toList(),
        network.replies().stream().map(reply -> reply.row()).sorted().toList());
  }

  @Test
  void requestsGoToTheShardOfTheirKey() {
    ShardedNetwork network = start(4);
    submitAll(network);
    execute(network);
    assertEachShardHasItsKeys(network);
    assertEachKeyIsAnsweredByItsShard(network, 4);
  }

  @Test
  void aSplitDividesShardedTablesAndRestartsAllNodes() {
    ShardedNetwork network = start(2);
    submitAll(network);
    execute(network);
    network.split(8);
    assertEachShardHasItsKeys(network);
    for (Shard shard : network.shards()) {
      assertEquals(List.of(), rows(network, shard, "cache"));
      assertEquals(
          List.of(Row.of(Value.of(shard.index()), Value.of(8), Value.of(2))),
          rows(network, shard, "started"));
    }
  }

  @Test
  void commandsInFlightFinishInEveryChildButOnlyOneReplyCounts() {
    ShardedNetwork network = start(1);
    submitAll(network);
    network.split(4);
    execute(network);
    for (Shard shard : network.shards()) {
      assertEquals(KEYS.size(), network.network(shard).replies().size());
      assertEquals(KEYS.size(), rows(network, shard, "data").size());
    }
    assertEachKeyIsAnsweredByItsShard(network, 4);
    network.split(4);
    assertEachShardHasItsKeys(network);
  }

  @Test
  void aForeignRowIsNeverDealtToTheShardOfItsKey() {
    ShardedNetwork network = start(1);
    submitAll(network);
    network.split(2);
    network.network(new Shard(0, 2)).armAll();
    assertTrue(network.run(10_000, () -> {}));
    network.split(4);
    assertFalse(rows(network, new Shard(1, 4), "data").isEmpty());
    assertEquals(List.of(), rows(network, new Shard(2, 4), "data"));
  }

  @Test
  void shardsFailIndependentlyAndChildrenInheritTheFailure() {
    ShardedNetwork network = start(2);
    network.network(new Shard(0, 2)).wipe(STORE);
    submitAll(network);
    execute(network);
    assertEquals(KEYS.stream().filter(new Shard(1, 2)::owns).count(), network.replies().size());
    network.split(4);
    assertEquals(
        List.of(true, true, false, false),
        network.networks().stream().map(shard -> shard.isDown(STORE)).toList());
    network.network(new Shard(1, 4)).start(STORE);
    network.split(8);
    assertEquals(List.of(Row.EMPTY), rows(network, new Shard(3, 8), "lost"));
    assertEquals(List.of(), rows(network, new Shard(4, 8), "lost"));
  }

  @Test
  void shardsNeverMergeAndNeedTheDeclaration() {
    assertThrows(IllegalArgumentException.class, () -> start(4).split(2));
    assertThrows(IllegalArgumentException.class, () -> start(3));
    Placement unsharded = Placement.asWritten(Tested.program(QUEUE.replace(" sharded by key", "")));
    assertThrows(
        IllegalArgumentException.class,
        () -> new ShardedNetwork(new StepFunctionCache(unsharded), 2, SimulationSettings.of(1)));
  }

  @Test
  void theCacheEvictsTheLeastRecentlyUsedFunction() {
    StepFunction first = function(1);
    StepFunction second = function(2);
    for (int incarnation = 3; incarnation <= StepFunctionCache.FUNCTIONS_MAX + 1; incarnation++) {
      assertSame(first, function(1));
      var _ = function(incarnation);
    }
    assertSame(first, function(1));
    assertNotSame(second, function(2));
  }

  private StepFunction function(long incarnation) {
    return functions.get(PROCESS, StepSettings.STANDARD.withIncarnation(incarnation));
  }
}

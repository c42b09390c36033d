package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.cutover.FenceId;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.transfer.PausableNode;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The built-in inputs, such as {@code self::clock}, on a real node that hosts two shards. */
@Timeout(120)
class BuiltInInputsIT {
  private static String program(String rules) {
    return """
    program probe;
    request look(id: int, key: int) sharded by key -> seen;
    request burn(id: int, key: int) sharded by key -> seen;
    request done(id: int, key: int) sharded by key -> seen;
    reply seen(id: int, failed: int, wall: int);
    component server {
      table durable(n: int) init (0);
      failed(1) :- self::failed().
      failed(0) :- self(_), !self::failed().
      seen@c(id, f, w) :~ look(c, id, _), failed(f), self::clock(w, _).
      seen@c(id, n, 0) :~ burn(c, id, _), n in 1..2000000, n < 0.
      table leaving() until done(_, _, _);
      leaving() :- self::stopping().
      self::busy() :- leaving(), self::shard(1).
      seen@c(id, 0, 0) :~ done(c, id, _).
      %s
    }
    """
        .formatted(rules);
  }

  /** Rules that the compiled engine refuses. */
  private static final String UNCOMPILED =
      "table far(n: int) init (0); far(n + 1) :- new far(n), n < 3.";

  private static final NodeValue NODE = new NodeValue("server", 0);
  private static final ClientValue CLIENT = new ClientValue(3, 4);

  private final LoopbackNodes nodes;
  private int id;

  BuiltInInputsIT(@TempDir Path data) {
    nodes = new LoopbackNodes(data);
  }

  @AfterEach
  void closeAll() throws Exception {
    nodes.close();
  }

  private record Seen(long failed, long wallMillis) {}

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rulesReadTheWallClock(boolean interpreted) throws Exception {
    TestRouter router = nodes.run(twoShards(interpreted));
    long before = System.currentTimeMillis();
    long wallMillis = look(router, 1).wallMillis();
    assertTrue(before <= wallMillis && wallMillis <= System.currentTimeMillis());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failedHoldsOnlyInTheShardWhoseStepHasFailed(boolean interpreted) throws Exception {
    Placement placement = twoShards(interpreted);
    TestRouter router = nodes.run(placement);
    assertEquals(0, look(router, 1).failed());

    send(router, "burn", 1);

    assertEquals(1, look(router, 1).failed());
    assertEquals(0, look(router, 0).failed());
    nodes.restart(placement, placement.nodes().getFirst(), 2);
    assertEquals(0, look(router, 1).failed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStoppingNodeRunsOnWhileAShardIsBusy(boolean interpreted) throws Exception {
    Placement placement = twoShards(interpreted);
    TestRouter router = nodes.run(placement);
    NodeProcess node = nodes.node(placement.nodes().getFirst().name());
    look(router, 1);

    assertFalse(NodeShutdown.handOver(node, Duration.ofMillis(100)));
    look(router, 0);
    assertFalse(node.tryStop().get());

    send(router, "done", 1);
    assertTrue(NodeShutdown.handOver(node, Duration.ofMinutes(1)));
  }

  @Test
  void aNodeThatRunsNoStepsStopsAtOnce() throws Exception {
    Placement placement = twoShards(false);
    assertTrue(nodes.start(placement, placement.nodes().getFirst(), 1).tryStop().get());
  }

  @Test
  void aNodeThatIsPausedForACopyStopsAtOnce() throws Exception {
    Placement placement = twoShards(false);
    look(nodes.run(placement), 1);
    NodeProcess node = nodes.node(placement.nodes().getFirst().name());
    node.pausable().orElseThrow().pause(PausableNode.Extent.ALL).get().file().get().close();
    assertTrue(node.tryStop().get());
  }

  @Test
  void aFencedNodeStopsAtOnce() throws Exception {
    Placement placement = twoShards(false);
    look(nodes.run(placement), 1);
    NodeProcess node = nodes.node(placement.nodes().getFirst().name());
    node.fence().raise(new FenceId(1, 1));
    assertTrue(node.tryStop().get());
  }

  private void send(TestRouter router, String request, int shard) throws Exception {
    Value key =
        LongStream.range(0, 100)
            .<Value>mapToObj(Value::of)
            .filter(new Shard(shard, 2)::owns)
            .findFirst()
            .orElseThrow();
    router.send(new Shard(shard, 2), request, NODE, List.of(Row.of(CLIENT, Value.of(++id), key)));
  }

  /** Retries until the shard answers, because a failed step loses its other arrivals. */
  private Seen look(TestRouter router, int shard) throws Exception {
    while (true) {
      send(router, "look", shard);
      String prefix = shard + ":seen@" + CLIENT + "(" + id + ", ";
      for (Optional<String> reply = router.next(); reply.isPresent(); reply = router.next()) {
        if (reply.get().startsWith(prefix)) {
          String[] columns = reply.get().substring(prefix.length()).split("[, )]+", -1);
          return new Seen(Long.parseLong(columns[0]), Long.parseLong(columns[1]));
        }
      }
    }
  }

  private static Placement twoShards(boolean interpreted) {
    String text = program(interpreted ? UNCOMPILED : "");
    return Placement.asWritten(LibraryPlans.program("probe.ded", text)).withShards(2);
  }
}

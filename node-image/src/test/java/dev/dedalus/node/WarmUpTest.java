package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.FailingPack;
import dev.dedalus.engine.PartCompiler;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Placement;
import dev.dedalus.timer.Clock;
import dev.dedalus.transport.Epoch;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WarmUpTest {
  private static final int REQUESTS = WarmUp.ROUNDS * WarmUp.REQUESTS_PER_ROUND;
  private static final Clock STOPPED = () -> 0;

  @TempDir private Path temporary = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"raft", "kv", "store"})
  @Tag("tier-2")
  void theLastShardsOfAStoreElectALeaderAndAnswer(String name) throws IOException {
    Placement placement = Placement.asWritten(LibraryPlans.program(name)).withShards(4);
    for (var component : placement.program().components()) {
      placement = placement.withShardPartitions(component.name(), 2);
    }
    long replies = run(placement, StepSettings.STANDARD, STOPPED);
    assertTrue(replies > REQUESTS / 2, replies + " replies");
  }

  @Test
  @Tag("tier-2")
  void messagesPassGatesAndPartitions() throws IOException {
    Placement placement = LibraryPlans.planned("benchmark/paxos", 20).placement();
    assertFalse(placement.gates().isEmpty());
    assertTrue(placement.parts().stream().anyMatch(part -> part.partitions() > 1));
    long replies = run(placement, StepSettings.STANDARD, STOPPED);
    assertTrue(replies > REQUESTS / 2, replies + " replies");
  }

  @Test
  void nodesThatNeverStopSendingDoNotPreventTheEnd() throws IOException {
    String storm =
        """
        again@s(n) :~ ping(_, _, n), server(s).
        again@s((2 * n + k) % 50) :~ again(n), server(s), bit(k).
        fact bit(0). fact bit(1).
        """;
    assertEquals(REQUESTS, run(echo(2, storm), StepSettings.STANDARD, STOPPED));
  }

  @Test
  void messagesBeyondTheQueueLimitAreLost() throws IOException {
    assertEquals(100, repliesToABurstOf(100));
    long replies = repliesToABurstOf(4_000);
    assertTrue(
        replies >= WarmUpNode.QUEUED_BYTES_MAX / 250
            && replies <= WarmUpNode.QUEUED_BYTES_MAX / 200,
        replies + " replies");
  }

  /** The first request makes a node send so many large messages to its peer. */
  private static long repliesToABurstOf(int messages) throws IOException {
    String text =
        """
        program burst;
        request ping(id: int) to any server -> pong;
        reply pong(id: int);
        channel load(c: client, n: int, text: string);
        component server[2] {
          load@s(c, n, "%s") :~ ping(c, 1), n in 1..%d, server(s), !self(s).
          pong@c(n) :~ load(c, n, _).
        }
        """
            .formatted("x".repeat(200), messages);
    return run(
        Placement.asWritten(LibraryPlans.program("burst", text)), StepSettings.STANDARD, STOPPED);
  }

  @Test
  void aStepThatDerivesManyRowsEndsIt() {
    Placement large = echo(1, "again@s(k) :~ ping(_, _, _), k in 0..100000, server(s).");
    assertThrows(StepException.class, () -> run(large, StepSettings.STANDARD, STOPPED));
  }

  @Test
  void itsRowsTakeOnlyAPartOfTheHeap() throws IOException {
    Placement growing =
        echo(1, "table seen(id: int, k: int); seen(id, k) :- ping(_, id, _), k in 0..100.");
    assertEquals(REQUESTS, run(growing, withHeapMebibytes(256), STOPPED));
    assertTrue(run(growing, withHeapMebibytes(8), STOPPED) < REQUESTS / 2);
  }

  private static StepSettings withHeapMebibytes(long heap) {
    return StepSettings.STANDARD.withLimits(StepLimits.STANDARD.withHeapBytes(heap << 20));
  }

  @Test
  void itEndsWhenItsTimeIsOver() throws IOException {
    AtomicLong nanos = new AtomicLong();
    Clock slow = () -> nanos.addAndGet(WarmUp.TIME_MAX.toNanos() / 4);
    assertEquals(3 * WarmUp.REQUESTS_PER_ROUND, run(echo(1, ""), StepSettings.STANDARD, slow));
  }

  @Test
  void aPlanWithTooManyNodesIsLeftOut() throws IOException {
    assertEquals(REQUESTS, run(echo(WarmUp.NODES_MAX, ""), StepSettings.STANDARD, STOPPED));
    assertEquals(0, run(echo(WarmUp.NODES_MAX + 1, ""), StepSettings.STANDARD, STOPPED));
  }

  @Test
  void anInstalledFunctionIsNeverCalled() throws IOException {
    try (URLClassLoader loader = FailingPack.install(temporary)) {
      StepSettings steps = StepSettings.STANDARD.withFunctions(FunctionRegistry.in(loader));
      assertEquals(0, run(echo(1, ""), steps, STOPPED));
    }
  }

  private static Placement echo(int servers, String rules) {
    String text =
        """
        program echo;
        request ping(id: int, n: int) to any server -> pong;
        reply pong(id: int);
        channel again(n: int);
        function pack(v: int) -> (b: bytes) pure;
        component server[%d] {
          pong@c(id) :~ ping(c, id, n), _ = pack(n).
          %s
        }
        """
            .formatted(servers, rules);
    return Placement.asWritten(LibraryPlans.program("echo", text));
  }

  private static long run(Placement placement, StepSettings steps, Clock wall) throws IOException {
    NodeSettings last =
        new NodeSettings("plan", placement, 1, placement.nodes().getLast(), new Epoch(1, 1), 0, 0);
    return WarmUp.run(last, new PartCompiler(placement), steps, wall);
  }
}

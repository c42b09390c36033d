package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepException.Limit;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardHeapLimitTest {
  private static final String PROGRAM =
      """
      program heap;
      request fill(id: int, k: int) sharded by k -> done;
      reply done(id: int);
      component store {
        table items(k: int, x: int);
        items(k, x) :- fill(_, _, k), x in 1..1000.
        done@c(id) :~ fill(c, id, _).
      }
      """;

  private final Placement placement =
      Placement.asWritten(
              Checker.check(Parser.parse("heap.ded", PROGRAM).program().orElseThrow(), Map.of())
                  .program()
                  .orElseThrow())
          .withShards(8);

  @Test
  void theHeapLimitOfAStepCountsTheRowsOfAllShards() {
    CompiledNode measured = shards(Long.MAX_VALUE / 4).getFirst();
    fill(measured);
    List<CompiledNode> shards = shards(4 * measured.stateBytes());

    fill(shards.getFirst());
    assertTrue(shards.getFirst().stateBytes() > 0);

    StepException failure =
        assertThrows(
            StepException.class, () -> shards.subList(1, 8).forEach(ShardHeapLimitTest::fill));
    assertEquals(Limit.MEMORY, failure.limit());
  }

  private List<CompiledNode> shards(long heapBytes) {
    StepLimits limits = new StepLimits(100, 2_000).withHeapBytes(heapBytes);
    return new PartCompiler(placement)
        .compileShards(placement.nodes().getFirst(), StepSettings.STANDARD.withLimits(limits));
  }

  private static void fill(CompiledNode shard) {
    var _ = shard.step(List.of(), StepBatch.EMPTY);
    List<Fact> requests =
        IntStream.range(0, 40)
            .mapToObj(key ->
                new Fact("fill", Row.of(new ClientValue(1, 2), Value.of(key), Value.of(key))))
            .toList();
    var _ = shard.step(requests, StepBatch.EMPTY);
  }
}

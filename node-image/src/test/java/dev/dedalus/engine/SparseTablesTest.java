package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table releases the space of its deleted rows, wherever they were. */
class SparseTablesTest {
  private static final int ROWS = 80_000;
  private static final String SHELF =
      """
      program shelf;
      request fill(id: int, n: int);
      request thin(id: int, last: int, every: int);
      request get(id: int, low: int, high: int) -> found;
      reply found(id: int, looked: int, scanned: int);
      component shelf {
        TABLE
        item(k, k + id) :- fill(_, id, n), k in 1..n.
        stale(k) :- thin(_, _, last, every), k in 1..last, k % every != 0.
        asked(k) :- get(_, _, low, high), k in low..high.
        looked(sum(v)) :- asked(k), item(k, v).
        scanned(sum(v)) :- get(_, _, low, high), item(k, v), k >= low, k <= high.
        found@c(id, a, b) :~ get(c, id, _, _), looked(a), scanned(b).
      }
      """;

  @ParameterizedTest
  @CsvSource({"false, 60000, 99999", "false, 80000, 4", "true, 60000, 99999", "true, 80000, 4"})
  void theRemainingRowsMoveTogether(boolean isRegister, int last, int every) {
    Placement placement =
        TwinNode.placement(
            SHELF.replace(
                "TABLE",
                isRegister
                    ? "table item(k: int, v: int) key (k) keep max(v); forget item(k, _) :- stale(k)."
                    : "table item(k: int, v: int) until stale(k);"));
    PhysicalNode only = placement.nodes().getFirst();
    CompiledNode node = CompiledNode.of(placement, only, StepSettings.STANDARD);
    new DurableStateReplay(placement, only).start(node);
    var _ = node.step(List.of(), StepBatch.EMPTY);
    ask(node, "fill", 0, ROWS);
    for (int i = 0; i < 40; i++) {
      // Short ranges make the engine build the ordered index.
      ask(node, "get", 1, i, i);
    }
    long full = node.peakStateBytes();

    ask(node, "thin", 1, last, every);
    node.reclaim();
    assertSum(node, LongStream.rangeClosed(1, ROWS).filter(k -> k > last || k % every == 0));
    assertTrue(node.peakStateBytes() < full / 3, node.peakStateBytes() + " of " + full);

    ask(node, "fill", 0, ROWS);
    assertSum(node, LongStream.rangeClosed(1, ROWS));
    assertEquals(ROWS, node.contents().carriedCount("item"));
  }

  private static void assertSum(CompiledNode node, LongStream keys) {
    Value sum = Value.of(keys.sum());
    assertEquals(Row.of(Value.of(1), sum, sum), ask(node, "get", 1, 1, ROWS).getFirst().row());
  }

  private static List<Message> ask(CompiledNode node, String request, Object... columns) {
    return node.step(List.of(TwinNode.request(request, columns)), StepBatch.EMPTY).sends();
  }
}

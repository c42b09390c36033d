package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.quota.LoadForecast;
import dev.dedalus.quota.Usage;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** What the memory quota of a default pod admits, projected from a part of that data. */
class StoreCapacityTest {
  /** 70 % of 512 MiB, without one survivor space. */
  private static final long HEAP_BYTES = 363_000_000;

  private static final long LIMIT_BYTES = Usage.ofMemory(0, HEAP_BYTES).limitBytes();

  private final Placement placement = TwinNode.placement(ProgramLibrary.text("raft").orElseThrow());
  private final WalSchema schema = WalSchema.of(placement, placement.nodes().getFirst(), "");
  private final CompiledNode node =
      CompiledNode.of(placement, placement.nodes().getFirst(), StepSettings.STANDARD);
  private final DurableRowSink sink = node.keep(schema.relations(), 0, new ChangeBuffer());

  @Test
  void smallKeys() throws MalformedFrameException {
    assertCapacity(800_000, 140_000, "data", key -> data(key, 100));
  }

  @Test
  void largeValues() throws MalformedFrameException {
    assertCapacity(2_300, 100, "data", key -> data(key, 100_000));
  }

  /** A stored answer without a value takes at most 250 bytes. */
  @Test
  void idempotencyKeys() throws MalformedFrameException {
    assertCapacity((int) (LIMIT_BYTES / 250), 140_000, "raft::replies", StoreCapacityTest::reply);
  }

  @Test
  void recoveryReleasesTheSpaceOfTheOldestKeys() throws MalformedFrameException {
    schema.begin(sink);
    load(sink, 80_000, "data", key -> data(key, 8));
    sink.endBatch();
    long full = node.peakStateBytes();
    load((number, _, row) -> sink.row(number, false, row), 76_000, "data", key -> data(key, 8));
    sink.endBatch();
    assertTrue(node.peakStateBytes() < full / 2, node.peakStateBytes() + " of " + full);
  }

  @Test
  void aNodeNamesTheMemoryThatItsDataNeedsBeforeTheHeapIsFull() throws MalformedFrameException {
    List<String> warnings = new ArrayList<>();
    MemoryBudget small = new MemoryBudget(64 << 20, 32 << 20);
    load(
        new LoadForecast(sink, 400_000_000, node::peakStateBytes, small, warnings::add),
        100,
        "data",
        key -> data(key, 100_000));
    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().contains("memory limit to 896Mi"), warnings::toString);
  }

  private static List<Value> reply(int n) {
    Value one = Value.of(1);
    Value client = new Value.ClientValue(n, n);
    return List.of(text(n % 1_000, 20), client, one, Value.of(n), Value.of(n), one, Value.of(""));
  }

  private static List<Value> data(int key, int valueBytes) {
    return List.of(text(key, 20), Value.of(key), text(key, valueBytes));
  }

  private static Value text(int number, int bytes) {
    String digits = Integer.toString(number);
    return Value.of(digits + "x".repeat(bytes - digits.length()));
  }

  private void assertCapacity(int least, int rows, String relation, IntFunction<List<Value>> row)
      throws MalformedFrameException {
    schema.begin(sink);
    load(sink, rows, relation, row);
    var _ = node.step(List.of(), StepBatch.EMPTY);
    assertEquals(rows, node.contents().carriedCount(relation));
    long capacity = LIMIT_BYTES * rows / node.peakStateBytes();
    assertTrue(capacity >= least, capacity + " rows");
  }

  private void load(DurableRowSink to, int rows, String relation, IntFunction<List<Value>> row)
      throws MalformedFrameException {
    int number =
        schema.relations().stream().map(each -> each.relation().name()).toList().indexOf(relation);
    LoggedRelation logged = schema.relations().get(number);
    for (int n = 0; n < rows; n++) {
      to.row(number, true, logged.rows().bytes(Row.of(row.apply(n))));
    }
  }
}

package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.CompiledNode;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.transport.Epoch;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OverflowReportTest {
  private static final String TEXT =
      """
      program p;
      request ask(id: int, n: int) -> answer;
      reply answer(id: int, n: int);
      component c { answer@c(id, n + 9223372036854775807) :~ ask(c, id, n). }
      """;

  @Test
  void aNodeCountsEachOverflowAndLogsTheOperationOnce() {
    Placement placement =
        Placement.asWritten(
            Checker.check(Parser.parse("p.ded", TEXT).program().orElseThrow(), Map.of())
                .program()
                .orElseThrow());
    MemoryNetwork network = new MemoryNetwork(placement, true);
    PhysicalNode node = placement.nodes().getFirst();
    Epoch life = new Epoch(1, 1);
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    List<String> log = new ArrayList<>();
    RuleExecutorFactory executors =
        new RuleExecutorFactory(
            new NodeSettings("", placement, 1, node, life, 0, 0),
            network.relations(),
            new MemoryNode(network, node, Optional.empty()),
            new NodeCounters(metrics),
            DurabilityBarrier.NOTHING,
            log::add);

    CompiledNode compiled = executors.compile(life).getFirst();
    var _ = compiled.step(List.of(), StepBatch.EMPTY);
    for (int id = 0; id < 3; id++) {
      Row row = Row.of(new Value.ClientValue(1, 1), Value.of(id), Value.of(4711));
      assertEquals(
          List.of(), compiled.step(List.of(new Fact("ask", row)), StepBatch.EMPTY).sends());
    }

    assertEquals(3, metrics.get("dedalus.arithmetic.overflows").functionCounter().count());
    assertEquals(1, log.size(), log.toString());
    assertTrue(log.getFirst().startsWith("`n + 9223372036854775807` overflows"), log.getFirst());
    assertFalse(log.getFirst().contains("4711"));
  }
}

package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.operator.InMemoryProtocol;
import org.junit.jupiter.api.Test;

class MissingEstimateTest {
  private static final String UNBOUNDED = "n * 2000000";

  @Test
  void aNewProtocolRunsUnoptimized() {
    String verdict = new InMemoryProtocol(manifest(UNBOUNDED)).deploy().verdict().toString();
    assertTrue(verdict.contains("it is unoptimized"), verdict);
  }

  @Test
  void aRunningPlanWithAnEstimateStays() {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest("2, n >= 0"));
    var running = protocol.deploy().plan().getSpec();
    protocol.edit(manifest(UNBOUNDED));
    var kept = assertInstanceOf(ReconcileAction.Apply.class, protocol.decide());
    assertEquals(running, kept.plan().getSpec());
    assertTrue(
        assertInstanceOf(Verdict.Stalled.class, kept.verdict()).message().contains("DED-0704"));
  }

  private static String manifest(String bound) {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: board}
    spec:
      goals: {maxPods: 4}
      program:
        inline: |
          program board;
          request area(id: int, side: int) -> squares;
          reply squares(id: int, n: int);
          component maker {
            square(c, id, x)        :- area(c, id, n), x in 1..%s.
            squares@c(id, count(*)) :~ square(c, id, x).
          }
    """
        .formatted(bound);
  }
}

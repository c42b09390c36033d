package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.InMemoryProtocol;
import org.junit.jupiter.api.Test;

class ClientPartitionsTest {
  @Test
  void partitionsByClientAreGivenUpOnlyOnRequest() {
    InMemoryProtocol protocol = new InMemoryProtocol(manifest("{clients: 24}"));
    PlanResource running = protocol.deploy().plan();
    assertEquals(3, partitions(running));

    protocol.edit(manifest("{}"));
    var kept = assertInstanceOf(ReconcileAction.Apply.class, protocol.decide());
    assertEquals(running.getSpec(), kept.plan().getSpec());
    String message = assertInstanceOf(Verdict.Stalled.class, kept.verdict()).message();
    assertTrue(message.contains("the 3 partitions by client of counter"), message);

    protocol.edit(manifest("{clients: 1}"));
    assertEquals(1, partitions(protocol.migrate().plan()));
  }

  private static int partitions(PlanResource plan) {
    return plan.getSpec().plan().components().getFirst().partitions();
  }

  private static String manifest(String workload) {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: sessions}
    spec:
      goals: {maxPods: 8}
      workload: %s
      program:
        inline: |
          program sessions;
          request next(id: int) -> number;
          reply number(id: int, n: int);
          component counter {
            table last(c: client, n: int) key (c) keep max(n); // allow DED-0918
            turn(c, id, index(; c)) :- next(c, id).
            last(c, n + i + 1)      :+ turn(c, _, i), last(c, n else 0).
            number@c(id, n + i)     :~ turn(c, id, i), last(c, n else 0).
          }
    """
        .formatted(workload);
  }
}

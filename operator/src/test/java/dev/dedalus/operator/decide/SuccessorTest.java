package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.InMemoryProtocol;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Higher predicted costs must not block a correction of a running protocol. */
class SuccessorTest {
  private static final String COUNTER =
      """
      program counter;
      request add(id: int, key: string) -> added;
      reply added(id: int);
      component server {
        table keys(key: string);
        keys(k) :- add(_, _, k).
        added@c(id) :~ add(c, id, _).
      }
      """;
  private static final String CORRECTED =
      COUNTER.replace("add(_, _, k).", "add(_, _, k), k != \\\"\\\".");

  /** Makes the goal unreachable, as the predictions of a later release can. */
  private static final String HIGHER_COSTS = ", plan: {costFactors: {router: 1000}}";

  private final InMemoryProtocol protocol = new InMemoryProtocol(manifest(COUNTER, ""));

  @BeforeEach
  void deploy() {
    protocol.deploy();
  }

  @Test
  void aCorrectionThatIsAsFastAsTheRunningPlanProceeds() {
    protocol.edit(manifest(CORRECTED, HIGHER_COSTS));
    ReconcileAction.Migrate migrate =
        assertInstanceOf(ReconcileAction.Migrate.class, protocol.decide());
    protocol
        .fetch()
        .protocol()
        .setStatus(
            protocol
                .fetch()
                .protocol()
                .getStatus()
                .withActivePlan(migrate.to().getMetadata().getName()));
    String remark = assertInstanceOf(Verdict.Running.class, protocol.decide().verdict()).remark();
    assertTrue(remark.contains("is predicted to serve only"), remark);
  }

  @Test
  void aGoalThatNoEditOfTheProgramAccompaniesStalls() {
    protocol.edit(manifest(COUNTER, HIGHER_COSTS));
    assertUnreachable();
  }

  @Test
  void anEditThatIsSlowerThanTheRunningPlanStalls() {
    String slow =
        COUNTER.replace(
            "keys(k) :-",
            "table rows(id: int, n: int); rows(id, n) :- add(_, id, _), n in 1..100. keys(k) :-");
    protocol.edit(manifest(slow, ", plan: {costFactors: {server: 1000}}"));
    assertUnreachable();
  }

  private void assertUnreachable() {
    Verdict verdict = protocol.decide().verdict();
    assertEquals(Reason.GoalUnreachable, assertInstanceOf(Verdict.Stalled.class, verdict).reason());
  }

  private static String manifest(String program, String more) {
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: a}
    spec: {program: {inline: "%s"}, goals: {throughput: 20000, maxPods: 2}%s}
    """
        .formatted(program.replace("\n", " "), more);
  }
}

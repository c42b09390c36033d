package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.PlanText;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans with local watermarks, from the search to the tests of the program. */
class WatermarkSearchTest {
  private static final String REWRITE = "watermark-partitioning";
  private static final String PAGES =
      """
      program pages;
      request put(id: int, position: int, x: bytes) -> stored;
      request get(id: int, position: int) -> found;
      reply stored(id: int);
      reply found(id: int, x: bytes);
      component unit {
        table page(position: int, x: bytes);
        table highest(position: int) keep max(position);
        page(p, x)        :- put(_, _, p, x).
        highest(p)        :- put(_, _, p, _).
        stored@c(id)      :~ put(c, id, _, _).
        found@c(id, x)    :~ get(c, id, p), page(p, x else 0x).
        forget page(p, _) :- highest(h), p < h - 10000.
      }
      test answers {
        put(1, 5, 0x01); put(2, 6, 0x02); put(3, 7, 0x03); put(4, 8, 0x04); get(5, 5);
        never two(a, b) :- unit::highest(_, a), unit::highest(_, b), a < b.
        pre(h) :- unit::highest(_, h).
        post(8) :- stored(_, 4).
      }
      """;
  private static final Plan PLANNED = plan(PAGES, Aims.pods(40));

  @Test
  void findsACertifiedPlanWithPartitions() throws PlanFormatException {
    assertEquals(List.of(REWRITE), rewrites(PLANNED));
    assertTrue(PLANNED.placement().part("unit").partitions() > 2);
    String json = PlanJson.write(PLANNED);
    assertEquals(new Certificate.Holds(1), CertificateChecker.check(json));
    assertEquals(PLANNED.hash(), PlanJson.read(json).hash());
  }

  @Test
  void theRewrittenProgramShowsTheWatermarkAndItsGuard() {
    String text = PlanText.emit(PLANNED);
    assertTrue(text.contains("by get(position), put(position), highest local {"), text);
    assertEquals(
        List.of("  forget page(p, _) :- highest(h), p < h - 10000, h >= -9223372036854765808."),
        text.lines().filter(line -> line.contains("forget")).toList());
  }

  @Test
  void testsSeeOneRegister() {
    Tested.assertPasses(
        TestRunner.run(
            PLANNED.placement(), Checker.tests(PLANNED.program()).getFirst(), 1, 5, _ -> {}));
  }

  @Test
  void theRewriteCanBeDisabled() {
    assertFalse(rewrites(plan(PAGES, Aims.without(Aims.pods(40), REWRITE))).contains(REWRITE));
  }

  @Test
  void aRefusalNamesTheComparison() {
    Refusal refusal =
        plan(PAGES.replace("p < h - 10000", "h - p > 10000"), Aims.pods(40)).refusals().stream()
            .filter(one -> one.rewrite().equals(REWRITE))
            .findFirst()
            .orElseThrow();
    assertEquals("h - p > 10000", refusal.literal());
    assertEquals(13, refusal.line());
    assertTrue(refusal.message().contains("compare as in `p < h - c`"), refusal.message());
  }

  /** The stores could be co-hashed by sender, but there are too few senders. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aWatermarkForEachSenderDoesNotLimitThePartitions(int senders) {
    Plan plan =
        plan(
            """
            program streams;
            request put(id: int, n: int, x: bytes) to any sender -> stored;
            reply stored(id: int);
            channel copy(s: node, n: int, x: bytes, c: client, id: int);
            component sender[%d] {
              table sent(n: int);
              table last(n: int) keep max(n);
              sent(n) :- put(_, _, n, _).
              last(n) :- put(_, _, n, _).
              copy@t(me, n, x, c, id) :~ put(c, id, n, x), store(t), self(me).
              forget sent(n) :- last(m), n < m - 9000.
            }
            component store {
              table entry(s: node, n: int, x: bytes);
              table newest(s: node, n: int) keep max(n);
              entry(s, n, x) :- copy(s, n, x, _, _).
              newest(s, n) :- new entry(s, n, _).
              stored@c(id) :~ copy(_, _, _, c, id).
              forget entry(s, n, _) :- newest(s, m), n < m - 5000.
            }
            """
                .formatted(senders),
            Aims.pods(40));
    assertEquals(List.of(REWRITE, REWRITE), rewrites(plan));
    assertEquals(new Certificate.Holds(2), CertificateChecker.check(PlanJson.write(plan)));
  }

  private static List<String> rewrites(Plan plan) {
    return plan.steps().stream().map(applied -> applied.step().rewrite()).toList();
  }

  private static Plan plan(String text, Goals goals) {
    CheckedProgram program = Programs.checked(text);
    return ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), goals))
        .plan();
  }
}

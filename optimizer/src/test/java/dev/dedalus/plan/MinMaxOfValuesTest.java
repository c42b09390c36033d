package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.placement.Placement;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.TestRunner;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** {@code min(a, b)} and {@code key ()}, from the text to a certified plan. */
class MinMaxOfValuesTest {
  private static final String PROGRAM =
      """
      program quotas;
      const ceiling = max(4, min(10, 20));
      request take(id: int, user: string, wanted: int, offered: int) -> granted;
      reply granted(id: int, n: int, best: (int, string));
      component desk {
        table record(user: string, n: int) key (user) keep max(n);
        share(c, id, u, min(w, o, ceiling)) :- take(c, id, u, w, o).
        record(u, n) :- share(_, _, u, n).
        granted@c(id, n, max((m, u), (5, "m"))) :~ share(c, id, u, n), record(u, m).
      }
      test selects {
        take(1, "a", 5, 7);
        take(2, "z", 8, 5);
        take(3, "a", 30, 40);
        take(4, "a", -1, 0);
        pre(1, 5, (5, "m")) :- desk(_).
        pre(2, 5, (5, "z")) :- desk(_).
        pre(3, 10, (10, "a")) :- desk(_).
        pre(4, -1, (10, "a")) :- desk(_).
        post(id, n, b) :- granted(_, id, n, b).
      }
      """;

  @Test
  void selectsByTheOrderOfValuesAlsoInACertifiedPlan() throws PlanFormatException {
    CheckedProgram program = program(PROGRAM);
    Plan plan = plan(program);

    assertPasses(Placement.asWritten(program));
    assertTrue(plan.placement().part("desk").partitions() > 1);
    assertFalse(CertificateChecker.check(PlanJson.write(plan)) instanceof Certificate.Fails);
    assertEquals(plan.hash(), PlanJson.read(PlanJson.write(plan)).hash());
    assertPasses(plan.placement());
  }

  /** The rows of {@code record} are not on the partition of the request any more. */
  @Test
  void aMaximumIsNeitherOfItsOperandsToThePlannerOrTheCertificateChecker() {
    String before = "record(u, n) :-";
    String after = "record(max(u, \"m\"), n) :-";
    String json = PlanJson.write(plan(program(PROGRAM)));
    String forged = json.replace(before, after.replace("\"", "\\\""));

    assertEquals(
        1, plan(program(PROGRAM.replace(before, after))).placement().part("desk").partitions());
    assertEquals(
        1, assertInstanceOf(Certificate.Fails.class, CertificateChecker.check(forged)).step());
  }

  @Test
  void aRegisterWithAnEmptyKeyHasOneRowAndKeepsItsClauseInAPlan() throws PlanFormatException {
    CheckedProgram program =
        program(
            """
            program setting;
            request save(id: int, revision: int, text: string) -> saved;
            reply saved(id: int, text: string);
            component store {
              table current(revision: int, text: string) key () keep max(revision);
              current(r, t) :- save(_, _, r, t).
              saved@c(id, t) :~ save(c, id, _, _), current(_, t).
            }
            test one_row {
              save(1, 2, "b");
              save(2, 1, "a");
              save(3, 2, "c");
              pre(r, t) :- store::current(_, r, t), (r, t) != (2, "b").
              pre(id, t) :- saved(_, id, t), t != "b".
            }
            """);

    assertPasses(Placement.asWritten(program));
    assertTrue(
        PlanJson.read(PlanJson.write(plan(program)))
            .programText()
            .contains("key () keep max(revision)"));
  }

  @Test
  void selectingFromAFiniteSetEnds() {
    var _ =
        program(
            "program p; component a { table n(x: int) init (9); n(y) :+ n(x), y = min(x, 3). }");
  }

  @Test
  void eachFurtherArgumentCountsAsALevelOfNesting() {
    String text = "program p; const c = min(0" + ", 1".repeat(201) + ");";

    assertEquals(DiagnosticCode.TOO_DEEP, Parser.parse("p", text).diagnostics().getFirst().code());
  }

  private static void assertPasses(Placement placement) {
    ScriptedTest test = Checker.tests(placement.program()).getFirst();
    assertEquals(Optional.empty(), TestRunner.run(placement, test, 1, 3, _ -> {}).failure());
  }

  private static Plan plan(CheckedProgram program) {
    Goals goals = Goals.NONE.withRoutersAsNeeded().within(OptionalDouble.empty(), 6);
    return ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), goals))
        .plan();
  }

  private static CheckedProgram program(String text) {
    return Checker.check(Parser.parse("p", text).program().orElseThrow(), Map.of())
        .program()
        .orElseThrow();
  }
}

package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.stored.StoredPlans;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A plan records checked arithmetic, and wraps without that key. */
class ArithmeticKeyTest {
  private static final String KEY = "\n  \"arithmetic\": \"checked\",";
  private static final String COUNTER =
      """
      program p;
      const step = 1;
      request add(id: int) to all c -> added;
      reply added(id: int);
      component c[2] {
        table total(n: int) init (0) keep max(n);
        total(n + step) :+ add(_, _), total(n).
        added@c(id) :~ add(c, id).
      }
      """;

  private static CheckResult check(String text) {
    return Checker.check(
        Parser.parse("p.ded", text).program().orElseThrow(), Map.of(), new LibraryFiles());
  }

  private static CheckedProgram program(String text) {
    return check(text).program().orElseThrow();
  }

  private static String plan(CheckedProgram program) {
    return PlanJson.write(Plan.unestimated(program, Workload.equalShares(program), Goals.NONE));
  }

  @Test
  void theHashOfANewPlanCoversItsArithmetic() throws PlanFormatException {
    String json = plan(program(COUNTER));
    assertEquals(ArithmeticMode.CHECKED, PlanJson.read(json).program().arithmetic());

    String without = json.replace(KEY, "");
    assertThrows(PlanFormatException.class, () -> PlanJson.read(without));
    assertInstanceOf(Certificate.Fails.class, CertificateChecker.check(without));
    assertThrows(
        PlanFormatException.class,
        () -> PlanJson.readProgram(json.replace("checked", "saturating")));
  }

  @Test
  void aStoredPlanWraps() throws PlanFormatException {
    String json = StoredPlans.json("kv-3");
    assertEquals(ArithmeticMode.WRAPPING, PlanJson.read(json).program().arithmetic());
    assertEquals(ArithmeticMode.WRAPPING, PlanJson.readProgram(json).arithmetic());
  }

  @Test
  void aServiceAndItsExpansionDetectOverflowsThemselves() {
    CheckedProgram service =
        program(
            """
            program p;
            request add(n: int) -> added;
            reply added(n: int);
            service s survives 0 { added{n: n + 1} :~ add{n}. }
            """);
    assertFalse(plan(service).contains(KEY));
    assertFalse(plan(program(ProgramText.of(service))).contains(KEY));
  }

  @Test
  void aConstantThatOverflowsIsRefusedButItsStoredPlanOpens() throws PlanFormatException {
    CheckResult result = check(COUNTER.replace("step = 1", "step = 9223372036854775807 + 2"));
    assertEquals(
        List.of(DiagnosticCode.CONSTANT_OVERFLOW),
        result.diagnostics().stream().filter(Diagnostic::isRefusal).map(Diagnostic::code).toList());

    String stored = plan(result.program().orElseThrow().with(ArithmeticMode.WRAPPING));
    assertEquals(stored, PlanJson.write(PlanJson.read(stored)));
  }

  @Test
  void anotherArithmeticChangesTheRulesOfReplicasThatCompute() {
    CheckedProgram computing = program(COUNTER);
    assertTrue(
        new RuleChange(computing.with(ArithmeticMode.WRAPPING), computing).warning().isPresent());

    CheckedProgram copying = program(COUNTER.replace("n + step", "max(n, step)"));
    assertNotEquals(Map.of(), RuleChange.unpositioned(copying));
    assertTrue(new RuleChange(copying.with(ArithmeticMode.WRAPPING), copying).warning().isEmpty());
  }
}

package dev.dedalus.crds.resource;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterRestoreTest {
  private static final String TEXT =
      """
      program p;
      request ask(id: int) -> answer;
      reply answer(id: int, next: int);
      component c { answer@c(id, id + 1) :~ ask(c, id). }
      """;

  @ParameterizedTest
  @CsvSource({
    "CHECKED, CHECKED, '', ''",
    "WRAPPING, WRAPPING, '', ''",
    "WRAPPING, WRAPPING, Wrapping, ''",
    "WRAPPING, CHECKED, Checked, ''",
    "WRAPPING, CHECKED, '', create it with spec.restore.arithmetic",
    "WRAPPING, CHECKED, Wrapping, create it with spec.restore.arithmetic",
    "CHECKED, WRAPPING, Wrapping, create it without spec.restore.arithmetic"
  })
  void aRestoreChangesTheArithmeticOnlyOnRequest(
      ArithmeticMode backup, ArithmeticMode plan, String stated, String remedy) {
    CheckedProgram program =
        Checker.check(Parser.parse("p.ded", TEXT).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow();
    Executable restore =
        () ->
            ClusterRestore.requireStatedArithmetic(
                new RuleChange(program.with(backup), program.with(plan)), stated);
    if (remedy.isEmpty()) {
      assertDoesNotThrow(restore);
    } else {
      assertTrue(
          String.valueOf(assertThrows(IOException.class, restore).getMessage()).contains(remedy));
    }
  }
}

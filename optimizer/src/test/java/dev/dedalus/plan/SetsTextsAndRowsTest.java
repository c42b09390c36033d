package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.placement.Placement;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.TestRunner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sets, the functions on texts and replies with rows, from the text to a certified plan. */
class SetsTextsAndRowsTest {
  private static final String PROGRAM =
      """
      program folders;
      const root = concat("/", "a");
      request put(id: int, user: string, key: string, tags: set<string>) -> stored;
      request list(id: int, user: string, prefix: string) -> page;
      reply stored(id: int, size: int);
      reply page(id: int, location: string | key: string, length: int);
      component store {
        table files(user: string, key: string, tags: set<string>);
        files(u, k, s) :- put(_, _, u, k, s), "hidden" notin s.
        stored@c(id, size(s)) :~ put(c, id, _, _, s).
        page@c(id, u | k, length(k)) :~ list(c, id, u, p), files(u, k, _), starts_with(k, p).
        page@c(id, u) :~ list(c, id, u, _).
      }
      test lists {
        put(1, "u", "/aé", {});
        put(2, "u", root, {});
        put(3, "u", "/b", {});
        list(4, "u", "/a");
        list(5, "v", "");
        size(id, size(s)) :- page(_, id, _, s).
        post(id, k, n) :- page(_, id, "u" | k, n).
        post(id, "rows", n) :- size(id, n), page(_, id, _).
        pre(4, "/a", 2) :- store(_).
        pre(4, "/aé", 3) :- store(_).
        pre(4, "rows", 2) :- store(_).
        pre(5, "rows", 0) :- store(_).
      }
      """;

  @Test
  void aPageHasItsRowsAlsoInACertifiedPlan() throws PlanFormatException {
    CheckedProgram program = check(PROGRAM).program().orElseThrow();
    Goals goals = Goals.NONE.withRoutersAsNeeded().within(OptionalDouble.empty(), 12);
    Plan plan =
        ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), goals)).plan();
    ScriptedTest test = Checker.tests(program).getFirst();

    for (Placement placement : List.of(Placement.asWritten(program), plan.placement())) {
      assertEquals(Optional.empty(), TestRunner.run(placement, test, 1, 3, _ -> {}).failure());
    }
    assertTrue(plan.placement().parts().stream().anyMatch(part -> part.partitions() > 1));
    assertFalse(CertificateChecker.check(PlanJson.write(plan)) instanceof Certificate.Fails);
    assertEquals(plan.hash(), PlanJson.read(PlanJson.write(plan)).hash());
    assertTrue(plan.programText().contains("location: string | key: string, length: int);"));
    assertTrue(plan.programText().contains("\"hidden\" notin s"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          size(s))      | size(id))     | `size` needs a set, but this value is int
          length(k)     | length(id)    | `length` takes a string or bytes, but this value is int
          (k, p).       | (k, 0x00).    | the first argument of `starts_with` is string, but this value is bytes
          "hidden" notin | 1 notin      | an element of the set is string, but this value is int
          "hidden" notin s | _ notin s  | `_` cannot be used as a value
          "hidden" notin s | x in k     | `in` needs a set, but this value is string
          root, {}      | root, {1}     | is not a valid value for column `tags`
          location: string | rows: int     | `rows`
          """)
  void reportsOneErrorForAMistake(String correct, String wrong, String message) {
    ParseResult parsed = Parser.parse("p", PROGRAM.replace(correct, wrong));
    List<Diagnostic> errors =
        parsed
            .program()
            .map(program -> Checker.check(program, Map.of()).diagnostics())
            .orElse(parsed.diagnostics());

    assertEquals(1, errors.size(), errors.toString());
    assertTrue(errors.getFirst().message().contains(message), errors.toString());
  }

  private static CheckResult check(String text) {
    return Checker.check(Parser.parse("p", text).program().orElseThrow(), Map.of());
  }
}

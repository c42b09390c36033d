package dev.dedalus.testing.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Printer;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import dev.dedalus.trace.ExplainedRun;
import dev.dedalus.trace.TraceHeading;
import dev.dedalus.trace.TraceText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests of a replicated service, on its one-node meaning. */
class OneNodeTestsTest {
  private static final String CACHE = Services.text("cache");

  private static TestResult run(CheckedProgram program, ScriptedTest test) {
    return TestRunner.run(Placement.asWritten(program), test, 1, 100, _ -> {});
  }

  /** Runs the last test of a program, or its generated test. */
  private static TestResult run(String text) {
    CheckedProgram program = Tested.program(text);
    List<ScriptedTest> own = Checker.tests(program);
    return run(program, own.isEmpty() ? Services.withClients(program) : own.getLast());
  }

  private static TestResult.Failure failure(String text) {
    return run(text).failure().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cache", "bank", "jobs", "shelf"})
  void ownTestsPassAndGeneratedClientsFireEveryRule(String name) {
    CheckedProgram program = Tested.program(Services.text(name));
    Checker.tests(program).forEach(test -> Tested.assertPasses(run(program, test)));

    TestResult generated = run(program, GeneratedTest.of(program.service().orElseThrow()));

    Tested.assertPasses(generated);
    assertEquals(List.of(), generated.search().orElseThrow().unfiredRules());
  }

  @Test
  void onlyWaitAdvancesTheClock() {
    TestResult result =
        run(
            CACHE
                + """
                test t {
                  put(1, "a", "x", 900); wait 899ms; get(2, "a"); wait 1ms; get(3, "a");
                  pre()  :- found(_, 2, "x"), ever::store::data("a", "x", 1800000000900).
                  post() :- absent(_, 3), !store::data(_, _, _).
                }
                """);

    Tested.assertPasses(result);
    assertEquals(1, result.runs());
  }

  @Test
  void equalTimesTrySeveralOrders() {
    TestResult.Failure failure =
        failure(
            CACHE
                + """
                test t {
                  @1 put(1, "a", "x", 9); @1 bob: put(1, "a", "y", 9);
                  pre(v) :- store::data(_, v, _), v != "y".
                }
                """);

    assertEquals(List.of("pre(\"x\")"), failure.lacking());
  }

  @Test
  void aViolationIsExplainedByTheRulesOfTheSource() {
    TestResult.Failure failure =
        failure(
            CACHE
                + """
                test t {
                  put(1, "b", "x", 9); remove(2, "b"); put(3, "c", "x", 9); wait 9ms; put(4, "a", "x", 9);
                  never kept(e) :- store::data("a", _, e).
                }
                """);
    String trace =
        TraceText.of(
            ExplainedRun.of(failure.recorded().orElseThrow()),
            new TraceHeading("t", Optional.of(failure.reason()), ""));

    assertEquals("`never kept` is violated", failure.reason());
    assertTrue(trace.contains("data(k, v, t + d) :+ put(_, _, k, v, d), now(t)"), trace);
    assertFalse(trace.contains("raft"), trace);
  }

  @Test
  void aMistakeNamesItsRules() {
    TestResult.Failure failure =
        failure(
            CACHE.replace("!data(k, _, _)", "!data(k, \"\", _)")
                + "test t { put(1, \"a\", \"x\", 9); get(2, \"a\"); }");

    assertEquals("`get(2, \"a\")` gets several replies", failure.reason());
    assertEquals(
        List.of(
            "found@client(2, \"x\")",
            "absent@client(2)",
            "line 17: found@c(id, v) :~ get(c, id, k), data(k, v, _)",
            "line 18: absent@c(id) :~ get(c, id, k), !data(k, \"\", _)",
            "The client gets the error `failed`. Make the rules exclude each other."),
        failure.lacking());
  }

  @Test
  void generatedClientsFindAMissingReply() {
    String reason =
        failure(CACHE.replace("remove(c, id, _)", "remove(c, id, k), data(k, _, _)")).reason();

    assertTrue(reason.matches("`remove.*` gets no reply"), reason);
  }

  @Test
  void generatedClientsTryTheEndsOfRangesTheValuesOfRepliesAndEveryType() {
    CheckedProgram program =
        Tested.program(
            """
            program p;
            request go(id: int, n: int in 7..99999, token: int, b: bool, x: (bytes, node), s: set<string>) -> done;
            reply done(id: int, token: int);
            service c { done@c(id, 123456) :~ go(c, id, _, _, _, _, _). }
            """);
    ScriptedTest test = Services.withClients(program);
    String statement = Printer.print(test.script().getFirst());

    Tested.assertPasses(run(program, test));
    for (String part :
        List.of("go(7, ", "go(99999, ", ", token, ", "true", "false", "0x61", "\"b\"")) {
      assertTrue(statement.contains(part), part);
    }
  }
}

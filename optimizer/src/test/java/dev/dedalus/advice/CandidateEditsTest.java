package dev.dedalus.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.search.CancellationToken;
import dev.dedalus.plan.search.PlanningStoppedException;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CandidateEditsTest {
  private static final String HEAD =
      "program p; request ask(id: int, k: string) -> told; reply told(id: int, n: int);\n";
  private static final String COUNTER =
      HEAD
          + """
          component c {
            table last(n: int) init (0) keep max(n);
            last(n + 1) :+ ask(_, _, _), last(n).
            told@c(id, n) :~ ask(c, id, _), last(n).
          }
          """;

  @Test
  void changesOnlyTheComparisonOfTheCountAndKeepsItsDirection() {
    CheckedProgram program =
        program(
            HEAD
                + """
                component c {
                  table seen(id: int, k: string);
                  seen(id, k) :- ask(_, id, k), id < 100.
                  size(k, count(id)) :- seen(id, k).
                  told@c(id, n) :~ ask(c, id, k), size(k, n), 3 == n, k != "", id == 7.
                }
                """);

    assertEquals(
        List.of("line 6: told@c(id, n) :~ ask(c, id, k), size(k, n), n >= 3, k != \"\", id == 7."),
        lines(program, CountsAtLeast.of(CandidateEdit.of(program), "c").orElseThrow()));
  }

  @Test
  void keysEachOfSeveralTimersAndThoseAfterUntil() {
    CheckedProgram program =
        program(
            HEAD
                + """
                component c {
                  timer soon every 1s;
                  timer later every 2s;
                  table recent(k: string) until soon();
                  recent(k) :- ask(_, _, k).
                  known(k) :+ ask(_, _, k).
                  known(k) :+ known(k), !later().
                  told@c(id, 1) :~ ask(c, id, k), recent(k), known(k).
                }
                """);

    assertEquals(
        List.of(
            "line 3: timer soon(k) 1000ms after recent(k);",
            "line 4: timer later(k) 2000ms after known(k);",
            "line 5: table recent(k: string) until soon(k);",
            "line 8: known(k) :+ known(k), !later(k)."),
        lines(program, CandidateEdits.of(program, "c").getFirst()));
  }

  /** A timer that waited for the register's rows would never fire for a key that is busy. */
  @Test
  void gossipsOneMessageForEachKeyOnATimerThatWritesDoNotRestart() {
    CheckedProgram program =
        program(
            HEAD
                + """
                channel state(from: node | name: string, n: int);
                component c {
                  timer round every 1s;
                  table top(k: string, n: int) key (k) keep max(n);
                  top(k, id) :- ask(_, id, k).
                  top(k, n) :- state(_ | k, n).
                  state@p(me | k, n) :~ round(), top(k, n), c(p), self(me).
                  told@c(id, n) :~ ask(c, id, k), top(k, n).
                }
                """);

    assertEquals(
        List.of(
            "line 2: channel state(from: node, name: string | n: int);",
            "line 4: timer round(k) 1000ms after round_keys(k);",
            "new: round_keys(k) :- top(k, _).",
            "line 7: top(k, n) :- state(_, k | n).",
            "line 8: state@p(me, k | n) :~ round(k), top(k, n), c(p), self(me)."),
        lines(program, CandidateEdits.of(program, "c").getFirst()));
  }

  @Test
  void doesNotCopyInitialRowsThatCouldComeBack() {
    assertEquals(1, CandidateEdits.of(program(COUNTER), "c").size());
    String deleting = COUNTER.replace("keep max(n);", "until ask(_, _, _);");

    assertEquals(List.of(), CandidateEdits.of(program(deleting), "c"));
  }

  @Test
  void doesNotKeepACounterForEachPayload() {
    assertEquals(
        List.of(), CandidateEdits.of(program(COUNTER.replace("k: string", "k: bytes")), "c"));
  }

  @Test
  void namesTheFileOfAnIncludedStatement() {
    IncludedText file =
        new IncludedText(
            "limit.ded",
            "table seen(id: int);\nsize(count(id)) :- seen(id).\nfull() :- size(n), n == 3.");
    String text =
        HEAD
            + "component c { include \"limit.ded\" as l; l::seen(id) :- ask(_, id, _)."
            + " told@c(id, 0) :~ ask(c, id, _), l::full(). }";
    CheckedProgram program = program(text, (_, _) -> new IncludedTexts.Present(file));

    assertEquals(
        List.of("limit.ded:3: l::full() :- l::size(n), n >= 3."),
        lines(program, CountsAtLeast.of(CandidateEdit.of(program), "c").orElseThrow()));
  }

  @Test
  void reportsWhatAnEditDoesToEachTest() {
    CheckedProgram program =
        program(
            COUNTER
                + """
                test one_key { ask(1, "a"); ask(2, "a"); pre(n) :- told(_, 2, n), n != 1. }
                test two_keys { ask(1, "a"); ask(2, "b"); pre(n) :- told(_, 2, n), n != 1. }
                test state { ask(1, "a"); pre(n) :- c::last(_, n), n != 1. }
                test wrong { ask(1, "a"); pre(n) :- told(_, 1, n). }
                """);
    CandidateEdit edit = CandidateEdits.of(program, "c").getFirst();

    TestReport report = new EditTester(program, CancellationToken.NONE).test(edit);

    assertEquals(
        new TestReport(List.of("one_key"), List.of("two_keys"), List.of("state"), List.of("wrong")),
        report);
    assertTrue(report.text().startsWith("Warning: this change breaks the test `two_keys`."));
    assertThrows(
        PlanningStoppedException.class, () -> new EditTester(program, () -> true).test(edit));
  }

  private static List<String> lines(CheckedProgram program, CandidateEdit edit) {
    return ChangedLines.of(CandidateEdit.of(program), edit).stream()
        .map(line -> line.place() + ": " + line.text())
        .toList();
  }

  private static CheckedProgram program(String text) {
    return program(text, IncludedTexts.NONE);
  }

  private static CheckedProgram program(String text, IncludedTexts files) {
    return Checker.check(Parser.parse("p", text).program().orElseThrow(), Map.of(), files)
        .program()
        .orElseThrow();
  }
}

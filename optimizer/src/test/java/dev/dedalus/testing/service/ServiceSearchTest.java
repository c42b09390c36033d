package dev.dedalus.testing.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.AllCores;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.FaultKind;
import dev.dedalus.testing.SearchReport;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.Tested;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search accepts the expansion of a replicated service, and catches its mutants. */
class ServiceSearchTest {
  private static final int RUNS = Integer.getInteger("services.runs", 256);

  /** A change of one piece in the text of an expansion, and the failure that it causes. */
  enum Mutant {
    READS_GET_EACH_OTHERS_ANSWERS(
        "cache",
        "raft::read::get(raft::q, c, id, k), data(",
        "raft::read::get(raft::q, c, id, _), raft::read::get(_, _, _, k), data(",
        "the history is not linearizable"),
    A_RETRY_EXECUTES_TWICE(
        "bank",
        "raft::unkeyed_replies(c, id, _, h, code, value)",
        "raft::unkeyed_replies(c, id, _, h, code, value), id < 0",
        "the history is not linearizable|a command has received different replies"),
    A_READ_USES_ITS_OWN_CLOCK(
        "cache",
        "raft::read::get(raft::q, c, id, k), data(k, v, _, _, _).",
        """
        raft::read::get(raft::q, c, id, k), data(k, v, e, _, _), wall(w), e > w.
        raft::answer::absent(q, c, id) :- raft::read::get(q, c, id, k), data(k, _, e, _, _), wall(w), e <= w.
        table wall(millis: int) init (0) keep max(millis);
        wall(w) :- self::clock(w, _).
        """,
        "the history is not linearizable|the commands do not take effect in the order of their revisions"
            + "|`now` falls from one request to the next"),
    A_DELETED_INIT_ROW_RETURNS(
        "bank",
        "raft::wanted(j, 0, 0) :- raft::clears()",
        "raft::wanted(j, 1, 0) :- raft::clears()",
        "`never raft::replicas_differ::accounts` is violated"),
    A_LEADER_SKIPS_AN_ACKNOWLEDGED_COMMAND(
        "bank",
        ", !raft::inquiry_incomplete()",
        "",
        "`never raft::replicas_differ::\\w+` is violated|the history is not linearizable"
            + "|a command has received different replies"),
    THE_LEADER_TRUSTS_THE_LATEST_CLOCK(
        "cache",
        "raft::clocks_at_least(t, n), raft::majority(m), n >= m",
        "raft::clocks_at_least(t, _)",
        "`now` is ahead of the correct clocks");

    private final String service;
    private final String before;
    private final String after;
    private final String reason;

    Mutant(String service, String before, String after, String reason) {
      this.service = service;
      this.before = before;
      this.after = after;
      this.reason = reason;
    }

    private CheckedProgram program() {
      CheckedProgram correct = Tested.program(Services.text(service));
      String text = ProgramText.of(correct);
      assertTrue(text.contains(before), before);
      return Tested.program(text.replace(before, after)).expanding(correct.service().orElseThrow());
    }
  }

  @Test
  void aScriptIsALoadAndCoverageListsTheRulesOfTheSource() {
    CheckedProgram program =
        Tested.program(
            Services.text("cache")
                + "test t { put(1, \"a\", \"x\", 60000); get(2, \"a\"); wait 60s; get(3, \"a\"); }");

    TestResult result = Services.explore(program, Checker.tests(program).getLast(), 1, 4);

    Tested.assertPasses(result);
    SearchReport report = result.search().orElseThrow();
    assertEquals(3 * 4, report.answeredRequests());
    assertEquals(List.of("line 19: delete data", "line 20: removed"), report.unfiredRules());
    assertTrue(report.faults().containsKey(FaultKind.CLOCK_JUMP));
  }

  @ParameterizedTest
  @Tag("slow-explore")
  @ValueSource(strings = {"cache", "bank", "jobs"})
  void everyTestPasses(String name) {
    for (CheckedProgram program :
        List.of(
            Tested.program(Services.text(name)), Services.withSmallLimits(Services.text(name)))) {
      for (ScriptedTest test : GeneratedTest.addedTo(program, Checker.tests(program))) {
        Tested.assertPasses(Services.explore(program, test, 1, RUNS));
      }
    }
  }

  @ParameterizedTest
  @Tag("slow-explore")
  @ValueSource(ints = {0, 1})
  void aServerRejectsTheRequestsThatExceedALimitOnOneNode(int f) {
    CheckedProgram program =
        Tested.program(
            """
            program p;
            request add(id: int, n: int) -> total;
            request count(id: int, n: int) -> total;
            reply total(id: int, n: int);
            service c survives %d {
              table sum(n: int) key () init (0);
              sum(s + i)      :+ add(_, _, n), sum(s), i in 1..n.
              total@c(id, s)  :~ add(c, id, _), sum(s).
              total@c(id, max(i)) :~ count(c, id, n), i in 1..n.
            }
            test t { clients 2 send 4 of add(1), add(9000000), count(1), count(9000000); }
            """
                .formatted(f));

    // No disk is lost, because the servers cannot skip a command whose leader has lost its disk.
    Explorer.Options options = new Explorer.Options(1, RUNS, false);
    Tested.assertPasses(
        Explorer.explore(
            Placement.asWritten(program),
            Checker.tests(program).getFirst(),
            options,
            new AllCores()));
  }

  @ParameterizedTest
  @Tag("slow-explore")
  @EnumSource
  void aMutantIsCaughtAndItsScheduleRepeatsTheFailure(Mutant mutant) {
    CheckedProgram program = mutant.program();
    ScriptedTest test = Services.withClients(program);

    TestResult found = Services.explore(program, test, 1, 4 * RUNS);

    String reason = found.failure().orElseThrow().reason();
    assertTrue(reason.matches(mutant.reason), reason);
    String word = found.search().orElseThrow().counterexample().orElseThrow().replay();
    TestResult repeated = Explorer.replay(Placement.asWritten(program), test, word);
    assertEquals(reason, repeated.failure().orElseThrow().reason());
  }
}

package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Properties, clocks and generated clients in plain runs, which inject no faults. */
class PropertiesTest {
  private static final int SEEDS = 60;

  private static final String CELL =
      """
      program cell;
      request write(id: int, v: int) -> written;
      request read(id: int) -> holds;
      reply written(id: int);
      reply holds(id: int, v: int);
      component box {
        table value(v: int) init (0) keep max(v);
        value(v)       :- write(_, _, v).
        written@c(id)  :~ write(c, id, _).
        holds@c(id, v) :~ read(c, id), value(v).
      }
      """;

  private static final String CALLS =
      """
      program calls;
      request ask(id: int) -> fine, gave_up;
      reply fine(id: int);
      reply gave_up(id: int);
      channel ping(c: client, id: int);
      channel pong(c: client, id: int);
      component caller {
        table open(c: client, id: int) until over(c, id);
        timer late(c, id) 3600s after open(c, id);
        open(c, id)   :- ask(c, id).
        ping@p(c, id) :~ ask(c, id), callee(p).
        over(c, id)   :- pong(c, id).
        over(c, id)   :- late(c, id).
        fine@c(id)    :~ pong(c, id), open(c, id).
        gave_up@c(id) :~ late(c, id), !pong(c, id).
      }
      component callee {
        pong@p(c, id) :~ ping(c, id), caller(p).
      }
      """;

  private static final String CLOCK =
      """
      program clock;
      request look(id: int) -> shows;
      reply shows(id: int, n: int);
      component tower {
        timer tick every 100ms;
        table ticks(n: int) init (0) keep max(n);
        next(n + 1)    :+ tick(), ticks(n).
        ticks(n)       :- next(n).
        shows@c(id, n) :~ look(c, id), ticks(n).
      }
      """;

  private static Optional<TestResult.Failure> failure(String program, String test) {
    return Tested.run(program + "test t {" + test + "}", SEEDS).failure();
  }

  private static void assertPasses(String program, String test) {
    Tested.assertPasses(Tested.run(program + "test t {" + test + "}", SEEDS));
  }

  private static TestResult.Failure assertFails(String program, String test, String reason) {
    TestResult.Failure failure = failure(program, test).orElseThrow();
    assertEquals(reason, failure.reason());
    return failure;
  }

  @Test
  void anInvariantSeesAStateThatPasses() {
    assertPasses(CALLS, "ask(1); pre(id) :- caller::open(_, _, id).");
    TestResult.Failure failure =
        assertFails(
            CALLS,
            "ask(1); never waits(id) :- caller::open(_, _, id).",
            "`never waits` is violated");
    assertEquals(List.of("waits(1)"), failure.lacking());
  }

  @Test
  void everHoldsRowsThatAreGone() {
    assertPasses(CALLS, "ask(1); pre(id) :- ask(_, id). post(id) :- ever::caller::open(_, _, id).");
    assertFails(
        CELL,
        "write(1, 5); never changes(a, b) :- ever::box::value(_, a), box::value(_, b), a < b.",
        "`never changes` is violated");
  }

  @Test
  void aNodeThatIsDownShowsOnlyItsDurableTables() {
    String test = "write(1, 5); crash box; never lost() :- written(_, 1), !box::value(_, 5).";
    assertPasses(CELL, test);
    assertFails(
        CELL.replace("component box", "component box keeps nothing"),
        test,
        "`never lost` is violated");
    assertFails(CELL, "crash box; never off(n) :- node::down(n).", "`never off` is violated");
  }

  @Test
  void rulesSeeTheOrderOfRequestsAndReplies() {
    String script = "@1 alice: write(1, 10); @2 bob: read(1); @3 bob: read(2);";
    String pair =
        "pre(a, b) :- holds(c, 1, a), holds(c, 2, b), client::answered(c, 1, m), client::sent(c, 2, n), ";
    assertPasses(CELL, script + pair + "m < n, b < a.");
    assertFails(CELL, script + pair + "m < n.", "there must be no row of `pre`");
    assertFails(CELL, script + pair + "m > n.", "there must be no row of `pre`");
  }

  @Test
  void waitKeepsATimedStatementFromOvertaking() {
    String rule = "pre(v) :- holds(_, _, v), v != 10.";
    assertFails(CELL, "write(1, 10); @1 read(2);" + rule, "there must be no row of `pre`");
    assertPasses(CELL, "write(1, 10); wait; @1 read(2);" + rule);
  }

  @Test
  void aTimedTestHasNoEarlyTimeout() {
    String test = "ask(1); never gives_up(id) :- gave_up(_, id).";
    assertFails(CALLS, test, "`never gives_up` is violated");
    assertPasses(CALLS, "timed;" + test);
    assertPasses(
        CALLS, "timed; crash callee; ask(1); pre(id) :- ask(_, id). post(id) :- gave_up(_, id).");
  }

  @Test
  void timePassesOnlyWhereTheScriptWaits() {
    assertPasses(
        CLOCK,
        """
        timed; look(1); wait 299ms; look(2); wait 1ms; look(3);
        pre("wrong") :- !shows(_, 1, 0).
        pre("wrong") :- !shows(_, 2, 2).
        pre("wrong") :- !shows(_, 3, 3).
        """);
  }

  @Test
  @Tag("slow-explore")
  void aWaitHasALimit() {
    assertFails(
        CLOCK, "timed; wait 86400s; look(1);", "`wait 86400000ms` takes more than 100000 steps");
  }

  @Test
  @Tag("slow-explore")
  void progressHasALimit() {
    assertPasses(CLOCK, "timed; eventually late() :- tower::ticks(_, n), n >= 290.");
    assertFails(
        CLOCK,
        "timed; eventually not early(n) :- tower::ticks(_, n), n < 2000.",
        "`eventually not early` does not hold after the faults have stopped");
    assertFails(
        CELL,
        "@1 crash box; @2 clients 1 send 1 of read();",
        "requests are not answered after the faults have stopped");
  }

  @Test
  void aModelJudgesReplies() {
    String model =
        """
        clients 2 send 3 of write(_), read();
        linearizable %s {
          table value(v: int) init (0) %s;
          value(v)       :+ write(_, _, v).
          written@c(id)  :~ write(c, id, _).
          holds@c(id, v) :~ read(c, id), value(v).
        }
        """;
    assertPasses(CELL, model.formatted("", "keep max(v)"));
    assertFails(CELL, model.formatted("", "keep min(v)"), "the history is not linearizable");
    assertPasses(CELL, model.formatted("ignoring holds", "keep min(v)"));
  }

  @Test
  void aClientSendsAColumnOfAnEarlierReply() {
    String clients = "write(1, 7); clients 1 send 6 of read(), write(v);";
    assertPasses(CELL, clients + "never other(v) :- write(_, _, v), v != 7.");
    assertFails(
        CELL, clients + "never echo(id) :- write(_, id, 7), id > 1.", "`never echo` is violated");
  }

  @Test
  void theNewWordsAreStillNames() {
    assertPasses(
        """
        program words;
        request wait(id: int) -> timed;
        reply timed(id: int);
        component clients {
          never(of, send) :- wait(of, send).
          with(rejections) :- never(_, rejections).
          timed@once(linearizable) :~ never(once, linearizable).
        }
        """,
        """
        eventually: wait(1); wait(2);
        client::sent(id) :- wait(_, id).
        never(id) :- client::sent(id).
        pre(id) :- never(id). post(id) :- timed(_, id).
        """);
  }

  @Test
  void testsArePrintedAsTheyAreParsed() {
    String text =
        CELL
            + """
            test t {
              timed; wait; @2 wait 2s; clients 2 send 3 once of write(_), write(v), read();
              never a(v) :- box::value(_, v), v < 0.
              eventually b() :- box(_).
              eventually not c() :- box(n), node::down(n).
              linearizable with rejections ignoring holds, written { written@c(id) :~ write(c, id, _). }
            }
            """;
    ParsedProgram parsed = Parser.parse("t", text).program().orElseThrow();
    assertEquals(
        parsed.declarations(),
        Parser.parse("t", Printer.print(parsed)).program().orElseThrow().declarations());
  }
}

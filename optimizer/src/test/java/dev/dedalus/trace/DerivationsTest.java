package dev.dedalus.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import dev.dedalus.trace.Derivation.Origin;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The derivations of violations, for each construct of the language. */
class DerivationsTest {
  private static ExplainedRun run(String text, long seed) {
    CheckedProgram program = Tested.program(text);
    ScriptedTest test = Checker.tests(program).getFirst();
    return ExplainedRun.of(TestRunner.record(Placement.asWritten(program), test, seed));
  }

  /** Prints each fact with its rule's line or its origin, above its indented premises. */
  private static String tree(String program) {
    ExplainedRun run = run(program, 1);
    StringBuilder out = new StringBuilder();
    run.violations().forEach(id -> tree(run, id, "", out));
    return out.toString();
  }

  private static void tree(ExplainedRun run, int id, String indent, StringBuilder out) {
    Derivation one = run.derivations().get(id);
    out.append(indent).append(one.text()).append(' ');
    out.append(one.rule().map(rule -> "line " + rule.line()).orElse(one.origin().name()));
    out.append(one.conditions().isEmpty() ? "" : " " + one.conditions()).append('\n');
    one.premises().forEach(premise -> tree(run, premise, indent + " ", out));
  }

  @Test
  void followsMessagesTimersAndRestartsBackToTheRequest() {
    assertEquals(
        """
        pre(7) line 14
         got(7) RECOVERED
          got(7) line 11 [7 > 0]
           copy@b[0](7) line 7
            late(7) TIMER
             open(7) line 6
              put(client, 7) REQUEST
            b(b[0]) CONSTANT
        """,
        tree(
            """
            program p; request put(x: int);
            channel copy(x: int);
            component a {
              table open(x: int) until late(x);
              timer late(x) 1s after open(x);
              open(x) :- put(_, x).
              copy@n(x) :~ late(x), b(n).
            }
            component b {
              table got(x: int);
              got(x) :- copy(x), x > 0.
            }
            test t { put(7); crash b; start b;
              pre(x) :- b::got(_, x). }
            """));
  }

  @Test
  void showsRegistersNewRowsAndMessagesWithRowsAsWritten() {
    assertEquals(
        """
        pre(2) line 11
         size(2) line 8
          batch@a[0](5, {1, 5}) ROWS
           batch@a[0](5 | 1) line 6
            top(5) line 5
             put(client, 5) REQUEST
            self(a[0]) CONSTANT
            item(1) INITIAL
           batch@a[0](5 | 5) line 7
            top(5) line 5
             put(client, 5) REQUEST
            self(a[0]) CONSTANT
        """,
        tree(
            """
            program p; request put(x: int); channel batch(n: int | x: int);
            component a {
              table top(x: int) init (0) keep max(x); table size(n: int);
              table item(x: int) init (1);
              top(x) :- put(_, x).
              batch@me(n | x) :~ new top(n), self(me), item(x).
              batch@me(n | n) :~ new top(n), self(me).
              size(count(x)) :- batch(_ | x).
            }
            test t { put(5);
              pre(n) :- a::size(_, n). }
            """));
  }

  @Test
  void namesTheAggregateThatYieldsTheRowAndOnlyTheWinnerOfAMaximum() {
    assertEquals(
        """
        pre(2) line 10
         measure(2) line 6
          item(3) INITIAL
          item(9) INITIAL
        pre(9) line 10
         measure(9) line 5 [!banned(9, _)]
          item(9) INITIAL
        pre(12) line 10
         measure(12) line 7
          item(3) INITIAL
          item(9) INITIAL
        """,
        tree(
            """
            program p; request ban(x: int);
            component a {
              table item(x: int) init (3), (9); table banned(x: int, c: client);
              banned(x, c) :- ban(c, x).
              measure(max(x)) :- item(x), !banned(x, _).
              measure(count(x)) :- item(x).
              measure(sum(x)) :- item(x).
            }
            test t { ban(4);
              pre(n) :- a::measure(_, n). }
            """));
  }

  @Test
  void aRecursiveRowIsNeverItsOwnReason() {
    assertEquals(
        """
        pre(2) line 9
         reached(2) line 4
          reached(1) line 5
           source(1) line 6
            go(client, 1) REQUEST
          edge(1, 2) CONSTANT
        """,
        tree(
            """
            program p; request go(x: int);
            component a {
              table source(x: int); fact edge(2, 2). fact edge(2, 1). fact edge(1, 2).
              reached(y) :- reached(x), edge(x, y).
              reached(x) :- source(x).
              source(x) :- go(_, x).
            }
            test t { go(1);
              pre(2) :- a::reached(_, 2). }
            """));
  }

  @Test
  void aRowThatIsNotStoredHasTheReasonOfTheTickThatUsesIt() {
    assertEquals(
        """
        pre(1) line 8
         busy() line 5
          job(2) line 4
           begin(client, 2) REQUEST
        """,
        tree(
            """
            program p; request begin(x: int); request end(x: int);
            component a {
              table job(x: int) until end(_, x);
              job(x) :- begin(_, x).
              busy() :- job(_).
            }
            test t { begin(1); begin(2); end(1);
              pre(1) :- a::busy(_). }
            """));
  }

  @Test
  void aRowThatHasEverHeldLeadsToTheStepThatStoredIt() {
    assertEquals(
        """
        pre(1) line 7
         job(1) line 4
          begin(client, 1) REQUEST
        """,
        tree(
            """
            program p; request begin(x: int); request end(x: int);
            component a {
              table job(x: int) until end(_, x);
              job(x) :- begin(_, x).
            }
            test t { begin(1); end(1);
              pre(x) :- ever::a::job(_, x). }
            """));
  }

  @Test
  void aRequestAndItsRetryToAnotherNodeAreToldApart() {
    String program =
        """
        program p; request go(x: int) to any a;
        component a[2] { table got(x: int); got(x) :- go(_, x). }
        test t { @1 go(1) to a 0; @1 go(1) to a 1; pre(x) :- a::got(_, x). }
        """;
    for (long seed = 1; seed <= 10; seed++) {
      ExplainedRun run = run(program, seed);
      for (ExplainedEvent step : run.events()) {
        if (step.text().contains("takes go")) {
          int sending = run.derivations().get(step.takes().getFirst()).event();
          String receiver = "to a " + step.node().orElseThrow().instance();
          assertTrue(run.events().get(sending).text().endsWith(receiver), "seed " + seed);
        }
      }
    }
  }

  @Test
  void equalMessagesKeepTheirOwnSenders() {
    String program =
        """
        program p; request go(x: int); channel ping(x: int);
        component a { ping@n(0) :~ go(_, _), b(n). }
        component b { table got(x: int); got(x) :- ping(x). }
        test t { @1 go(1); @2 lose a to b; @3 go(2); pre(x) :- b::got(_, x). }
        """;
    int overtaken = 0;
    for (long seed = 1; seed <= 60; seed++) {
      List<ExplainedEvent> events = run(program, seed).events();
      for (int i = 0; i < events.size(); i++) {
        if (events.get(i).entry().event() instanceof TraceEvent.Loss) {
          assertEquals(events.get(i - 1).sends(), events.get(i).takes(), "seed " + seed);
          overtaken +=
              events.stream().skip(i).anyMatch(e -> e.text().contains("takes ping")) ? 1 : 0;
        }
      }
    }
    assertTrue(overtaken > 0, "no message was lost while an equal one was in flight");
  }

  @Test
  @Tag("tier-2")
  void rowsSurviveSplitsAndRulesNameTheirIncludedFile() {
    String kv = ProgramLibrary.text("kv").orElseThrow();
    String withOneTest =
        kv.substring(0, kv.indexOf("\ntest ")) + "\ntest t { put(1, 1, \"a\", \"x\"); }";
    ExplainedRun run =
        LongStream.rangeClosed(1, 4)
            .mapToObj(seed -> run(withOneTest, seed))
            .filter(one -> one.events().stream().anyMatch(e -> e.text().startsWith("split into")))
            .findFirst()
            .orElseThrow();
    assertAllExplained(run, "kv");
    Set<String> files = new TreeSet<>();
    run.derivations().forEach(one -> one.rule().ifPresent(rule -> files.add(rule.file())));
    assertTrue(
        files.containsAll(Set.of("test.ded", "library:lib/paxos/acceptor.ded")), files::toString);
    assertTrue(
        run.derivations().stream()
            .filter(one -> one.origin() == Origin.RECOVERED)
            .anyMatch(one ->
                !shard(run, one).equals(shard(run, run.derivations().get(one.premises().get(0))))));
  }

  private static String shard(ExplainedRun run, Derivation derivation) {
    return run.events().get(derivation.event()).shard().toString();
  }

  @Test
  @Tag("slow-simulation")
  void explainsEveryRowOfEveryLibraryTest() {
    for (String name : ProgramLibrary.names()) {
      CheckedProgram program = Tested.program(ProgramLibrary.text(name).orElseThrow());
      for (ScriptedTest test : Checker.tests(program)) {
        for (long seed = 3; seed <= 4; seed++) {
          RecordedRun run = TestRunner.record(Placement.asWritten(program), test, seed);
          assertAllExplained(ExplainedRun.of(run), name + " " + test.name() + " " + seed);
        }
      }
    }
  }

  private static void assertAllExplained(ExplainedRun run, String name) {
    assertEquals(List.of(), run.omissions(), name);
    for (int id = 0; id < run.derivations().size(); id++) {
      Derivation one = run.derivations().get(id);
      assertFalse(one.origin() == Origin.UNKNOWN, () -> name + ": " + one);
      assertFalse(one.text().matches("[^(]*'.*"), () -> name + ": " + one);
      for (int premise : one.premises()) {
        assertTrue(premise < id, () -> name + ": " + one);
      }
    }
  }
}

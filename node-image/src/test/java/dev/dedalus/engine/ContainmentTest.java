package dev.dedalus.engine;

import static dev.dedalus.engine.TwinNode.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Abandonment;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.function.FunctionRegistry;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both engines bound the work of a step, and abandon a request without a trace. */
class ContainmentTest {
  private static final StepLimits SMALL =
      StepLimits.STANDARD.withRequestBudget(new RequestBudget(2_000, 10_000));

  private static final String CUBIC =
      "found(a) :- run(n, _), n > 0, item(a), item(b), item(d), a + b + d < 0.";

  /** Returns a node with 300 items. It stores and counts what the given rules have `found`. */
  private static TwinNode node(StepLimits limits, String rules) {
    TwinNode node =
        new TwinNode(
            """
            program contained;
            request fill(id: int) -> answer;
            request ask(id: int, percent: int, n: int, text: string) -> answer, gave_up;
            reply answer(id: int, n: int);
            reply gave_up(id: int, cause: string, rule: string);
            component server {
            %s
              table item(x: int);
              table kept(x: int, text: string);
              item(x) :+ fill(_, _), x in 1..300.
              self::budget(p, true) :- ask(_, _, p, _, _), !self::abandoned(_, _, _).
              run(n, t) :- ask(_, _, _, n, t), self::budget(_, _).
              found(0) :- run(_, _).
              writes(x, t, index()) :- found(x), run(_, t).
              kept(x, t) :+ writes(x, t, _).
              answer@c(id, count(x)) :~ ask(c, id, _, _, _), found(x).
              answer@c(id, count(x)) :~ fill(c, id), kept(x, _).
              gave_up@c(id, cause, r) :~ ask(c, id, _, _, _), self::abandoned(cause, r, _).
            }
            """
                .formatted(rules),
            limits);
    node.ask("fill", 0);
    return node;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CUBIC,
        "found(count(a)) :- run(n, _), n > 0, item(a), item(b), item(d), a + b + d > 0.",
        "found(a) :- found(x), run(n, _), n > 0, item(a), item(b), a + b > x.",
        "found(1) :- all(s), a in s, b in s, d in s, a + b + d < 0. all(collect(x)) :- run(n, _), n > 0, item(x).",
        "found(a) :- run(n, _), n > 0, item(a), i in 1..1000, a + i < 0."
      })
  void aHeavyRequestLeavesNothingBehind(String rules) {
    TwinNode node = node(SMALL, rules);
    for (int round = 0; round < 2; round++) {
      assertEquals(List.of("gave_up(1, \"budget\", \"r1\")"), node.ask("ask", 1, 100, 1, ""));
      assertEquals(List.of("answer(2, 1)"), node.ask("ask", 2, 100, 0, ""));
      assertEquals(List.of("answer(3, 1)"), node.ask("fill", 3));
    }
    node.restart();
    assertEquals(List.of("answer(4, 1)"), node.ask("fill", 4));
  }

  @Test
  void linearWorkSucceedsFarAboveTheBudget() {
    TwinNode node =
        node(SMALL, "found(i) :- run(n, _), i in 1..n. found(0 - x) :- run(0, _), kept(x, _).");
    assertEquals(List.of("answer(1, 20001)"), node.ask("ask", 1, 0, 20_000, ""));
    assertEquals(List.of("answer(2, 20001)"), node.ask("ask", 2, 100, 0, ""));
  }

  @Test
  void aLargerShareOrNoBudgetLetsAQuadraticJoinFinish() {
    TwinNode node = node(SMALL, "found(1) :- run(_, _), item(a), item(b), a * b == 90000.");
    assertEquals(List.of("gave_up(1, \"budget\", \"r1\")"), node.ask("ask", 1, 100, 0, ""));
    assertEquals(List.of("answer(2, 2)"), node.ask("ask", 2, 6_400, 0, ""));
    assertEquals(List.of("answer(3, 2)"), node.ask("ask", 3, 0, 0, ""));
  }

  @Test
  void mutuallyRecursiveEventsStartFromNothingInEachRequest() {
    TwinNode node =
        node(
            SMALL,
            "odd(x + 1) :- found(x), run(n, _), x < n, item(x + 1). found(x + 1) :- odd(x), !kept(x + 1, \"end\").");
    assertEquals(List.of("answer(1, 11)"), node.ask("ask", 1, 100, 20, ""));
    assertEquals(List.of("answer(2, 3)"), node.ask("ask", 2, 0, 4, "end"));
    assertEquals(List.of("answer(3, 1)"), node.ask("ask", 3, 100, 20, ""));
  }

  @Test
  void aLimitOfTheStepFailsOnlyARequestThatHasABudget() {
    TwinNode node = node(SMALL, "found(i) :- run(n, _), i in 1..n.");
    assertEquals(List.of("gave_up(1, \"error\", \"r1\")"), node.ask("ask", 1, 100, 2_000_000, ""));
    assertEquals(
        StepException.Limit.RANGE,
        node.failure(List.of(request("ask", 2, 0, 2_000_000, ""))).limit());
  }

  @Test
  void aFunctionThatThrowsFailsOnlyItsRequest(@TempDir Path directory) throws IOException {
    try (URLClassLoader loader = FailingPack.install(directory)) {
      TwinNode node =
          new TwinNode(
              """
              program throwing;
              function pack(v: int) -> (b: bytes) pure;
              request ask(id: int, n: int) -> answer;
              reply answer(id: int, text: string);
              component server {
                self::budget(100, false) :- ask(_, _, _), !self::abandoned(_, _, _).
                packed(pack(n)) :- ask(_, _, n), self::budget(_, _), n > 0.
                answer@c(id, "none") :~ ask(c, id, _), self::budget(_, _), !packed(_).
                answer@c(id, d) :~ ask(c, id, _), self::abandoned("error", "r2", d).
              }
              """,
              StepSettings.STANDARD.withFunctions(FunctionRegistry.in(loader)));
      assertEquals(List.of("answer(1, \"a function failed\")"), node.ask("ask", 1, 1));
      Abandonment logged = node.compiled().budget().abandoned().getFirst();
      assertEquals("ask", logged.request());
      assertTrue(logged.detail().contains("called. Rule: `packed(pack(n))"), logged::detail);
      assertEquals("a function failed; the node's log has the error", logged.withoutData());
      assertEquals(List.of("answer(2, \"none\")"), node.ask("ask", 2, 0));
    }
  }

  /** Each percent is one more unit of work, so the engine stops once in every loop iteration. */
  @Test
  void noOperatorKeepsATraceWhereverItIsInterrupted() {
    TwinNode node =
        node(
            StepLimits.STANDARD.withRequestBudget(new RequestBudget(100, 1 << 20, 0)),
            """
            top(x, index()) :- run(n, _), item(x), x > n.
            near(x) :- top(x, i), i < 4.
            near(x + 2) :- near(x), item(x + 2), x % 7 != 0, !top(x + 2, 9).
            groups(x % 3, sum(x), max(x), collect(x)) :- near(x).
            ranks(g, x, index(; g)) :- groups(g, _, _, s), x in s.
            sums(sum(x * r + t + m)) :- ranks(g, x, r), groups(g, t, m, _).
            answer@c(id, n) :~ ask(c, id, _, _, _), sums(n).
            """);
    int percent = 1;
    for (; !summaries(node, percent, 280, "").isEmpty(); percent++) {
      assertEquals(2, node.ask("ask", 2, 0, 270 + percent % 20, "").size());
    }
    assertTrue(percent > 300, "interruptions: " + percent);
  }

  /** Runs a request on the compiled engine, which alone counts bytes. */
  private static List<String> summaries(TwinNode node, int percent, int n, String text) {
    node.compiled().step(List.of(request("ask", 1, percent, n, text)), StepBatch.EMPTY);
    return node.compiled().budget().abandoned().stream().map(Abandonment::summary).toList();
  }

  @Test
  void aSharedValueCountsOnceForEachWrittenRow() {
    TwinNode node = node(SMALL, "found(i) :- run(n, _), i in 1..n.");
    String text = "x".repeat(1_000);
    assertEquals(
        List.of("the request exceeded its budget of 10,000 bytes"), summaries(node, 100, 10, text));
    assertEquals(
        List.of("the request exceeded its budget of 20,000 bytes"),
        summaries(node, 6_400, 20, text));
    assertEquals(List.of(), summaries(node, 100, 9, text));
    assertEquals(
        List.of(), summaries(node, 100, 19, text), "the budget grows with the stored values");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "found(i) :- run(n, _), i in 1..n.",
        "all(collect((x, t))) :- run(n, t), n > 0, item(x). found(size(s)) :- all(s).",
        "long(1, t) :- run(n, t), n > 0. long(i + 1, concat(t, \"x\")) :- long(i, t), item(i). found(i) :- long(i, _)."
      })
  void rowsAndValuesThatWouldFillTheHeapAreFreed(String rules) {
    TwinNode node = node(StepLimits.STANDARD.withHeapBytes(2 << 20), rules);
    long before = node.compiled().stateBytes();
    assertEquals(
        List.of("the request exceeded the step limit `memory`"),
        summaries(node, 100, 900_000, "x".repeat(100_000)));
    assertEquals(before, node.compiled().stateBytes());
    assertEquals(List.of(), summaries(node, 100, 0, ""));
  }

  @Test
  void onlyLargeResultsWaitOnAFullNode() {
    TwinNode node =
        node(
            StepLimits.STANDARD.withHeapBytes(1 << 20),
            "found(length(concat(t, t))) :- run(1, t).");
    assertEquals(List.of(), summaries(node, 0, 0, "x".repeat(2 << 20)));
    assertEquals(
        List.of("the heap has no room for the request at present"),
        summaries(node, 100, 1, "y".repeat(2_000)));
    assertEquals(List.of(), summaries(node, 100, 1, "y"));
    node.compiled().budget().watchDisk(() -> true);
    assertEquals(
        List.of("the disk has no room for the request at present"),
        summaries(node, 100, 0, "z".repeat(300_000)));
    assertEquals(List.of(), summaries(node, 100, 0, "z"));
  }

  @Test
  void aStepBecomesFullAndTheNextOneIsNot() {
    TwinNode node =
        node(
            SMALL,
            """
            turn(c, id, 0, n) :+ ask(c, id, _, n, _).
            turn(c, id, i + 1, n) :+ turn(c, id, i, n), i < n, !self::full().
            gave_up@c(id, "full", "") :~ turn(c, id, _, _), self::full().
            """);
    assertEquals(
        List.of("answer(1, 1)", "gave_up(1, \"full\", \"\")"), node.ask("ask", 1, 0, 100_000, ""));
    assertEquals(List.of("answer(2, 1)"), node.ask("ask", 2, 0, 3, ""));
  }

  @Test
  @Tag("slow-simulation")
  void aViewThatDerivesNothingExceedsTheWorkOfTheStep() {
    TwinNode node =
        node(
            SMALL,
            "never_true() :- kept(x, _), item(a), item(b), item(d), item(e), a + b + d + e < x."
                + " found(1) :- run(_, _), never_true().");
    StepException failure = node.failure(List.of(request("ask", 1, 100, 0, "")));
    assertEquals(StepException.Limit.WORK, failure.limit());
    assertEquals(List.of("never_true"), failure.relations());
  }
}

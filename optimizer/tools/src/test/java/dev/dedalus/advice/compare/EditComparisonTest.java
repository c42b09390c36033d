package dev.dedalus.advice.compare;

import static dev.dedalus.advice.compare.Programs.compare;
import static dev.dedalus.advice.compare.Programs.edit;
import static dev.dedalus.advice.compare.Programs.expect;
import static dev.dedalus.advice.compare.Programs.sharded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.advice.compare.Verdict.Broken;
import dev.dedalus.advice.compare.Verdict.Differs;
import dev.dedalus.advice.compare.Verdict.Inconclusive;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanningStoppedException;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tier-2")
class EditComparisonTest {
  private static final String NUMBERS =
      """
      program numbers(most: int = 1000000);
      request next(id: int, key: string) -> number;
      reply number(id: int, n: int);
      component counter {
        table last(key: string, n: int) keep max(n);
        table given(c: client, id: int, n: int);
        turn(k, c, id, index(; k)) :- next(c, id, k), !given(c, id, _).
        fresh(k, c, id, n + i + 1) :- turn(k, c, id, i), last(k, n else 0).
        last(k, n)      :+ fresh(k, _, _, n).
        given(c, id, n) :+ fresh(_, c, id, n).
        number@c(id, n) :~ fresh(_, c, id, n).
        number@c(id, n) :~ next(c, id, _), given(c, id, n).
      }
      """;
  private static final String ONE_COUNTER =
      edit(NUMBERS, ":- next(c, id, k),", ":- next(c, id, _), k = \"\",");

  @Test
  void aCounterForEachKeyRepeatsNumbers() {
    Differs found = assertInstanceOf(Differs.class, compare(ONE_COUNTER, NUMBERS));
    assertEquals("two keys can get the same number in `n` of `number`", found.notice());
    assertEquals(2, found.history().size(), found::toString);
  }

  @Test
  void aDifferenceThatNeedsAReusedIdSaysSo() {
    expect(Differs.class, "only if a client uses one id", NUMBERS, sharded(NUMBERS, "key"));
  }

  @Test
  void findsDifferencesThatNeedConcurrencyARetryACrashOrASmallLimit() {
    expect(Differs.class, "meanwhile", NUMBERS, edit(NUMBERS, "n + i + 1", "n + 0 * i + 1"));
    expect(Differs.class, "after a retry", NUMBERS, edit(NUMBERS, ", !given(c, id, _)", ""));
    expect(
        Differs.class,
        "after a crash",
        NUMBERS,
        edit(NUMBERS, "counter {", "counter keeps given {"));
    expect(Differs.class, "with most = 2", NUMBERS, edit(NUMBERS, "n + i + 1", "n % most + i + 1"));
  }

  @Test
  void anEditThatAnswersFewerRequestsIsBroken() {
    expect(
        Broken.class, "`next` gets no reply", NUMBERS, edit(NUMBERS, "else 0)", "else 0), n < 2"));
  }

  @Test
  void anEditThatChangesAReplyIsBroken() {
    expect(
        Broken.class,
        "changes `number`",
        NUMBERS,
        edit(NUMBERS, "number(id: int, n:", "number(id: int, m:"));
  }

  @Test
  void aProgramThatNeverRepliesIsInconclusive() {
    String silent = edit(NUMBERS, "else 0)", "else 0), id < 0");
    expect(Inconclusive.class, "no generated `next`", silent, silent);
  }

  @Test
  void aRunThatNeverEndsIsCutOff() {
    expect(
        Inconclusive.class,
        "within 5000 steps",
        NUMBERS,
        edit(
            NUMBERS,
            "component counter {",
            "channel ping(n: int); component spinner[40] { ping@p(0) :~ self(p)."
                + " ping@p(n + 1) :~ ping(n), self(p). } component counter {"));
  }

  @Test
  void aVerdictDoesNotDependOnCachedRuns() {
    EditComparison comparison =
        new EditComparison(Tested.program(ONE_COUNTER), CancellationToken.NONE);
    Verdict first = comparison.compare(Tested.program(NUMBERS));
    assertEquals(first, comparison.compare(Tested.program(NUMBERS)));
  }

  @Test
  void cancellationEndsAComparison() {
    int[] polls = {0};
    CheckedProgram program = Tested.program(NUMBERS);
    EditComparison comparison = new EditComparison(program, () -> ++polls[0] > 5);
    assertThrows(PlanningStoppedException.class, () -> comparison.compare(program));
  }
}

package dev.dedalus.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which arrivals of a partition may change a link up. */
class EscapeTestTest {
  private static final String PROGRAM =
      """
      program escapes;
      request bar(id: int, x: int);
      request a(id: int, k: int, v: int);
      request b(id: int, k: int, v: int);
      component store {
        table barred(x: int);
        table age(g: int) keep max(g);
        barred(x) :+ bar(_, _, x).
        RULES
        unused(k) :- b(_, _, k, _).
      }
      """;

  private EscapeTest test = of("age(v) :- a(_, _, _, v).");

  /** The first rule writes to the coordinator. */
  private static Placement placement(String rules) {
    Step step =
        Step.moving("joint-decoupling", "store", List.of("r1", "r2"), "up")
            .withLinks(new Step.Links(List.of("r2"), List.of(), List.of()));
    return assertInstanceOf(
            Replay.Followed.class,
            Replay.of(Programs.checked(PROGRAM.replace("RULES", rules)), List.of(step)))
        .replay()
        .placement();
  }

  private static EscapeTest of(String rules) {
    Placement placement = placement(rules);
    return EscapeTest.ofArrivals(placement, placement.gates().getFirst());
  }

  private void change(StepBatch.Kind kind, String table, int value) {
    test.apply(List.of(new StepBatch.Entry(0, kind, "up::" + table, Row.of(Value.of(value)))));
  }

  private boolean escapes(String request, int key, int value) {
    return test.escapes(request, column -> Value.of(column == 2 ? key : value));
  }

  @Test
  void aWriteEscapesOnlyIfItCanWin() {
    assertTrue(escapes("a", 1, 5));
    change(StepBatch.Kind.COMES, "age'kept::store", 5);
    assertFalse(escapes("a", 1, 5) || escapes("a", 2, 4) || escapes("b", 1, 9));
    assertTrue(escapes("a", 1, 6));
    assertEquals(Set.of(3), test.decisiveColumns("a"));
    change(StepBatch.Kind.GOES, "age'kept::store", 5);
    assertTrue(escapes("a", 1, 5));
  }

  @Test
  void valuesAreFollowedThroughViewsAndTicks() {
    test =
        of("w(v) :- next(_, v), barred(v). got(k, v) :- a(_, _, k, v). next(k, v) :+ got(k, v).");
    change(StepBatch.Kind.COMES, "barred", 7);
    assertTrue(escapes("a", 1, 7));
    assertFalse(escapes("a", 1, 8));
  }

  @Test
  void keyedRowsAreNeverRead() {
    test = of("w(k) :- b(_, _, k, _), t(k). t(k) :- a(_, _, k, _).");
    assertTrue(escapes("b", 1, 1));
    assertFalse(escapes("a", 1, 1));
  }

  @Test
  void aWriteToARegisterCanRemoveAnyValue() {
    test =
        of(
            "w(k) :- s(k, 0). table s(k: int, v: int) key (k) keep max(v); s(k, v) :- a(_, _, k, v).");
    assertTrue(escapes("a", 1, 1));
  }

  @Test
  void aNegatedRowIsAChangeToo() {
    test =
        of(
            "w(k) :- s(k), !t(k). table s(k: int); table t(k: int); s(k) :+ a(_, _, k, _). t(k) :+ b(_, _, k, _).");
    assertTrue(escapes("b", 1, 1));
  }

  @Test
  void oneRowCanChangeTheIndexOfAnother() {
    test =
        of(
            "w(k) :- n(k, 0, 1). n(k, v, index(; k)) :- s(k, v). table s(k: int, v: int); s(k, v) :+ a(_, _, k, v).");
    assertTrue(escapes("a", 1, -1));
  }

  @Test
  void aLargeCopyDecidesOnlyWholeRows() {
    for (String condition : List.of("barred(v)", "barred(x), x > v")) {
      test = of("w(k) :- a(_, _, k, v), %s.".formatted(condition));
      IntStream.range(0, Trigger.SCANNED_ROWS_MAX)
          .forEach(x -> change(StepBatch.Kind.COMES, "barred", x));
      assertFalse(escapes("a", 1, 1_000));
      change(StepBatch.Kind.COMES, "barred", -1);
      assertEquals(condition.contains(">"), escapes("a", 1, 1_000));
    }
  }

  @Test
  void aRowThatLeadsToTooManyOthersEscapes() {
    test =
        of(
            "w(k) :- pair(k, x, y), x < y, y < 0. one(k, x) :- a(_, _, k, _),"
                + " barred(x). pair(k, x, y) :- one(k, x), barred(y).");
    int side = (int) Math.sqrt(EscapeTest.CHANGES_MAX);
    IntStream.range(0, side - 1).forEach(x -> change(StepBatch.Kind.COMES, "barred", x));
    assertFalse(escapes("a", 1, 1));
    IntStream.range(0, side + 1).forEach(x -> change(StepBatch.Kind.COMES, "barred", x));
    assertTrue(escapes("a", 1, 1));
  }

  @Test
  void resultsStayRightBeyondThoseThatAreRemembered() {
    change(StepBatch.Kind.COMES, "age'kept::store", EscapeTest.RESULTS_MAX);
    for (int age = 0; age < 3 * EscapeTest.RESULTS_MAX; age++) {
      assertEquals(age > EscapeTest.RESULTS_MAX, escapes("a", 1, age));
    }
  }

  @Test
  void aLocalStepThatChangesALinkFailsBeforeItsCommit() {
    Placement placement = placement("age(v) :- a(_, _, _, v).");
    KeyedDownstream<Void> partition =
        new KeyedDownstream<>(
            placement,
            placement.gates().getFirst(),
            0,
            List.of(),
            (_, _) -> {},
            _ -> false,
            _ -> {});
    partition.stepped(List.of(StepBatch.EMPTY));
    StepBatch up =
        new StepBatch(
            List.of(
                new StepBatch.Entry(0, StepBatch.Kind.PASSES, "up::age'up1", Row.of(Value.of(1)))));
    assertThrows(IllegalStateException.class, () -> partition.stepped(List.of(up)));
  }
}

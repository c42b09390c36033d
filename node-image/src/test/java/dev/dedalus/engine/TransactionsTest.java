package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A request of a {@code service} takes effect as a whole or fails, in the model and in both
 * engines.
 */
class TransactionsTest {
  private static final long MAX = Long.MAX_VALUE;
  private static final long MIN = Long.MIN_VALUE;

  /** Returns a service whose requests {@code put} and {@code go} have three numbers. */
  private static TwinService service(String rules) {
    return new TwinService(
        """
        program p;
        request put(k: int, a: int, b: int) -> done;
        request go(k: int, a: int, b: int) -> done, got, otherwise none;
        reply done(); reply none(); reply got(n: int);
        service db survives 0 {
          table t(k: int, a: int, b: int) key (k) check b != 13, b * 2 != 1;
          %s
          t{k, a, b} :+ put{k, a, b}.
          done{} :~ put{}.
          got(0) :~ go{k: -1}.
        }
        """
            .formatted(rules));
  }

  private static String failed(String cause) {
    return "reject(\"failed\", \"" + cause + "; the request had no effect\")";
  }

  @Test
  void aFailedOperationCancelsTheOtherWrites() {
    TwinService db =
        service(
            """
            t(0, a, 0) :+ go{a}.
            t(1, a * 40 / b, 0) :+ go{a, b}.
            done{} :~ go{}.
            reject("invalid", "no") :~ go{k: 9}.
            """);
    assertEquals(
        failed("`a * 40 / b` divides by zero or overflows in rule 2 of `db` (for `t`)"),
        db.ask("go", 0, 50, 0));
    assertEquals(
        failed("`a * 40` overflows in rule 2 of `db` (for `t`)"), db.ask("go", 0, 1L << 61, 1));
    assertEquals("reject(\"invalid\", \"no\")", db.ask("go", 9, 50, 0));
    assertEquals("", db.rows());
    assertEquals("done()", db.ask("go", 0, 50, 2));
    assertEquals("t(0, 50, 0) t(1, 1000, 0)", db.rows());
  }

  @Test
  void onlyAnItemThatNeedsNoFailedResultIsAGuard() {
    TwinService db =
        service(
            """
            got(x) :~ go(1, a, b), x = a / (b - 1), b - 1 != 0.
            got(1) :~ go(2, a, b), a / b > 5, 7 % b > 5.
            got(x) :~ go(3, a, b), x = a + b, x > 0.
            got(x) :~ go(4, a, b), x = to_int(substring("12x", a, b)).
            got(x) :~ go(5, a, b), to_int(substring("12x", a, b), x).
            got(-a) :~ go(6, a, _).
            """);
    assertEquals("none()", db.ask("go", 1, 6, 1));
    assertEquals("got(3)", db.ask("go", 1, 6, 3));
    assertTrue(db.ask("go", 1, MIN, 0).contains("overflows in rule 1"));
    assertTrue(db.ask("go", 2, 6, 0).contains("in rule 2"));
    assertTrue(db.ask("go", 3, MAX, 1).contains("in rule 3"));
    assertEquals("got(12)", db.ask("go", 4, 0, 2));
    assertTrue(db.ask("go", 4, 0, 3).contains("has no value in rule 4"));
    assertEquals("none()", db.ask("go", 5, 0, 3));
    assertEquals("got(" + MAX + ")", db.ask("go", 6, MIN + 1, 0));
    assertTrue(db.ask("go", 6, MIN, 0).contains("in rule 6"));
  }

  @Test
  void aViewFailsOnlyTheReadersOfItsFailedRows() {
    TwinService db =
        service(
            """
            total(b, sum(a; k)) :- t{k, a, b}.
            large(b, n) :- total(b, n), n > 100.
            got{n} :~ go{k: 1, b}, large(b, n else 0).
            done{} :~ go{k: 2, b}, !large(b, _).
            """);
    for (int k = 1; k <= 2; k++) {
      assertEquals("done()", db.ask("put", k, MAX, 7));
    }
    String overflow = failed("`sum(a; k)` overflows in rule 1 of `db` (for `total`)");
    assertEquals(overflow, db.ask("go", 1, 0, 7));
    assertEquals(overflow, db.ask("go", 2, 0, 7));
    assertEquals("got(0)", db.ask("go", 1, 0, 8));
    db.ask("put", 3, -MAX, 7);
    assertEquals("got(" + MAX + ")", db.ask("go", 1, 0, 7));
    db.ask("put", 4, 1, 7);
    assertEquals(overflow, db.ask("go", 1, 0, 7));
  }

  @Test
  void aPaymentToOneselfFailsAndAPaymentToNobodyIsNotLost() {
    TwinService db =
        service(
            """
            update t{k, a: a - 30} :+ go{k}, t{k, a}.
            update t{k, a: a + 30} :+ go{a: k}, t{k, a}.
            done{} :~ go{k, a}, t{k}, t{k: a}.
            """);
    db.ask("put", 1, 100, 5);
    assertEquals(
        failed("the request writes different rows for one key in rule 1 or 2 of `db` (for `t`)"),
        db.ask("go", 1, 1, 0));
    assertEquals(
        failed(
            "no rule replies, although the request changes a table in rule 1 or 2 of `db` (for `t`)"),
        db.ask("go", 1, 2, 0));
    assertEquals("none()", db.ask("go", 2, 3, 0));
    db.ask("put", 2, 0, 6);
    db.ask("go", 1, 2, 0);
    assertEquals("t(1, 70, 5) t(2, 30, 6)", db.rows());
  }

  @Test
  void updatesOfDifferentColumnsCombineBeforeTheCheck() {
    TwinService db =
        service(
            """
            update t{k, a} :+ go{k, a}, a > 0.
            update t{k, b} :+ go{k, b}, b > 0.
            update t{k, a: 8, b: 9} :+ go{k, a: 8}.
            done{} :~ go{}.
            """);
    db.ask("put", 1, 1, 1);
    db.ask("go", 2, 5, 5);
    db.ask("go", 1, 2, 3);
    db.ask("go", 1, 4, 0);
    assertTrue(db.ask("go", 1, 8, 7).contains("different rows"));
    assertTrue(
        db.ask("go", 1, 5, 13)
            .startsWith(
                "reject(\"constraint\", \"a row of `t` would violate `check b != 13, b * 2 != 1`"));
    assertTrue(db.ask("go", 1, 5, MAX).contains("constraint"));
    assertEquals("t(1, 4, 3)", db.rows());
    assertEquals("done()", db.ask("go", 1, 8, 9));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "t(0, 0, 0) :+ go{}."})
  void differentRepliesFailAReadAndACommand(String write) {
    TwinService db = service("got(a) :~ go{a}. got(b) :~ go{b}. done{} :~ go{k: 1}. " + write);
    assertTrue(db.ask("go", 0, 1, 2).contains("different replies in rule 1 or 2 or 3"));
    assertTrue(db.ask("go", 1, 1, 1).contains("different replies"));
    assertEquals("", db.rows());
    assertEquals("got(1)", db.ask("go", 0, 1, 1));
  }

  @Test
  void aListKeepsEqualElementsAndAnAggregateSeesAllAlternatives() {
    TwinService db =
        service(
            """
            got(sum(p; i)) :~ go{k: 1, a, b}, (i, k) in [a, a, b], t{k, a: p else 1000}.
            got(size(s)) :~ go{k: 2, a, b}, s = {(a, {b}), (b, {}), (1, {1})}.
            """);
    db.ask("put", 1, 40, 0);
    assertEquals("got(120)", db.ask("go", 1, 1, 1));
    assertEquals("got(1080)", db.ask("go", 1, 1, 2));
    assertEquals("got(2)", db.ask("go", 2, 1, 1));
    assertEquals("got(3)", db.ask("go", 2, 1, 2));
  }

  @Test
  void aSumIsNotConfusedWithOtherRowsOfItsRelation() {
    TwinService db =
        service(
            """
            total(b, sum(a; k)) :- t{k, a, b}.
            total(b, -a) :- t{k: 1, a, b}.
            got(max(n)) :~ go{b}, total(b, n).
            """);
    db.ask("put", 1, MAX, 7);
    assertEquals("got(" + MAX + ")", db.ask("go", 1, 0, 7));
    db.ask("put", 2, 1, 7);
    assertTrue(db.ask("go", 1, 0, 7).contains("overflows"));
  }
}

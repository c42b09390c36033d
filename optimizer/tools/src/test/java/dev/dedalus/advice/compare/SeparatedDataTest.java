package dev.dedalus.advice.compare;

import static dev.dedalus.advice.compare.Programs.corpus;
import static dev.dedalus.advice.compare.Programs.edit;
import static dev.dedalus.advice.compare.Programs.expect;
import static dev.dedalus.advice.compare.Programs.sharded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.advice.compare.Verdict.Broken;
import dev.dedalus.testing.Tested;
import dev.dedalus.testing.sharding.IndependenceVerdict;
import dev.dedalus.testing.sharding.KeyIndependence;
import org.junit.jupiter.api.Test;

class SeparatedDataTest {
  private static final String TRANSFERS =
      """
      program transfers(funds: int = 1000000000);
      request pay(id: int, payer: string, payee: string, cents: int in 1..1000) -> paid, refused;
      reply paid(id: int);
      reply refused(id: int);
      component bank {
        table queue(c: client, id: int, payer: string, payee: string, cents: int)
          until turn((c, id, payer, payee, cents));
        table spent(account: string, cents: int) keep max(cents);
        table earned(account: string, cents: int) keep max(cents);
        queue(c, id, a, b, n)          :- pay(c, id, a, b, n).
        turn(choose((c, id, a, b, n))) :- queue(c, id, a, b, n).
        covered(c, id, a, b, n) :- turn((c, id, a, b, n)), spent(a, x else 0), earned(a, y else 0),
                                   n <= funds + y - x.
        spent(a, x + n)  :+ covered(_, _, a, _, n), spent(a, x else 0).
        earned(b, y + n) :+ covered(_, _, _, b, n), earned(b, y else 0).
        paid@c(id)       :~ covered(c, id, _, _, _).
        refused@c(id)    :~ turn((c, id, _, _, _)), !covered(c, id, _, _, _).
      }
      """;

  @Test
  void anAccountsIncomeMustStayWithItsSpending() {
    expect(Broken.class, "`earned` under `payee`", TRANSFERS, sharded(TRANSFERS, "payer"));
    expect(Broken.class, "another shard", TRANSFERS, sharded(TRANSFERS, "payee"));
    expect(
        Broken.class,
        "separates the rows by `payer`",
        TRANSFERS,
        edit(
            TRANSFERS,
            "earned(account",
            "earned(payer: string, account",
            "earned(a,",
            "earned(a, a,",
            "earned(b,",
            "earned(a, b,",
            "_, b, n)",
            "a, b, n)"));
  }

  @Test
  void checkReportsADependenceThatNoGeneratedRequestShows() {
    var found =
        assertInstanceOf(
            IndependenceVerdict.Counterexample.class,
            KeyIndependence.check(Tested.program(sharded(TRANSFERS, "payer"))));
    assertEquals(
        "one request writes `earned` under `payee`, and a request in another shard can read it under `payer`",
        found.message());
    assertEquals(2, found.span().line());
  }

  @Test
  void aLockMustNotBeSeparatedByItsHolder() {
    String text = corpus("threepc");
    expect(Broken.class, "`lock`", text, edit(text, "!lock(_, k, _)", "!lock(t, k, _)"));
    expect(Broken.class, "`lock`", text, sharded(text, "value"));
  }

  @Test
  void aRegisterMustNotBeShardedByItsValue() {
    expect(Broken.class, "`data`", corpus("vr"), sharded(corpus("vr"), "value"));
  }

  @Test
  void aNumberThatNamesATransactionMustStayUnique() {
    String text = corpus("threepc");
    expect(
        Broken.class,
        "by the number alone",
        text,
        edit(
            text,
            "counter(n: int) init (0)",
            "counter(key: string, n: int)",
            "counter(n)",
            "counter(k, n else 0)",
            "counter(t)",
            "counter(k, t)",
            "begin(t, _, _, _, _)",
            "begin(t, _, _, k, _)"));
  }
}

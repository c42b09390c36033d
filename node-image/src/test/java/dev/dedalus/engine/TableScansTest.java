package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.engine.plan.TableScans;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which rules are reported as scans, and for which requests. */
class TableScansTest {

  @Test
  void namesTheSourceOfAReplicatedComponent() {
    assertEquals(
        List.of(
            "11 [ask] READS_ALL score",
            "12 [ask] NUMBERS_GROUP score",
            "14 [drop, put] RENUMBERS_VIEW score"),
        scans(
            """
            program board;
            request put(id: int, who: string, points: int) -> found;
            request drop(id: int, who: string) -> found;
            request ask(id: int, who: string, n: int) -> found;
            reply found(id: int, n: int);
            service board survives 1 {
              table score(who: string, points: int) key (who);
              table bonus(points: int) key () init (0);
              score(w, p + b)          :+ put(_, _, w, p), bonus(b).
              delete score(w, _)       :+ drop(_, _, w).
              out(count(w))            :- ask(_, _, _, n), score(w, p), p % 2 == n.
              all(w, index())          :- ask(_, _, _, _), score(w, _).
              out(i)                   :- all(w, i), ask(_, _, w, _).
              rank(p, w, index())      :- score(w, p).
              out(i)                   :- ask(_, _, w, _), rank(_, w, i).
              top(0 - p, w, index())   :- ask(_, _, _, _), score(w, p).
              out(p)                   :- top(p, _, i), i < 10.
              own(p, index())          :- ask(_, _, w, _), score(w, p).
              out(i)                   :- own(_, i).
              out(count(w))            :- ask(_, _, _, _), score(w, p), now(t), p > t.
              least(min(p))            :- score(_, p).
              out(p)                   :- ask(_, _, _, _), least(p), score(_, _).
              found@c(id, max(n))      :~ ask(c, id, _, _), out(n).
              found@c(id, 0)           :~ put(c, id, _, _).
              found@c(id, 0)           :~ drop(c, id, _).
            }
            """));
  }

  @Test
  void ignoresTimersAndTablesThatHoldOneRow() {
    assertEquals(
        List.of("11 [tick] READS_ALL lease"),
        scans(
            """
            program leases;
            request take(id: int, end: int);
            request tick(id: int, time: int);
            component keeper {
              timer sweep every 1s;
              table lease(id: int, end: int) until over(id);
              table time(t: int) init (0) until tick(_, _, _);
              time(t)          :+ tick(_, _, t).
              before(t)        :+ time(t).
              lease(id, t + d) :+ take(_, id, d), before(t).
              late(id)         :- time(t), lease(id, end), end < t.
              over(id)         :- sweep(), late(id).
            }
            """));
  }

  private static List<String> scans(String program) {
    return TableScans.of(TwinNode.placement(program).program()).stream()
        .map(scan ->
            "%d %s %s %s".formatted(scan.rule().line(), scan.requests(), scan.kind(), scan.table()))
        .toList();
  }

  @Test
  void namesAHelperThatHidesATopN() {
    assertEquals(
        List.of("9 [ask] NUMBERS_GROUP entry"),
        scans(
            """
            program pages;
            request put(n: int, account: int) -> page;
            request ask(account: int) -> page;
            reply page(| n: int);
            service db {
              table entry(n: int, account: int) key (n);
              entry{n, account}   :+ put{n, account}.
              direct(-n, index()) :- ask{account}, entry{n, account}.
              mine(n)             :- ask{account}, entry{n, account}.
              helped(-n, index()) :- mine(n).
              page{| n}           :~ direct(n, i), i < 10.
              page{| n}           :~ helped(n, i), i < 10.
            }
            """));
  }
}

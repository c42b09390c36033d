package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs whose rules stand in each other's way as written, and the rewrite that helps. */
class NormalisedSearchTest {
  private static final Map<String, String> PROGRAMS =
      Map.of(
          "sharing",
          """
          program shared(peers: int = 5);
          request put(id: int, x: int) -> done;
          request again(id: int, x: int) -> done;
          reply done(id: int);
          channel heard(n: int, x: int);
          component leader {
            timer beat every 1s;
            table last(n: int) init (0) keep max(n);
            before(n)    :+ last(n).
            last(n + 1)  :+ put(_, _, _), last(n).
            last(n + 1)  :+ again(_, _, _), last(n).
            last(n + 1)  :+ beat(), last(n).
            heard@p(n, x) :~ put(_, _, x), last(n), peer(p).
            heard@p(n, x) :~ again(_, _, x), last(n), peer(p).
            done@c(id)   :~ put(c, id, _).
            done@c(id)   :~ again(c, id, _).
          }
          component peer[peers] {
            table known(n: int, x: int);
            known(n, x) :- heard(n, x).
          }
          """,
          "splitting",
          """
          program books;
          function sign(key: bytes, v: string) -> (signature: bytes) pure;
          request visit(id: int, page: string, who: int) -> visitors;
          request rate(id: int, item: int, stars: int, note: string) -> rating;
          reply visitors(id: int, n: int);
          reply rating(id: int, best: int);
          channel entry(kind: int, client: client, id: int, text: string, a: int, b: int);
          component desk {
            entry@l(1, c, id, p, w, 0) :~ visit(c, id, p, w), ledger(l).
            entry@l(2, c, id, t, i, s) :~ rate(c, id, i, s, t), ledger(l).
          }
          component ledger {
            table seen(page: string, who: int);
            table stars(item: int, stars: int);
            seen(p, w)         :- entry(1, _, _, p, w, _), sign(0x01, p) != 0x.
            crowd(p, count(w)) :- seen(p, w).
            visitors@c(id, n)  :~ entry(1, c, id, p, _, _), crowd(p, n).
            stars(i, s)        :- entry(2, _, _, t, i, s), sign(0x01, t) != 0x.
            score(i, max(s))   :- stars(i, s).
            rating@c(id, b)    :~ entry(2, c, id, _, i, _), score(i, b).
          }
          """,
          "inlining twice",
          """
          program twice;
          request stock(id: int, k: int, x: int) -> done;
          request ask(id: int, k: int) -> done, none;
          reply done(id: int, x: int);
          reply none(id: int);
          component shop {
            table item(k: int, x: int);
            item(k, x)    :- stock(_, _, k, x).
            known(x)      :- item(_, x).
            cheap(x)      :- item(k, x), x < k.
            listed@p(x)   :~ known(x), press(p).
            offered@p(x)  :~ cheap(x), press(p).
            done@c(id, x) :~ ask(c, id, k), item(k, x).
            done@c(id, x) :~ stock(c, id, _, x).
            none@c(id)    :~ ask(c, id, k), !item(k, _).
          }
          channel listed(x: int);
          channel offered(x: int);
          component press { heard(x) :- listed(x). heard(x) :- offered(x). }
          """,
          "inlining",
          """
          program inlined;
          request stock(id: int, k: int, x: int) -> done;
          request ask(id: int, k: int) -> done;
          reply done(id: int, x: int);
          component shop {
            table item(k: int, x: int);
            item(k, x)    :- stock(_, _, k, x).
            known(x)      :- item(k, x), !ask(_, _, k).
            listed@p(x)   :~ known(x), press(p).
            done@c(id, x) :~ ask(c, id, k), item(k, x).
            done@c(id, x) :~ stock(c, id, _, x).
          }
          channel listed(x: int);
          component press { heard(x) :- listed(x). }
          """);

  @ParameterizedTest
  @CsvSource({"sharing, 12", "inlining, 8"})
  void findsWhatLetsOthersThrough(String rewrite, int pods) {
    Plan with = plan(rewrite, pods, List.of());
    Plan without = plan(rewrite, pods, List.of(rewrite));
    assertTrue(
        with.steps().stream().anyMatch(step -> step.step().rewrite().equals(rewrite)),
        () -> with.steps().toString());
    assertTrue(
        with.predicted().throughputPerSecond() > 1.2 * without.predicted().throughputPerSecond());
  }

  @Test
  void severalRelationsAreInlinedIfEachDropsTheKey() {
    assertEquals(
        List.of("inlining", "inlining", "co-hash-partitioning"), rewrites("inlining twice"));
  }

  @Test
  void aChannelIsSplitWithoutMovingRules() {
    assertEquals(List.of("splitting", "co-hash-partitioning"), rewrites("splitting").subList(0, 2));
  }

  private static List<String> rewrites(String name) {
    return plan(name, 12, List.of()).steps().stream().map(step -> step.step().rewrite()).toList();
  }

  private static Plan plan(String name, int pods, List<String> disabled) {
    String text = Objects.requireNonNull(PROGRAMS.get(name));
    CheckedProgram program =
        Checker.check(Parser.parse(name, text).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow();
    Goals goals =
        new Goals(
            Goals.NONE.throughputPerSecond(),
            OptionalInt.of(pods),
            Goals.NONE.maxCpu(),
            Goals.NONE.maxAddedHops(),
            Goals.Entry.ROUTERS,
            1,
            4,
            new TreeSet<>(disabled));
    return ((PlanResult.Planned)
            Planner.plan(program.ephemeral(), Workload.equalShares(program), goals))
        .plan();
  }
}

package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ObstacleSearchTest {
  private static final String NUMBERED =
      """
      program numbered;
      request go(id: int, x: bytes) -> done;
      reply done(id: int, slot: int);
      channel ask(slot: int, x: bytes);
      channel vote(slot: int);
      component leader {
        table counter(n: int) init (0) keep max(n);
        turn(c, id, x, index())    :- go(c, id, x).
        begin(n + i + 1, c, id, x) :- turn(c, id, x, i), counter(n else 0).
        counter(s)                 :+ begin(s, _, _, _).
        table open(slot: int, c: client, id: int) until vote(slot);
        open(s, c, id) :- begin(s, c, id, _).
        ask@v(s, x)    :~ begin(s, _, _, x), voter(v).
        done@c(id, s)  :~ vote(s), open(s, c, id).
        %s
      }
      component voter { vote@l(s) :~ ask(s, _), leader(l). }
      """;

  @Test
  void namesTheCounterAndNotThePayload() {
    List<Obstacle.Cause> causes = obstacles(NUMBERED.formatted("")).getFirst().causes();
    assertEquals(
        Map.of(
            "lines 9, 10",
            "all keys share the one row of `counter`",
            "line 8",
            "`turn` aggregates the rows of different keys"),
        causes.stream().collect(Collectors.toMap(Obstacle.Cause::lines, Obstacle.Cause::reason)));
    double share = causes.stream().mapToDouble(Obstacle.Cause::share).sum();
    assertTrue(share > 0.2 && share < 0.6, () -> "share " + share);
  }

  @Test
  void saysWhetherAKeyedGateCanSeparateTheCounter() {
    assertEquals(
        "a keyed gate could move them to a part of their own, which would be sequential too",
        obstacles(NUMBERED.formatted("")).getFirst().details().getLast());
    String range = "ask@v(s, x) :~ begin(s, _, id, x), k in 0..id, k > 7, voter(v).";
    String refused = obstacles(NUMBERED.formatted(range)).getFirst().details().getLast();
    assertTrue(refused.startsWith("a keyed gate cannot separate them: r8 has a range"), refused);
  }

  @Test
  void anAggregateByTheAssumedKeyIsNoObstacle() {
    String program =
        """
        program quotas;
        request take(id: int, tenant: string) -> got;
        reply got(id: int, n: int, at: int);
        component quota {
          table used(tenant: string, n: int) key (tenant) keep max(n);
          turn(t, c, id, index(; t))      :- take(c, id, t).
          given(t, c, id, n + i + 1, now) :- turn(t, c, id, i), used(t, n else 0), self::clock(now, _).
          used(t, n)                      :+ given(t, _, _, n, _).
          got@c(id, n, at)                :~ given(_, c, id, n, at).
        }
        """;
    Obstacle obstacle = obstacles(program).getFirst();
    assertEquals(List.of("line 7"), obstacle.causes().stream().map(Obstacle.Cause::lines).toList());
    assertEquals(Optional.of("`tenant` of `take`"), obstacle.key());
  }

  @Test
  void aRareTimerComesLast() {
    String retry = "timer again every 1s; ask@v(s, 0x) :~ again(), open(s, _, _), voter(v).";
    Obstacle.Cause last = obstacles(NUMBERED.formatted(retry)).getFirst().causes().getLast();
    assertEquals("line 15: the timer `again` has no key", last.lines() + ": " + last.reason());
  }

  @Test
  void aPartitionableOrLargePartHasNone() {
    assertEquals(List.of(), obstacles(Programs.TWO_PHASES));
    assertEquals(
        List.of(),
        obstacles(
            NUMBERED.formatted("open(0, c, 0) :- go(c, -1, _).".repeat(ObstacleSearch.RULES_MAX))));
  }

  @Test
  void removesFewerItemsThanTheGreedyPassUnlessTheBudgetEnds() {
    List<Integer> items = List.of(1, 2, 3, 4);
    Predicate<List<Integer>> fourIsAlone = kept -> !kept.contains(4) || kept.size() == 1;
    assertEquals(List.of(4), SmallestRemoval.of(items, fourIsAlone, 1000));
    assertEquals(List.of(1, 2, 3), SmallestRemoval.of(items, fourIsAlone, 0));
  }

  private static List<Obstacle> obstacles(String text) {
    CheckedProgram program = Programs.checked(text);
    return ObstacleSearch.of(
        Planner.base(program, Workload.equalShares(program), Aims.pods(20)),
        MachineProfile.SHIPPED,
        CancellationToken.NONE);
  }
}

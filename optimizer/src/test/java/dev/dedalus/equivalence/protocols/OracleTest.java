package dev.dedalus.equivalence.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.equivalence.CarelessRewrites;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The comparison accepts unsplit programs, and catches plans that violate a precondition. */
class OracleTest {
  private static final int RUNS_MAX = 2_000;
  private static final String COUNTS =
      """
      component a {
        table seen(k: int, id: int);
        seen(k, id)      :- go(_, id, k).
        total(count(id)) :- seen(_, id).
        done@c(id, n)    :~ go(c, id, _), total(n).
      }
      """;

  private static Placement unsplit(String rules) {
    return Placement.asWritten(
        Programs.checked(
                "program p; request go(id: int, k: int) -> done; reply done(id: int, n: int);"
                    + rules)
            .logged());
  }

  /** Partitions the first part, with one key column for each of these relations. */
  private static Placement partitioned(Placement unsplit, Map<String, Integer> columns) {
    SortedMap<String, Key> keys = new TreeMap<>();
    columns.forEach(
        (name, column) -> keys.put(name, new Key(List.of(new Computation.Input(column)))));
    Part part = unsplit.parts().getFirst();
    return unsplit.with(
        unsplit.generated(),
        List.of(
            new Part(
                part.name(), part.component(), part.rules(), 8, new Distribution.ByKey(keys))));
  }

  private static Optional<List<Round>> differingRun(Placement plan, int runs) {
    return IntStream.range(0, runs)
        .mapToObj(seed -> FaultyRun.of(plan, seed))
        .filter(
            run -> Oracle.judge(plan.program(), run, Oracle.MOMENTS_MAX) == Oracle.Verdict.DIFFERS)
        .findFirst();
  }

  private static void assertCaught(Placement plan) {
    assertEquals(Optional.empty(), differingRun(Placement.asWritten(plan.program()), 10));
    assertTrue(differingRun(plan, RUNS_MAX).isPresent());
  }

  @Test
  void aCountOfOnePartition() {
    assertCaught(partitioned(unsplit(COUNTS), Map.of("go", 2, "seen", 0)));
  }

  @Test
  void aSearchAtItsLimitIsInconclusive() {
    Placement plan = partitioned(unsplit(COUNTS), Map.of("go", 2, "seen", 0));
    for (List<Round> run :
        List.of(differingRun(plan, RUNS_MAX).orElseThrow(), FaultyRun.of(unsplit(COUNTS), 0))) {
      assertEquals(Oracle.Verdict.INCONCLUSIVE, Oracle.judge(plan.program(), run, 1));
    }
  }

  @Test
  void aMissingReply() {
    String rules =
        """
        channel back(c: client, id: int, k: int);
        component a {
          table open(id: int);
          open(id)          :- go(_, id, _).
          back@me(c, id, k) :~ go(c, id, k), self(me).
          done@c(id, 0)     :~ back(c, id, _), open(id).
        }
        """;
    assertCaught(partitioned(unsplit(rules), Map.of("go", 1, "open", 0, "back", 2)));
  }

  @Test
  void halfAFirstStep() {
    String rules =
        """
        component a keeps age {
          table age(k: int, n: int) init (0, 0), (1, 0), (2, 0), (3, 0) key (k) keep max(n);
          awake(k)      :+ age(k, _).
          age(k, n + 1) :+ age(k, n), !awake(k).
          done@c(id, n) :~ go(c, id, k), age(k, n).
        }
        """;
    Step step = Step.partitioning("co-hash-partitioning", "a", new TreeMap<>(), 8);
    assertCaught(
        ((Replay.Followed) Replay.ofStored(unsplit(rules).program(), List.of(step)))
            .replay()
            .placement());
  }

  @Test
  void aWatermarkThatForgetsUpwards() {
    String rules =
        """
        component a {
          table page(k: int, id: int);
          table highest(k: int) keep max(k);
          page(k, id)          :- go(_, id, k).
          highest(k)           :- go(_, _, k).
          done@c(id, count(i)) :~ go(c, id, k), page(k, i).
          forget page(k, _)    :- highest(h), k >= h.
        }
        """;
    assertCaught(partitioned(unsplit(rules), Map.of("go", 2, "page", 0)));
  }

  @Test
  void aRoleThatOutlivesACrash() {
    Placement unsplit =
        unsplit(
            """
            channel ask(c: client, id: int);
            channel back(c: client, id: int);
            component a keeps nothing {
              table open(id: int);
              open(id)       :- go(_, id, _).
              ask@me(c, id)  :~ go(c, id, _), self(me).
              back@me(c, id) :~ ask(c, id), self(me).
              done@c(id, 0)  :~ back(c, id), !open(id).
            }
            """);
    Step alone = Step.moving("mutually-independent-decoupling", "a", List.of("r3"), "b");
    assertCaught(CarelessRewrites.apply(unsplit, alone).orElseThrow());
    Step grouped = Step.moving("role-decoupling", "a", List.of("r3"), "b");
    assertEquals(
        Optional.empty(),
        differingRun(CarelessRewrites.apply(unsplit, grouped).orElseThrow(), 100));
  }

  /**
   * Partitions each random protocol with one stateful component by the last column of every
   * arrival. Some of these plans happen to be correct.
   */
  @Test
  @Tag("slow-protocols")
  void randomProtocolsWithArbitraryKeys() {
    int mutants = 0;
    int caught = 0;
    for (long seed = 0; mutants < 40; seed++) {
      Placement unsplit = Placement.asWritten(RandomProblem.of(seed).program());
      if (unsplit.parts().size() == 1 && !CarryingParts.nodes(unsplit).isEmpty()) {
        Map<String, Integer> columns = new HashMap<>();
        unsplit
            .program()
            .globals()
            .forEach((name, relation) -> columns.put(name, relation.arity() - 1));
        mutants++;
        caught +=
            differingRun(partitioned(unsplit, columns), RandomProtocolsTest.RUNS).isPresent()
                ? 1
                : 0;
      }
    }
    System.err.printf("%d of %d plans with arbitrary keys differ%n", caught, mutants);
    assertTrue(2 * caught > mutants);
  }
}

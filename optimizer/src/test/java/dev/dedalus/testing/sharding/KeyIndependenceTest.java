package dev.dedalus.testing.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import dev.dedalus.testing.sharding.IndependenceVerdict.Counterexample;
import dev.dedalus.testing.sharding.IndependenceVerdict.Inconclusive;
import dev.dedalus.testing.sharding.IndependenceVerdict.NoDifference;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyIndependenceTest {
  private static final String BANK =
      """
      program bank;
      request transfer(id: int, source: string, target: string, amount: int)
        sharded by source -> done;
      request balance(id: int, account: string) sharded by account -> holds;
      reply done(id: int);
      reply holds(id: int, amount: int);
      component bank {
        table entries(account: string, id: int, amount: int) sharded by account;
        entries(s, id, 0 - n)   :- transfer(_, id, s, _, n).
        entries(t, id, n)       :- transfer(_, id, _, t, n).
        done@c(id)              :~ transfer(c, id, _, _, _).
        total(a, sum(n; id, n)) :- balance(_, _, a), entries(a, id, n).
        holds@c(id, n)          :~ balance(c, id, a), total(a, n).
        holds@c(id, 0)          :~ balance(c, id, a), !total(a, _).
      }
      """;

  private static final String SETS =
      """
      program sets;
      request add(id: int, key: string, item: string) sharded by key -> added;
      request size(id: int, key: string) sharded by key -> has;
      reply added(id: int);
      reply has(id: int, n: int);
      component store {
        table items(key: string, item: string) sharded by key;
        items(k, i)        :- add(_, _, k, i).
        added@c(id)        :~ add(c, id, _, _).
        sizes(k, count(i)) :- items(k, i).
        has@c(id, n)       :~ size(c, id, k), sizes(k, n).
        has@c(id, 0)       :~ size(c, id, k), !sizes(k, _).
      }
      """;

  /** Tickets are numbered over all keys of a shard, and must be shown with their key. */
  private static final String TICKETS =
      """
      program tickets;
      request draw(id: int, key: string) sharded by key -> drawn;
      request show(id: int, key: string, ticket: int) sharded by key -> valid, invalid;
      reply drawn(id: int, ticket: int) per shard (ticket);
      reply valid(id: int);
      reply invalid(id: int);
      component desk {
        table last(n: int) init (FIRST) keep max(n);
        table held(key: string, ticket: int) key (key) keep max(ticket) sharded by key;
        last(n + 1)        :+ draw(_, _, _), last(n).
        held(k, n + 1)     :+ draw(_, _, k), last(n).
        drawn@c(id, n + 1) :~ draw(c, id, _), last(n).
        valid@c(id)        :~ show(c, id, k, t), held(k, t).
        invalid@c(id)      :~ show(c, id, k, t), !held(k, t).
      }
      """;

  private static IndependenceVerdict check(String text) {
    return KeyIndependence.check(Tested.program(text));
  }

  private static String library(String name) {
    return ProgramLibrary.text(name).orElseThrow();
  }

  @Test
  void aTransferBetweenShardsIsCaughtWithTwoRequests() {
    Counterexample example = assertInstanceOf(Counterexample.class, check(BANK));
    assertEquals(
        "`balance` gets a different reply with 2 shards than without shards", example.message());
    assertEquals(4, example.span().line());
    assertEquals(
        List.of(
            "transfer(1, \"c\", \"a\", 100);  // shard 1",
            "balance(2, \"a\");  // shard 0",
            "last reply without shards: holds(2, 100)",
            "last reply with 2 shards: holds(2, 0)"),
        example.lines());
    assertEquals(example, check(BANK));
  }

  @Test
  void aTableThatIsShardedByTheWrongColumnIsCaughtByASplit() {
    String wrong = SETS.replace("item: string) sharded by key;", "item: string) sharded by item;");
    Counterexample example = assertInstanceOf(Counterexample.class, check(wrong));
    assertEquals(
        List.of(
            "add(1, \"a\", \"b\");",
            "// split into 2 shards",
            "size(2, \"a\");  // shard 0",
            "last reply without shards: has(2, 1)",
            "last reply with 2 shards: has(2, 0)"),
        example.lines());
  }

  @Test
  void independentKeysGiveNoDifference() {
    NoDifference evidence = assertInstanceOf(NoDifference.class, check(SETS));
    assertEquals(24, evidence.runs());
    assertTrue(evidence.requests() >= 24 * 32, evidence::toString);
  }

  @Test
  void stateThatEveryMigrationLosesIsNoDifference() {
    assertInstanceOf(NoDifference.class, check(SETS.replace("store {", "store keeps nothing {")));
  }

  @Test
  void perShardColumnsAreIgnoredAndPassedBack() {
    String tickets = TICKETS.replace("FIRST", "5000");
    assertInstanceOf(NoDifference.class, check(tickets));
    Counterexample example =
        assertInstanceOf(Counterexample.class, check(tickets.replace(" per shard (ticket)", "")));
    assertTrue(example.remedy().contains("`ticket` across keys"), example::toString);
  }

  @Test
  void aGuessedPerShardValueIsNoCounterexample() {
    assertInstanceOf(Inconclusive.class, check(TICKETS.replace("FIRST", "0")));
  }

  /** Shard 1 counts time faster, as a shard does that elects its leader earlier. */
  @Test
  void aReplyThatDependsOnTimeIsNoCounterexample() {
    String clock =
        """
        program clock;
        request ask(id: int, key: string) sharded by key -> early, late;
        reply early(id: int);
        reply late(id: int);
        component clock {
          timer tick every 1s;
          table time(n: int) init (0) keep max(n);
          time(n + 1 + g) :+ tick(), time(n), shard(g).
          early@c(id)     :~ ask(c, id, _), time(n), n < 10.
          late@c(id)      :~ ask(c, id, _), time(n), n >= 10.
        }
        """;
    assertInstanceOf(Inconclusive.class, check(clock));
  }

  @Test
  void aColumnThatDependsOnTheScheduleNeitherWarnsNorHidesAnother() {
    String program =
        """
        program origin;
        request ask(id: int, key: string) sharded by key to any server -> told;
        reply told(id: int, by: int, n: int);
        component server[2] {
          told@c(id, (i + g) % 2, 0) :~ ask(c, id, _), self(me), ordinal(me, i), shard(g).
        }
        """;
    assertInstanceOf(Inconclusive.class, check(program));
    assertInstanceOf(Counterexample.class, check(program.replace("% 2, 0)", "% 2, g)")));
  }

  @Test
  void aProgramThatNeverRepliesIsInconclusive() {
    String silent =
        SETS.replace("added@c(id)        :~ add(c, id, _, _)", "added@c(id) :~ add(c, id, \"\", _)")
            .replace(":~ size(c, id, k),", ":~ size(c, id, k), id < 0,");
    assertEquals(
        new Inconclusive("every generated request was ignored or rejected"), check(silent));
  }

  @Test
  void theStepsAreLimited() {
    assertEquals(
        new Inconclusive("the simulation did not finish within 10 steps"),
        KeyIndependence.check(Tested.program(SETS), 10));
  }

  @Test
  void anUnshardedProgramIsRefused() {
    CheckedProgram program = Tested.program(SETS.replace(" sharded by key", ""));
    assertThrows(IllegalArgumentException.class, () -> KeyIndependence.check(program));
  }

  @Test
  @Tag("slow-simulation")
  void theTokensOfLockAreCaught() {
    String sharded = library("lock").replaceAll("\\)\\s+to any", ") sharded by lock to any");
    Counterexample example = assertInstanceOf(Counterexample.class, check(sharded));
    assertEquals(
        List.of(
            "acquire(1, 1, \"a\", 300);  // shard 0",
            "acquire(2, 2, \"b\", 200);  // shard 1",
            "last reply without shards: acquired(2, 1001)",
            "last reply with 2 shards: acquired(2, 1000)"),
        example.lines());
  }

  @Test
  @Tag("slow-simulation")
  void theShardedProgramsOfTheLibraryGiveNoDifference() {
    List<String> sharded =
        ProgramLibrary.names().stream()
            .filter(name -> Tested.program(library(name)).sharding().isDeclared())
            .filter(name -> Tested.program(library(name)).service().isEmpty()) // those are proved
            .toList();
    assertTrue(sharded.containsAll(List.of("kv", "chain", "sharded-lock")), sharded::toString);
    for (String name : sharded) {
      assertInstanceOf(NoDifference.class, check(library(name)), name);
    }
  }
}

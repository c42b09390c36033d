package dev.dedalus.rewrite;

import static dev.dedalus.rewrite.RewriteTrial.call;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.LinkLevels;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links up, filters and pushed steps of a joint decoupling. The checker judges every step too. */
class LinksUpTest {
  private static final String ACCEPTOR =
      """
      program acceptor;
      request raise(id: int, age: int) -> done;
      request put(id: int, key: int, age: int) -> done;
      reply done(id: int, n: int);
      channel note(x: int);
      channel keys(age: int | key: int);
      component store KEEPS {
        table age(g: int) init (0) keep max(g);
        table data(key: int, age: int);
        age(g)        :- raise(_, _, g).
        done@c(id, g) :~ raise(c, id, _), age(g).
        data(k, g)    :+ put(_, _, k, g), age(g).
        done@c(id, g) :~ put(c, id, _, _), age(g).
        MORE
      }
      component other {
        table seen(x: int);
        seen(x) :- note(x).
        seen(k) :- keys(_ | k).
      }
      """;
  private static final Step PARTITION =
      Step.partitioning(
          "co-hash-partitioning", "store", new TreeMap<>(Map.of("data", List.of("key"))), 3);

  /** Adds rules to the store, whose ids begin at r5. */
  private static RewriteTrial store(String more) {
    return RewriteTrial.of(ACCEPTOR.replace("KEEPS", "keeps age, data").replace("MORE", more));
  }

  private static Step move(String... more) {
    return Step.moving(
        "joint-decoupling",
        "store",
        Stream.concat(Stream.of("r1", "r2"), Stream.of(more)).toList(),
        "up");
  }

  private static Step divide(Step step, String... rules) {
    return step.withLinks(new Step.Links(List.of(rules), List.of(), List.of()));
  }

  private static Step push(Step step, String... events) {
    return step.withLinks(new Step.Links(step.links().divided(), List.of(events), List.of()));
  }

  private static Step broadcast(Step step, String arrival) {
    return step.withKeys(new TreeMap<>(Map.of(arrival, List.of())));
  }

  private static Gate gate(RewriteTrial trial) {
    return trial.placement().gates().getFirst();
  }

  private static void assertSameOutcome(RewriteTrial trial) {
    trial
        .apply(PARTITION)
        .assertSameOutcome(
            List.of(call(0, "put", 1, 1, 0), call(0, "put", 2, 2, 0)),
            List.of(call(0, "put", 3, 3, 4)),
            List.of(call(0, "raise", 4, 2)),
            List.of(call(0, "put", 5, 4, 4), call(0, "put", 6, 5, 4)));
  }

  @Test
  void aKeyedArrivalMayWriteToTheCoordinator() {
    RewriteTrial trial = store("age(g) :- put(_, _, _, g).").apply(divide(move("r5"), "r5"));
    assertEquals(Set.of("up::age'up1"), gate(trial).links().up());
    assertEquals(Set.of("up::age'kept::store", "up::age'top"), gate(trial).channels());
    assertEquals(2, LinkLevels.of(trial.placement(), gate(trial)).orElseThrow().count());
    assertSameOutcome(trial);
  }

  @Test
  void aWriteIsFilteredOnlyIfTheRowCannotVanish() {
    Map<String, Boolean> filtered =
        Map.of(
            "table t(x: int); t(g) :+ put(_, _, _, g).", true,
            "table t(x: int) until raise(_, _, x); t(g) :- put(_, _, _, g).", true,
            "table t(x: int) until raise(_, _, x); t(g) :+ put(_, _, _, g).", false,
            "table t(x: int); t(g) :- put(_, _, _, g). forget t(x) :- age(g), x < g.", false);
    filtered.forEach((rules, isFiltered) ->
        assertEquals(
            isFiltered,
            gate(store(rules).apply(divide(move("r5"), "r5")))
                .channels()
                .contains("up::t'kept::store"),
            rules));
  }

  @Test
  void aWriteThatBreaksATiePassesTheFilter() {
    for (String column : List.of("k", "-k")) {
      String rules =
          """
          table t(a: int, g: int, x: int) key (a) keep max(g);
          t(0, g, %s) :- put(_, _, k, g).
          done@c(id, x) :~ raise(c, id, _), t(_, _, x).
          """
              .formatted(column);
      store(rules)
          .apply(divide(move("r5", "r6"), "r5"))
          .apply(PARTITION)
          .assertSameOutcome(
              List.of(call(0, "put", 1, 3, 4)),
              List.of(call(0, "put", 2, 5, 4)),
              List.of(call(0, "raise", 3, 0)));
    }
  }

  @Test
  void theCoordinatorAssemblesMessagesAndAggregatesAcrossKeys() {
    for (String head :
        List.of("keys@o(g | k)", "note@o(count(k))", "note@o(count(*))", "note@o(g)")) {
      assertSameOutcome(
          store(head + " :~ raise(_, _, g), data(k, _), other(o).")
              .apply(broadcast(divide(move("r5"), "r5"), "raise")));
    }
    assertEquals(
        "links",
        store("note@o(sum(n)) :~ data(k, _), n = k + 1, other(o).")
            .refusedCondition(divide(move("r5"), "r5")));
  }

  @Test
  void theCoordinatorMayReadAWholeRelation() {
    RewriteTrial trial =
        store("note@o(g) :~ raise(_, _, g), !data(_, g), other(o).").apply(move("r5"));
    assertEquals(Set.of("up::data'up"), gate(trial).links().up());
    assertSameOutcome(trial);
  }

  @Test
  void noRecursionWithinATickPassesThroughALink() {
    String reach =
        "next(g) :- raise(_, _, g). next(g) :- data(k, g), next(k). note@o(g) :~ next(g), other(o).";
    assertEquals("links", store(reach).refusedCondition(divide(move("r5", "r6", "r7"), "r6")));
  }

  @Test
  void aRelationHasOneHome() {
    assertEquals("links", store("data(g, g) :+ raise(_, _, g).").refusedCondition(move("r5")));
    assertSameOutcome(store("data(g, g) :+ raise(_, _, g).").apply(divide(move(), "r5")));
    assertEquals(
        "links",
        store("w(g) :- raise(_, _, g). w(g) :- put(_, _, _, g). age(g) :- w(g).")
            .refusedCondition(move("r5", "r7")));
  }

  @Test
  void forgettingChangesNoLink() {
    String rules =
        "note@o(count(k)) :~ t(k), other(o). table t(k: int); t(k) :- put(_, _, k, _). forget t(k) :- age(g), k < g.";
    assertEquals("links", store(rules).refusedCondition(divide(move("r5"), "r5")));
  }

  @Test
  void aKeyedTimerStaysWithItsRows() {
    String rules = "timer late(k) 1s after data(k, _); age(g + 1) :+ late(_), age(g).";
    assertEquals("S10", store(rules).refusedCondition(move("r5")));
    assertSameOutcome(store(rules.replace("g + 1", "g")).apply(divide(move("r5"), "r5")));
  }

  @Test
  void anOwnArrivalMustNotSendWhatAnotherPartitionSendsInTheSameStep() {
    String rules =
        "age(g) :- put(_, _, _, g). note@o(k) :~ data(k, g), age(g),"
            + " other(o). note@o(%s) :~ put(_, _, k, g), other(o).";
    Step step = divide(move("r5"), "r5");
    assertEquals("S1", store(rules.formatted("g")).apply(step).refusedCondition(PARTITION));
    store(rules.formatted("k")).apply(step).apply(PARTITION);
  }

  @Test
  void aReplayGetsTheTablesThatItReads() {
    RewriteTrial trial =
        store("data(k, g) :+ raise(_, _, k), age(g).").apply(push(move(), "raise"));
    assertEquals(Set.of("up::age'top", "up::raise"), gate(trial).logged());
    assertEquals(Set.of(), gate(trial).links().guarded());
    assertSameOutcome(trial);
  }

  @Test
  void pushedRowsMustNotReachWhatAReplayCannotDerive() {
    String rules =
        "table busy(key: int); busy(k) :+ put(_, _, k, _). data(k, 9) :+ raise(_, _, k), !busy(k).";
    RewriteTrial trial = store(rules).apply(push(move(), "raise"));
    assertEquals(Set.of("data"), gate(trial).links().guarded());
    assertFalse(gate(trial).isLogged());
  }

  @Test
  void pushedRowsMustNotReachARelationThatMayChangeForEver() {
    String rules =
        "up(k, 0) :- raise(_, _, k). up(k, n + 1) :+ up(k, n), n < 3. note@o(k) :~ up(k, 3), other(o).";
    assertEquals(Set.of("up"), gate(store(rules).apply(push(move(), "raise"))).links().guarded());
  }

  @Test
  void theClockIsNoOwnArrival() {
    String rules =
        "seen(k) :- raise(_, _, g), data(k, g), self::clock(_, _). note@o(count(k)) :~ seen(k), other(o).";
    assertEquals(
        "group", store(rules).apply(broadcast(move(), "raise")).refusedCondition(PARTITION));
    assertEquals(
        "key",
        store(rules.replace("seen(k) :-", "seen(g) :-"))
            .apply(broadcast(move(), "raise"))
            .refusedCondition(PARTITION));
  }

  @Test
  void onlyEventsArePushed() {
    assertEquals("step", store("").refusedCondition(push(move(), "age'top")));
  }
}

package dev.dedalus.rewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The conditions of the monotone decouplings on relations that have more than one role. */
class MonotoneCrossingTest {
  /** The unoptimized node inserts both votes in one step, so it never sees the count 1. */
  private static final String COUNTER =
      """
      program counter;
      request go(id: int) -> total;
      reply total(id: int, n: int);
      component server {
        table vote(c: client, id: int, a: int);
        table seen(c: client, id: int, n: int);
        vote(c, id, 1) :- go(c, id).
        vote(c, id, 2) :- go(c, id).
        votes(c, id, count(a)) :- vote(c, id, a).
        seen(c, id, n) :- votes(c, id, n).
        total@c(id, n) :~ seen(c, id, n).
      }
      """;

  private static final Step MOVE_COUNT =
      Step.moving("both-monotone-decoupling", "server", List.of("r3"), "counting");

  private static final String NOTES =
      """
      program notes;
      request add(id: int, x: int);
      request ping(id: int, x: int);
      channel note(kind: int, x: int);
      component server {
        table added(x: int);
        added(x) :- add(_, _, x).
        event(1, x) :- new added(x).
        note@p(k, x) :~ event(k, x), sink(p).
        OTHER_RULE
      }
      component sink {
        table noted(x: int);
        noted(x) :- note(_, x).
      }
      """;

  @Test
  void oneHalfMayNotUseTheExactValueOfTheOtherHalfsAggregate() {
    assertEquals("monotone: votes(c, id, n)", RewriteTrial.of(COUNTER).refusal(MOVE_COUNT));
  }

  @Test
  void oneHalfMayCompareTheOtherHalfsAggregateWithAThreshold() {
    String threshold =
        COUNTER.replace(
            "seen(c, id, n) :- votes(c, id, n).", "seen(c, id, 2) :- votes(c, id, n), n >= 2.");
    assertEquals(
        List.of("votes"), RewriteTrial.of(threshold).apply(MOVE_COUNT).claims().get("returned"));
  }

  /** The new part would retain each ping, and a later equal ping would have no effect. */
  @Test
  void aRelationOfNewRowsMayNotAlsoHoldForwardedEvents() {
    assertEquals(
        "persistence: event(k, x)",
        RewriteTrial.of(NOTES.replace("OTHER_RULE", "event(2, x) :- ping(_, _, x)."))
            .refusal(
                Step.moving(
                    "monotone-decoupling", "server", List.of("r1", "r2", "r3"), "notifying")));
  }

  @Test
  void aRelationOfNewRowsMayNotExposeAnAggregate() {
    String counting =
        """
        event(2, count(x)) :- pinged(x).
        table pinged(x: int);
        pinged(x) :- ping(_, _, x).
        """;
    assertEquals(
        "monotone: event(k, x)",
        RewriteTrial.of(NOTES.replace("OTHER_RULE", counting))
            .refusal(
                Step.moving(
                    "monotone-decoupling",
                    "server",
                    List.of("r1", "r2", "r3", "r4"),
                    "notifying")));
  }
}

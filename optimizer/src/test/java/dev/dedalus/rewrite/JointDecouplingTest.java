package dev.dedalus.rewrite;

import static dev.dedalus.rewrite.RewriteTrial.call;
import static dev.dedalus.rewrite.RewriteTrial.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The joint decoupling, and keyless events. The checker judges every step too. */
class JointDecouplingTest {
  private static final String MARKS =
      """
      program marks;
      request elect(id: int, epoch: int) -> done;
      request ack(id: int, part: int, epoch: int, end: int) -> done;
      reply done(id: int, n: int);
      channel note(x: int);
      channel hint(x: int);
      component leader {
        table epoch(e: int) init (0) keep max(e);
        table match(part: int, at: (int, int)) key (part) keep max(at);
        table mark(part: int, n: int) key (part) keep max(n);
        epoch(e)         :- elect(_, _, e).
        done@c(id, 0)    :~ elect(c, id, _).
        match(p, (e, n)) :- ack(_, _, p, e, n).
        mark(p, n)       :+ match(p, (e, n)), epoch(e).
        done@c(id, n)    :~ ack(c, id, p, _, _), mark(p, n else 0).
        MORE
      }
      component other { hint@l(x) :~ note(x), leader(l). }
      """;
  private static final Step PARTITION =
      Step.partitioning("co-hash-partitioning", "leader", keys(), 3);

  /** Adds rules to the leader, whose ids begin at r7. */
  private static RewriteTrial marks(String more) {
    return RewriteTrial.of(MARKS.replace("MORE", more));
  }

  private static Step move(String... more) {
    List<String> rules = new ArrayList<>(List.of("r1", "r2"));
    rules.addAll(List.of(more));
    return Step.moving("joint-decoupling", "leader", rules, "coordinator");
  }

  private static boolean hasBarriers(RewriteTrial trial) {
    return trial.placement().hasBarriers(trial.placement().gates().getFirst());
  }

  @Test
  void anEpochMayChangeDurableRowsOfEveryPartition() {
    Step keyed = Step.moving("keyed-decoupling", "leader", List.of("r1", "r2"), "coordinator");
    assertEquals("keeps", marks("").refusedCondition(keyed));
    RewriteTrial trial = marks("").apply(move());
    assertEquals(List.of("coordinator::epoch'top"), trial.claims().get("broadcast"));
    assertFalse(hasBarriers(trial));
    trial
        .apply(PARTITION)
        .assertSameOutcome(
            List.of(call(0, "ack", 1, 1, 2, 7), call(0, "ack", 2, 2, 2, 8)),
            List.of(call(0, "elect", 3, 2)),
            List.of(call(0, "ack", 4, 1, 0, 0), call(0, "ack", 5, 2, 0, 0)));
  }

  @Test
  void onlyOneHalfMaySendAMessage() {
    String rules =
        "note@o(e) :~ elect(_, _, e), other(o). note@o(e) :~ mark(_, _), epoch(e), other(o).";
    assertEquals("S1", marks(rules).refusedCondition(move("r7")));
  }

  @Test
  void onlyElapsedNeedsBarriers() {
    String stamp = "mark(p, t) :+ ack(_, _, p, _, _), self::clock(%s).";
    assertFalse(hasBarriers(marks(stamp.formatted("t, _")).apply(move()).apply(PARTITION)));
    assertTrue(hasBarriers(marks(stamp.formatted("_, t")).apply(move()).apply(PARTITION)));
    assertTrue(
        hasBarriers(marks("epoch(t) :- elect(_, _, 0), self::clock(_, t).").apply(move("r7"))));
  }

  @Test
  void bothHalvesMayReadTheClock() {
    String rules =
        "epoch(t) :- elect(_, _, 0), self::clock(t, _). mark(p, t) :+ ack(_, _, p, _, _), self::clock(t, _).";
    RewriteTrial trial = marks(rules).apply(move("r7"));
    assertEquals(List.of(), trial.claims().get("shared"));
    trial.apply(PARTITION);
  }

  @Test
  void theClockAloneMustHaveNoEffect() {
    String view = "early() :- epoch(e), self::clock(_, t), t < e.";
    assertEquals(
        "clock", marks(view + "mark(p, 0) :+ match(p, _), !early().").refusedCondition(move()));
    String guarded = view + "mark(p, 0) :+ ack(_, _, p, _, _), early().";
    marks(guarded).apply(move()).apply(PARTITION);
    // The coordinator does not take the partitions' steps, so it cannot derive the view for them.
    assertEquals("clock", marks(guarded).refusedCondition(move("r7")));
  }

  @Test
  void partitionsReadTheCoordinatorsIncarnation() {
    RewriteTrial trial = marks("mark(p, i) :+ match(p, _), incarnation(i).").apply(move());
    assertEquals(List.of("incarnation"), trial.claims().get("shared"));
    assertFalse(trial.apply(PARTITION).placement().part("leader").reads("incarnation"));
  }

  @Test
  void aFailedStepBelongsToOneProcess() {
    assertEquals(
        "S7", marks("mark(p, 0) :+ match(p, _), self::failed().").refusedCondition(move()));
  }

  @Test
  void aNodeThatStartsBlankIsRefused() {
    String blank =
        MARKS
            .replace("component leader", "component leader[3] survives 1 ready up")
            .replace("-> done", "to any leader -> done")
            .replace("MORE", "up() :- epoch(_). recovers from peers;");
    assertEquals("keeps", RewriteTrial.of(blank).refusedCondition(move("r7")));
  }

  @Test
  void anArrivalWithoutTheKeyCanGoToAllPartitions() {
    String scan = "mark(p, x) :+ hint(x), match(p, _), x > 0.";
    assertEquals("key", marks(scan).apply(move()).refusedCondition(PARTITION));
    RewriteTrial trial =
        marks(scan).apply(move().withKeys(new TreeMap<>(Map.of("hint", List.of()))));
    assertEquals(List.of("hint"), trial.claims().get("shared"));
    trial.apply(PARTITION);
  }

  @Test
  void aMessageOfAJointStepContainsTheKey() {
    String tell = "note@o(%s) :~ mark(p, e), epoch(e), other(o).";
    assertEquals("S1", marks(tell.formatted("e")).apply(move()).refusedCondition(PARTITION));
    marks(tell.formatted("p")).apply(move()).apply(PARTITION);
  }

  @Test
  void anEventOfAPartitionsOwnStepMayDropTheKey() {
    String count = "seen(n) :- %s, mark(p, n). note@o(count(n)) :~ seen(n), other(o).";
    marks(count.formatted("ack(_, _, p, _, _)")).apply(move()).apply(PARTITION);
    // Several partitions derive the event in one step, or it outlasts the step.
    for (String trigger : List.of("elect(_, _, p)", "match(p, _)")) {
      assertEquals(
          "key", marks(count.formatted(trigger)).apply(move()).refusedCondition(PARTITION));
    }
  }

  @Test
  void aKeylessEventNeitherMeetsKeyedRowsNorIsRetained() {
    String event = "seen(n) :- ack(_, _, p, _, _), mark(p, n).";
    for (String reader :
        List.of(
            "note@o(p) :~ seen(n), mark(p, n), other(o).",
            "table all(n: int); all(n) :+ seen(n). note@o(n) :~ all(n), other(o).")) {
      assertEquals("key", marks(event + reader).apply(move()).refusedCondition(PARTITION));
    }
  }
}

package dev.dedalus.rewrite;

import static dev.dedalus.rewrite.RewriteTrial.call;
import static dev.dedalus.rewrite.RewriteTrial.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The keyed decoupling, and the partitionings behind its gate. The checker judges every step too.
 */
class KeyedDecouplingTest {
  private static final String NUMBERED =
      """
      program numbered;
      request go(id: int, x: int) -> done;
      reply done(id: int, n: int);
      channel ask(slot: int);
      channel vote(from: node, slot: int);
      channel hint(slot: int);
      component leader {
        table counter(n: int) init (0) keep max(n);
        turn(c, id, x, index())    :- go(c, id, x).
        begin(n + i + 1, c, id, x) :- turn(c, id, x, i), counter(n).
        counter(s)                 :+ begin(s, _, _, _).

        table open(slot: int, c: client, id: int, x: int) until chosen(slot);
        table votes(slot: int, from: node) until chosen(slot);
        open(s, c, id, x)  :- begin(s, c, id, x).
        ask@v(s)           :~ begin(s, _, _, _), voter(v).
        votes(s, v)        :- vote(v, s), open(s, _, _, _).
        tally(s, count(v)) :- votes(s, v).
        chosen(s)          :- tally(s, n), n >= 2.
        done@c(id, x)      :~ chosen(s), open(s, c, id, x).
        MORE
      }
      component voter[2] {
        vote@l(me, s) :~ ask(s), leader(l), self(me).
      }
      """;

  /** Adds rules to the leader, whose ids begin at r10. */
  private static RewriteTrial numbered(String more) {
    return RewriteTrial.of(
        NUMBERED.replace("MORE", more)
            + (more.contains("get(") ? "request get(id: int, slot: int) -> done;" : "")
            + (more.contains("note@") ? "reply note(n: int);" : ""));
  }

  /** Moves the counter, and some more rules. */
  private static Step move(String... more) {
    List<String> rules = new ArrayList<>(List.of("r1", "r2", "r3"));
    rules.addAll(List.of(more));
    return Step.moving("keyed-decoupling", "leader", rules, "sequencer");
  }

  private static Step partition(String... keys) {
    return Step.partitioning("co-hash-partitioning", "leader", keys(keys), 3);
  }

  private static Gate gate(RewriteTrial trial) {
    return trial.placement().gates().getFirst();
  }

  @Test
  void aCounterMovesBeforePartitions() {
    RewriteTrial trial =
        numbered("timer late(s) 1s after open(s, _, _, _); ask@v(s) :~ late(s), voter(v).")
            .apply(move());
    assertEquals(
        "{broadcast=[], forwarded=[begin], logged=[sequencer::begin],"
            + " moved=[r1, r2, r3, table counter, table counter 2, table counter 3],"
            + " redirected=[go], shared=[]}",
        trial.claims().toString());
    assertEquals(3, trial.apply(partition()).placement().part("leader").partitions());
  }

  @Test
  void clientsSeeTheSameReplies() {
    assertEquals(
        3,
        numbered("")
            .apply(move())
            .apply(partition())
            .assertSameOutcome(
                List.of(call(1, "go", 1, 7), call(2, "go", 1, 8)), List.of(call(1, "go", 2, 9)))
            .size());
  }

  @Test
  void nothingIsLoggedWithoutWals() {
    assertEquals(Set.of(), gate(numbered("").ephemeral().apply(move())).logged());
  }

  @ParameterizedTest
  @CsvSource({
    "threepc, coordinator, r1 r2 r3, co-hash-partitioning, sequencer::begin",
    "caspaxos, proposer, r1 r2 r3 r4, co-hash-partitioning, ''",
    "bracha, peer, r1 r2 r3, watermark-partitioning, sequencer::begin"
  })
  void publishedProtocols(
      String name, String part, String rules, String partitioning, String logged)
      throws IOException {
    RewriteTrial trial =
        RewriteTrial.of(Files.readString(Path.of("corpus", name + ".ded")))
            .apply(Step.moving("keyed-decoupling", part, List.of(rules.split(" ")), "sequencer"))
            .apply(Step.partitioning(partitioning, part, keys(), 3));
    assertEquals(logged, String.join(" ", gate(trial).logged()));
  }

  @Test
  void theMovedRulesReadNothingOfTheOthers() {
    assertEquals(
        "independence: open(s, _, _, _)",
        numbered("counter(s) :+ open(s, _, _, _).").refusal(move("r10")));
    String hinted = "counter(s) :+ hint(s). hint@me(s) :~ chosen(s), self(me).";
    assertEquals("independence: hint(s)", numbered(hinted).refusal(move("r10")));
  }

  @Test
  void theMovedRulesMaySendToTheOthers() {
    numbered("hint@me(s) :~ begin(s, _, _, _), self(me). chosen(s) :- hint(s).").apply(move("r10"));
  }

  @Test
  void theHalvesShareOnlyReplies() {
    assertEquals(
        "S1: ask@v(s)", numbered("ask@v(s) :~ begin(s, _, _, 0), voter(v).").refusal(move("r10")));
    numbered("done@c(id, 0) :~ go(c, id, 0).").apply(move("r10"));
  }

  @Test
  void somethingMustCross() {
    String apart = "done@c(id, s) :~ get(c, id, s).";
    assertEquals(
        "step: ",
        numbered(apart).refusal(Step.moving("keyed-decoupling", "leader", List.of("r10"), "echo")));
  }

  @Test
  void aKeyedTimerStaysWithItsRows() {
    String timed = "timer stuck(n) 1s after counter(n); ask@v(n) :~ stuck(n), voter(v).";
    assertEquals("S10: stuck(n)", numbered(timed).refusal(move()));
    numbered(timed.replace("ask@v", "hint@v")).apply(move("r10"));
  }

  @Test
  void onlyOneHalfLearnsOfAStop() {
    String stopping =
        """
        hint@v(0) :~ self::stopping(), voter(v).
        ask@v(s)  :~ self::stopping(), open(s, _, _, _), voter(v).
        """;
    assertEquals("S10: self::stopping()", numbered(stopping).refusal(move("r10")));
    assertEquals("S10: self::stopping()", numbered(stopping).apply(move()).refusal(partition()));
  }

  @Test
  void aPeriodicTimerReachesEveryPartitionThroughTheGate() {
    RewriteTrial trial =
        numbered("timer beat every 1s; ask@v(s) :~ beat(), open(s, _, _, _), voter(v).")
            .apply(move());
    assertEquals(List.of("beat"), trial.claims().get("shared"));
    assertEquals(Set.of("sequencer::beat"), gate(trial.apply(partition())).broadcast());
  }

  @Test
  void anArrivalOfBothHalvesPassesTheGate() {
    RewriteTrial trial =
        numbered("counter(s) :+ hint(s). chosen(s) :- hint(s).").apply(move("r10"));
    assertEquals(List.of("hint"), trial.claims().get("shared"));
    assertEquals(
        Set.of("sequencer::begin", "sequencer::hint"), gate(trial.apply(partition())).logged());
  }

  @Test
  void onlyTheMovedRulesReadTheClock() {
    String stamped =
        """
        stamp(s, t)    :- begin(s, _, _, _), self::clock(t, _).
        done@c(id, t)  :~ stamp(s, t), open(s, c, id, _).
        """;
    assertEquals("clock: stamp(s, t)", numbered(stamped).refusal(move()));
    numbered(stamped).apply(move("r10")).apply(partition());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "counter(t) :+ self::clock(t, _).",
        "hint@v(t) :~ self::clock(t, _), voter(v).",
        "now(t) :- self::clock(t, _). done@c(id, t) :~ get(c, id, _), now(t).",
        "idle(n) :- counter(n), !self::clock(_, _). done@c(id, n) :~ get(c, id, _), idle(n).",
        "table old(n: int); old(n) :- go(_, _, n). forget old(n) :- self::clock(t, _), t > n.",
        "counter(0) :+ go(_, _, _), self::full()."
      })
  void theClockAloneHasNoEffectAndSignalsStay(String rules) {
    assertEquals("clock", numbered(rules).refusedCondition(move("r10")));
  }

  @Test
  void tablesAreBroadcastAndNeedNoKey() {
    RewriteTrial trial =
        numbered(
                "next(n + 1) :- counter(n). done@c(id, n) :~ get(c, id, s), next(n), !open(s, _, _, _).")
            .apply(move())
            .apply(partition());
    assertEquals(Set.of("sequencer::counter'top"), gate(trial).broadcast());
    trial.assertSameOutcome(
        List.of(call(1, "go", 1, 7)), List.of(call(1, "get", 2, 5), call(1, "get", 3, 6)));
  }

  @Test
  void aStepCanBroadcastAnEvent() {
    String reset = "reset(x) :- go(_, _, x), x < 0. chosen(s) :- reset(_), open(s, _, _, _).";
    assertEquals(
        "key", numbered(reset).apply(move("r10")).refusedCondition(partition("open=slot")));
    RewriteTrial trial = numbered(reset).apply(move("r10").withKeys(keys("reset")));
    assertEquals(Set.of("sequencer::reset"), gate(trial.apply(partition("open=slot"))).broadcast());
    assertEquals("step: ", numbered(reset).refusal(move("r10").withKeys(keys("reset=#1"))));
    assertEquals("step: ", numbered(reset).refusal(move("r10").withKeys(keys("turn"))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "last(n) :+ counter(n). done@c(id, n) :~ get(c, id, _), last(n).",
        "hint@v(n) :~ counter(n), voter(v).",
        "chosen(n - 9) :- counter(n)."
      })
  void broadcastRowsAloneMayNotBeRetainedOrSent(String rules) {
    assertEquals(
        "pinned",
        numbered(rules)
            .ephemeral()
            .apply(move())
            .refusedKeys(partition(), numbered("").apply(move())));
  }

  @Test
  void aMessageOfABatchContainsTheKey() {
    RewriteTrial sound = numbered("").apply(move());
    for (String rules :
        List.of(
            "hint@v(x) :~ begin(_, _, _, x), voter(v).",
            "note@c(x) :~ begin(_, c, _, x).",
            "hint@v(x) :~ open(_, _, _, x), counter(x), voter(v).")) {
      assertEquals(
          "S1", numbered(rules).ephemeral().apply(move()).refusedKeys(partition(), sound), rules);
    }
    numbered("hint@v(0) :~ vote(v, _).").apply(move()).apply(partition());
    numbered("done@c(id, 0) :~ begin(_, c, id, _).").apply(move()).apply(partition());
  }

  @Test
  void aReplyIsStillGroupedByTheKey() {
    assertEquals(
        "group",
        numbered("done@c(id, count(s)) :~ begin(s, c, id, _).")
            .apply(move())
            .refusedKeys(partition(), numbered("").apply(move())));
  }

  @Test
  void aLocalWatermarkBesideABroadcastRegister() {
    RewriteTrial trial =
        numbered(
                """
                table page(slot: int);
                table highest(slot: int) keep max(slot);
                page(s)    :- begin(s, _, _, _).
                highest(s) :- begin(s, _, _, _).
                forget page(s) :- highest(h), counter(n), s < h - 5, s < n - 9.
                """)
            .apply(move())
            .apply(Step.partitioning("watermark-partitioning", "leader", keys(), 3));
    assertEquals(List.of("highest"), trial.claims().get("watermarks"));
  }

  @Test
  void onlyKeysPartitionAndOnlyBehindTheGate() {
    RewriteTrial trial = numbered("").apply(move());
    for (Step step :
        List.of(
            Step.partitioning("co-hash-partitioning", "sequencer", keys(), 2),
            Step.partitioning("partial-partitioning", "leader", keys(), 2),
            Step.partitioning("any-partitioning", "leader", keys(), 2),
            Step.moving("functional-decoupling", "leader", List.of("r5"), "proxy"))) {
      assertEquals("step", trial.refusedCondition(step), step::toString);
    }
  }
}

package dev.dedalus.equivalence.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.equivalence.CarelessRewrites;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The comparison catches a gate without its barrier or its log, and violations of {@code keeps}. */
class GateOracleTest {
  private static final int RUNS_MAX = 4_000;
  private static final int SOUND_RUNS = 100;

  /** The rules r1 to r3 number requests, and r4 reads the rows that the remaining rules store. */
  private static Placement unsplit(String keeps, String rules) {
    return Placement.asWritten(
        Programs.checked(
                """
                program p;
                request go(id: int) -> done;
                request get(id: int) -> done;
                reply done(id: int, n: int);
                component a keeps %s {
                  table counter(n: int) init (0) keep max(n);
                  table seen(n: int) init (0) keep max(n);
                  mark(n + 1)   :- go(_, _), counter(n).
                  counter(n)   :+ mark(n).
                  done@c(id, n) :~ go(c, id), mark(n).
                  done@c(id, n) :~ get(c, id), seen(n).
                  %s
                }
                """
                    .formatted(keeps, rules))
            .logged());
  }

  private static Step upstream(String rewrite) {
    return Step.moving(rewrite, "a", List.of("r1", "r2", "r3"), "front");
  }

  private static Placement keyed(String keeps) {
    Replay.Result outcome = Replay.start(unsplit(keeps, "seen(n) :- mark(n).").program()).then(upstream("keyed-decoupling"));
    return ((Replay.Followed) outcome).replay().placement();
  }

  private static void assertCaught(Placement plan) {
    assertTrue(OracleTest.differingRun(plan, RUNS_MAX).isPresent());
  }

  private static void assertRefusedAndCaught(Placement unsplit, Step step) {
    assertEquals(
        Optional.of(step.rewrite() + ": keeps"), CarelessRewrites.condition(unsplit, step));
    assertCaught(CarelessRewrites.apply(unsplit, step).orElseThrow());
  }

  @Test
  void aMissingBarrier() {
    Placement sound = keyed("nothing");
    assertEquals(Optional.empty(), OracleTest.differingRun(sound, SOUND_RUNS));
    Gate gate = sound.gates().getFirst();
    assertCaught(sound.withGates(List.of(new Gate(gate.from(), gate.to(), gate.channels(), Gate.Delivery.ORDERED))));
  }

  @Test
  void aMissingLog() {
    Placement sound = keyed("counter, seen");
    assertEquals(Optional.empty(), OracleTest.differingRun(sound, SOUND_RUNS));
    Gate gate = sound.gates().getFirst();
    assertCaught(sound.withGates(List.of(gate.with(gate.broadcast(), new TreeSet<>()))));
  }

  @Test
  void anEventAtAnAcknowledgedGate() {
    assertRefusedAndCaught(unsplit("counter, seen", "seen(n) :- mark(n)."), upstream("asymmetric-decoupling"));
  }

  @Test
  void anEventAtAnOrderedGate() {
    assertRefusedAndCaught(
        unsplit("seen", "seen(n) :- mark(n)."),
        Step.moving("state-machine-decoupling", "a", List.of("r4", "r5"), "back"));
  }

  @Test
  void aTableOfTheGate() {
    assertRefusedAndCaught(unsplit("seen", "seen(n) :- counter(n)."), upstream("keyed-decoupling"));
  }

  @Test
  void aVolatileTable() {
    assertRefusedAndCaught(
        unsplit("seen", "table armed(); armed() :+ mark(_). seen(n) :- mark(n), armed()."),
        upstream("keyed-decoupling"));
  }

  @Test
  void theIncarnation() {
    assertRefusedAndCaught(
        unsplit("seen", "seen(i) :- mark(_), incarnation(i)."), upstream("keyed-decoupling"));
  }
}

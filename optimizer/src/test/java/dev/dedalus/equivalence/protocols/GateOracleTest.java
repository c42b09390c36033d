package dev.dedalus.equivalence.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.equivalence.CarelessRewrites;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The comparison catches a gate without its barrier or its log, and violations of {@code keeps}.
 */
class GateOracleTest {
  private static final int RUNS_MAX = 400;
  private static final int SOUND_RUNS = 30;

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
    Replay.Result outcome =
        Replay.start(unsplit(keeps, "seen(n) :- mark(n).").program())
            .then(upstream("keyed-decoupling"));
    return ((Replay.Followed) outcome).replay().placement();
  }

  private static void assertCaught(Placement plan) {
    assertTrue(differs(plan, RUNS_MAX));
  }

  private static boolean differs(Placement plan, int runs) {
    return IntStream.range(0, runs)
        .mapToObj(seed -> GatedProtocolsTest.run(plan, seed))
        .anyMatch(
            run -> Oracle.judge(plan.program(), run, Oracle.MOMENTS_MAX) == Oracle.Verdict.DIFFERS);
  }

  private static void assertRefusedAndCaught(Placement unsplit, Step step) {
    assertEquals(
        Optional.of(step.rewrite() + ": keeps"), CarelessRewrites.condition(unsplit, step));
    assertCaught(CarelessRewrites.apply(unsplit, step).orElseThrow());
  }

  @Test
  void aMissingBarrier() {
    Placement sound = keyed("nothing");
    assertFalse(differs(sound, SOUND_RUNS));
    Gate gate = sound.gates().getFirst();
    assertCaught(
        sound.withGates(
            List.of(new Gate(gate.from(), gate.to(), gate.channels(), Gate.Delivery.ORDERED))));
  }

  @Test
  void aMissingLog() {
    Placement sound = keyed("counter, seen");
    assertFalse(differs(sound, SOUND_RUNS));
    Gate gate = sound.gates().getFirst();
    assertCaught(sound.withGates(List.of(gate.with(gate.broadcast(), new TreeSet<>()))));
  }

  @Test
  void anEventAtAnAcknowledgedGate() {
    assertRefusedAndCaught(
        unsplit("counter, seen", "seen(n) :- mark(n)."), upstream("asymmetric-decoupling"));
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

  /** The condition is conservative, so many of these plans happen to be correct. */
  @Test
  @Tag("slow-protocols")
  void randomViolations() {
    List<Placement> violations =
        LongStream.range(0, 150)
            .mapToObj(GateOracleTest::violation)
            .flatMap(Optional::stream)
            .toList();
    long caught =
        violations.stream().filter(plan -> differs(plan, RandomProtocolsTest.RUNS)).count();
    System.err.printf("%d of %d plans that violate `keeps` differ%n", caught, violations.size());
    assertTrue(20 * caught > violations.size());
  }

  private static Optional<Placement> violation(long seed) {
    return CertificateChecker.compile(LayeredText.of(seed), Map.of())
        .map(Placement::asWritten)
        .flatMap(base ->
            GateKind.KEYED.cuts(base, base.parts().getFirst(), new SplittableRandom(seed)).stream()
                .filter(step ->
                    CarelessRewrites.condition(base, step)
                        .equals(Optional.of("keyed-decoupling: keeps")))
                .findFirst()
                .flatMap(step -> CarelessRewrites.apply(base, step)));
  }

  @Test
  void theIncarnation() {
    assertRefusedAndCaught(
        unsplit("seen", "seen(i) :- mark(_), incarnation(i)."), upstream("keyed-decoupling"));
  }
}

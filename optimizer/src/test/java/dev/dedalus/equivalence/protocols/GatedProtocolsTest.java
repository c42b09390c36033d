package dev.dedalus.equivalence.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.certificate.Certificates;
import dev.dedalus.equivalence.ConstructProgramText;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random programs with each {@link GateKind} are certified, and agree with the unsplit program
 * under crashes. {@code -Dgated.first=N -Dgated.seeds=M} selects other programs.
 */
class GatedProtocolsTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("gated", 0, 500).withQuickCount(6).withDatedCount(20);
  private static final int PROGRAMS_MIN = 200;

  @ParameterizedTest
  @EnumSource
  @Tag("tier-2")
  void someSeeds(GateKind kind) {
    assertTrue(check(kind, SEEDS.quick()).programs > 0);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow-protocols")
  void allSeeds(GateKind kind) {
    for (Seeds seeds : SEEDS.slow()) {
      Totals totals = check(kind, seeds);
      if (seeds.isFull()) {
        assertTrue(totals.programs >= PROGRAMS_MIN, totals::toString);
        assertTrue(
            kind == GateKind.ORDERED || totals.partitioned >= PROGRAMS_MIN / 2, totals::toString);
        assertTrue(kind != GateKind.LOGGED || totals.interrupted >= PROGRAMS_MIN, totals::toString);
        assertTrue(totals.timers >= PROGRAMS_MIN, totals::toString);
        assertTrue(100 * totals.inconclusive.size() <= totals.agreeing, totals::toString);
      }
    }
  }

  /** Half of the seeds take the less regular rules of other generators, if they compile. */
  private static String text(long seed) {
    return Optional.of(seed)
        .filter(_ -> seed % 2 == 1)
        .map(_ -> seed % 8 == 7 ? ConstructProgramText.of(seed) : LayeredText.of(seed))
        .filter(rules -> CertificateChecker.compile(rules, Map.of()).isPresent())
        .orElseGet(() -> ProtocolText.of(seed));
  }

  private static Totals check(GateKind kind, Seeds seeds) {
    Totals totals = new Totals();
    List<Long> failed = new ArrayList<>();
    for (long seed : seeds) {
      String text =
          switch (kind) {
            case LINKED -> LinkedProgramText.of(seed, false);
            case JOINT -> seed % 3 > 0 ? FailurePathText.of(seed, false) : text(seed);
            default -> text(seed);
          };
      try {
        kind.anyPlan(Programs.checked(text).logged(), new SplittableRandom(seed))
            .ifPresent(plan -> compare(seed, plan, totals));
      } catch (RuntimeException | AssertionError failure) {
        System.err.printf("Seed %d has failed:%n%s%n", seed, text);
        failure.printStackTrace(System.err);
        failed.add(seed);
      }
    }
    System.err.printf("%s: %s%n", kind, totals);
    assertEquals(List.of(), failed, "failed seeds");
    return totals;
  }

  private static void compare(long seed, Replay plan, Totals totals) {
    Placement placement = plan.placement();
    Certificates.assertHolds(plan.steps(), placement);
    totals.programs++;
    totals.partitioned += plan.steps().size() - 1;
    for (int run = 0; run < RandomProtocolsTest.RUNS; run++) {
      List<Round> rounds = run(placement, seed * RandomProtocolsTest.RUNS + run);
      rounds.forEach(totals::count);
      switch (Oracle.judge(placement.program(), rounds, Oracle.MOMENTS_MAX)) {
        case AGREES -> totals.agreeing++;
        case INCONCLUSIVE -> totals.inconclusive.add(seed);
        case DIFFERS ->
            throw new AssertionError(
                "the unsplit program has no such run: %s%nsteps %s"
                    .formatted(rounds, plan.plainSteps()));
      }
    }
  }

  static List<Round> run(Placement placement, long seed) {
    return seed % 2 == 0 ? FaultyRun.of(placement, seed) : FaultyRun.stalling(placement, seed);
  }

  private static final class Totals {
    final List<Long> inconclusive = new ArrayList<>();
    int programs;
    int partitioned;
    int agreeing;
    int crashes;
    int interrupted;
    int timers;

    void count(Round round) {
      for (Round.Hint hint : round.hints()) {
        if (hint instanceof Round.Crashed crash) {
          crashes++;
          interrupted += crash.interruptsReplay() ? 1 : 0;
        }
      }
      round.inputs().forEach(input -> timers += input.isTimer() ? 1 : 0);
    }

    @Override
    public String toString() {
      return """
      %d programs, of which %d are partitioned. %d runs agree, and %d are inconclusive (seeds %s).
      They had %d timer events and %d crashes, of which %d came before the end of a replay.\
      """
          .formatted(
              programs,
              partitioned,
              agreeing,
              inconclusive.size(),
              inconclusive,
              timers,
              crashes,
              interrupted);
    }
  }
}

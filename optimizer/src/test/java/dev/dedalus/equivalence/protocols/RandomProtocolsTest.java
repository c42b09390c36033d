package dev.dedalus.equivalence.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.RewriteCatalogue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every random protocol gets a certified plan without an internal error, and runs of that plan
 * agree with the unsplit program. {@code -Dprotocols.first=N -Dprotocols.seeds=M} selects other
 * programs.
 */
class RandomProtocolsTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("protocols", 0, 2_000).withQuickSeeds(0, 1, 9, 148, 177, 396).withDatedCount(50);
  static final int RUNS = 8;
  private static final int USES_MIN = 100;
  private static final int FAILURES_MAX = 20;

  @Test
  @Tag("tier-2")
  void someSeeds() {
    check(SEEDS.quick());
  }

  @Test
  @Tag("slow-protocols")
  void allSeeds() {
    SEEDS.slow().forEach(RandomProtocolsTest::check);
  }

  private static void check(Seeds seeds) {
    Totals searched = new Totals();
    Totals arbitrary = new Totals();
    List<Long> failed = new ArrayList<>();
    for (long seed : seeds) {
      RandomProblem problem = RandomProblem.of(seed);
      try {
        check(seed, problem.plan(), searched);
        check(seed, problem.arbitraryPlan(new SplittableRandom(seed).split()), arbitrary);
      } catch (PlanFormatException | RuntimeException | AssertionError failure) {
        System.err.printf("Seed %d has failed:%n%s%n", seed, problem.text());
        failure.printStackTrace(System.err);
        failed.add(seed);
        assertTrue(failed.size() < FAILURES_MAX, "failed seeds: " + failed);
      }
    }
    System.err.printf("Plans of the search: %s%nPlans of random steps: %s", searched, arbitrary);
    assertEquals(List.of(), failed, "failed seeds");
    // An unsound plan can hide among inconclusive runs, so they must be rare.
    for (Totals totals : List.of(searched, arbitrary)) {
      assertTrue(
          !seeds.isFixed() || 100 * totals.inconclusive.size() <= totals.agreeing,
          totals::toString);
    }
    for (String rewrite : List.of("role-decoupling", "watermark-partitioning")) {
      assertTrue(!seeds.isFull() || searched.uses.getOrDefault(rewrite, 0) >= USES_MIN, rewrite);
    }
  }

  private static void check(long seed, Plan plan, Totals totals) throws PlanFormatException {
    assertEquals(List.of(), plan.internalErrors());
    assertEquals(
        new Certificate.Holds(plan.steps().size()), CertificateChecker.check(PlanJson.write(plan)));
    assertEquals(plan.hash(), PlanJson.read(PlanJson.write(plan)).hash());
    totals.programs++;
    plan.steps().stream()
        .map(step -> step.step().rewrite())
        .distinct()
        .forEach(name -> totals.uses.merge(name, 1, Integer::sum));
    // `sharded by` changes the meaning of a program, so shards have other histories.
    if (!plan.steps().isEmpty() && plan.placement().shards() == 1) {
      compare(seed, plan, totals);
    }
  }

  private static void compare(long seed, Plan plan, Totals totals) {
    totals.compared++;
    for (int run = 0; run < RUNS; run++) {
      List<Round> rounds = FaultyRun.of(plan.placement(), seed * RUNS + run);
      totals.crashes += rounds.stream().mapToInt(round -> round.crashes().size()).sum();
      totals.replies += rounds.getLast().replies().size();
      switch (Oracle.judge(plan.program(), rounds, Oracle.MOMENTS_MAX)) {
        case AGREES -> totals.agreeing++;
        case INCONCLUSIVE -> totals.inconclusive.add(seed);
        case DIFFERS ->
            throw new AssertionError(
                "the unsplit program has no such run: %s%nsteps %s"
                    .formatted(rounds, plan.steps().stream().map(AppliedStep::step).toList()));
      }
    }
  }

  private static final class Totals {
    final Map<String, Integer> uses = new LinkedHashMap<>();
    final List<Long> inconclusive = new ArrayList<>();
    int programs;
    int compared;
    int agreeing;
    int crashes;
    int replies;

    Totals() {
      RewriteCatalogue.all().forEach(rewrite -> uses.put(rewrite.name(), 0));
    }

    @Override
    public String toString() {
      return """
      %d are certified. %d were compared; the others have shards or no steps.
      %d runs agree, and %d are inconclusive (seeds %s). They had %d crashes and %d replies.
      Plans by rewrite: %s
      """
          .formatted(
              programs,
              compared,
              agreeing,
              inconclusive.size(),
              inconclusive,
              crashes,
              replies,
              uses);
    }
  }
}

package dev.dedalus.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Whatever the planner makes of random programs is certified, and clients see nothing that they
 * could not see of the program as written. {@code -Dplanned.seeds=5000} tries more programs than a
 * build does, {@code -Dplanned.first=N} begins at another one.
 */
class PlannedProgramsTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("planned", 0, 60).withQuickCount(20).withDatedCount(10);
  private static final int PODS = 30;

  /** Messages cost next to nothing: more rewrites bring something. */
  private static final MachineProfile FAST_NETWORK =
      new MachineProfile(0.1, 0.01, 0, 1, 0, 0, 0.01, 300, 1);

  private final SortedMap<String, Integer> steps = new TreeMap<>();

  @Test
  void clientsSeeNothingNew(TestReporter reporter) {
    clientsSeeNothingNew(SEEDS.quick(), reporter);
  }

  @Test
  @Tag("slow-rewrites")
  void allSeeds(TestReporter reporter) {
    for (Seeds seeds : SEEDS.slow()) {
      clientsSeeNothingNew(seeds, reporter);
    }
  }

  private void clientsSeeNothingNew(Seeds seeds, TestReporter reporter) {
    for (long seed : seeds) {
      Optional<RandomTrial> trial = RandomTrial.of(seed);
      if (trial.isPresent()) {
        check(seed, trial.get());
      }
    }
    reporter.publishEntry("steps " + steps);
    if (seeds.isFull()) {
      assertTrue(steps.size() > 3, "steps " + steps);
    }
  }

  private void check(long seed, RandomTrial trial) {
    CheckedProgram written = trial.base().program();
    // There are gates only where nothing is logged.
    CheckedProgram program = seed % 2 == 0 ? written : written.ephemeral();
    Plan plan;
    try {
      plan =
          switch (Planner.plan(
              program,
              Workload.equalShares(program),
              goals(),
              seed % 4 < 2 ? MachineProfile.SHIPPED : FAST_NETWORK,
              CancellationToken.NONE)) {
            case PlanResult.Planned planned -> planned.plan();
            case PlanResult.Unreachable unreachable -> unreachable.best();
            case PlanResult.StepRefused refused -> throw new AssertionError(refused);
          };
    } catch (StepException neverQuiet) {
      return;
    }
    plan.steps().forEach(step -> steps.merge(step.step().rewrite(), 1, Integer::sum));
    assertEquals(
        new Certificate.Holds(plan.steps().size()),
        CertificateChecker.check(PlanJson.write(plan)),
        "seed " + seed);
    assertEquals(Optional.empty(), trial.difference(plan.placement()), "seed " + seed);
  }

  private static Goals goals() {
    Goals none = Goals.NONE;
    return new Goals(
        none.throughputPerSecond(),
        OptionalInt.of(PODS),
        none.maxCpu(),
        none.maxAddedHops(),
        Goals.Entry.ROUTERS,
        1,
        4,
        new TreeSet<>());
  }
}

package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.certificate.Certificates;
import dev.dedalus.equivalence.protocols.LinkedProgramText;
import dev.dedalus.equivalence.protocols.RandomJointPlans;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.LinkLevels;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.semantics.CheckedProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random programs with random placements at a joint gate are certified, and agree with their
 * unsplit forms on the code of nodes. {@code -Dlinked.first=N -Dlinked.seeds=M} selects other
 * programs.
 */
class LinkedProgramsTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("linked", 0, 2_050).withQuickCount(16).withDatedCount(50);
  private static final int TRAP_SEEDS = 40;

  @Test
  @Tag("tier-2")
  void someSeeds() {
    Map<String, Integer> totals = check(SEEDS.quick());
    assertTrue(
        totals.getOrDefault("escapes", 0) > 0 && totals.getOrDefault("pushed batches", 0) > 0,
        totals::toString);
  }

  @ParameterizedTest
  @EnumSource(JointTrap.class)
  @Tag("tier-2")
  void theTrapsAgreeWithTheirUnsplitForms(JointTrap trap) throws Exception {
    List<Replay> plans = List.of(trap.plan(2), trap.plan(3));
    plans.forEach(plan -> Certificates.assertHolds(plan.steps(), plan.placement()));
    int replays = 0;
    for (long seed = 0; seed < TRAP_SEEDS; seed++) {
      LinkedRun run = new LinkedRun(plans.stream().map(Replay::placement).toList(), seed);
      run.run();
      replays += run.replays;
    }
    assertTrue(replays > 0 || !plans.getFirst().placement().gates().getFirst().isLogged());
  }

  @Test
  @Tag("slow-joint-steps")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      Map<String, Integer> totals = check(seeds);
      assertTrue(
          !seeds.isFull()
              || (totals.getOrDefault("programs", 0) >= 2_000
                  && totals.values().stream().allMatch(count -> count >= 20)),
          totals::toString);
    }
  }

  private static Map<String, Integer> check(Seeds seeds) {
    Map<String, Integer> totals = new TreeMap<>();
    List<Long> failed = new ArrayList<>();
    for (long seed : seeds) {
      String text = LinkedProgramText.of(seed, true);
      CheckedProgram program = CertificateChecker.compile(text, Map.of()).orElseThrow().logged();
      SplittableRandom random = new SplittableRandom(seed);
      List<Replay> plans =
          Stream.generate(() -> RandomJointPlans.of(program, random))
              .limit(2)
              .flatMap(Optional::stream)
              .toList();
      try {
        if (!plans.isEmpty()) {
          run(plans, seed, (name, count) -> totals.merge(name, count, Integer::sum));
        }
      } catch (IOException | MalformedFrameException | RuntimeException | AssertionError wrong) {
        System.err.printf(
            "Seed %d has failed:%n%s%n%s%n",
            seed, text, plans.stream().map(Replay::plainSteps).toList());
        wrong.printStackTrace(System.err);
        failed.add(seed);
      }
    }
    System.err.println("Seeds with joint gates: " + totals);
    assertEquals(List.of(), failed, "failed seeds");
    return totals;
  }

  private static void run(List<Replay> plans, long seed, ObjIntConsumer<String> count)
      throws IOException, MalformedFrameException {
    plans.forEach(plan -> Certificates.assertHolds(plan.steps(), plan.placement()));
    LinkedRun run = new LinkedRun(plans.stream().map(Replay::placement).toList(), seed);
    run.run();
    Placement placement = plans.getFirst().placement();
    Gate gate = placement.gates().getFirst();
    count.accept("programs", 1);
    count.accept("with links up", gate.hasLinksUp() ? 1 : 0);
    count.accept(
        "with three levels", LinkLevels.of(placement, gate).orElseThrow().count() > 2 ? 1 : 0);
    count.accept("with guarded relations", gate.links().guarded().isEmpty() ? 0 : 1);
    count.accept("with a log", gate.isLogged() ? 1 : 0);
    count.accept("crashes", run.crashes);
    count.accept("replays", run.replays);
    count.accept("commits", run.jointSteps);
    count.accept("escapes", run.escapes);
    count.accept("pushed batches", run.pushes);
  }
}

package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.gate.OutboxMismatchException;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.node.GateMutation.Mutant;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients cannot tell a node with a gate and WALs from the unsplit node. */
class GateHistoriesTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("gate-histories", 0, 500).withQuickCount(24).withDatedCount(100);
  private static final int MUTANT_SEEDS = 1_000;

  @ParameterizedTest
  @EnumSource(GateKind.class)
  void everyHistoryIsOneOfTheUnsplitNode(GateKind kind, TestReporter reporter) throws Exception {
    run(kind, SEEDS.quick(), reporter);
  }

  @ParameterizedTest
  @EnumSource(GateKind.class)
  @Tag("slow-simulation")
  void allSeeds(GateKind kind, TestReporter reporter) throws Exception {
    for (Seeds seeds : SEEDS.slow()) {
      run(kind, seeds, reporter);
    }
  }

  private static void run(GateKind kind, Seeds seeds, TestReporter reporter) throws Exception {
    int replays = 0;
    int migrations = 0;
    int backups = 0;
    int overlaps = 0;
    for (long seed : seeds) {
      GateSimulation simulation = new GateSimulation(kind, Mutant.NONE, seed);
      try {
        simulation.run();
      } catch (AssertionError | RuntimeException wrong) {
        throw new AssertionError("seed " + seed, wrong);
      }
      replays += simulation.replays;
      migrations += simulation.migrations;
      backups += simulation.backups;
      overlaps += simulation.overlaps;
    }
    reporter.publishEntry(
        "%s: %d replays, %d migrations, %d backups, %d overlaps"
            .formatted(kind, replays, migrations, backups, overlaps));
    assertEquals(kind != GateKind.ACKNOWLEDGED && kind != GateKind.KEYED, replays > 0);
    assertTrue(migrations > 0 && backups > 0 && overlaps > 0);
  }

  /** A mutant counts as caught only by the history, or if it makes a node report a lost disk. */
  @ParameterizedTest
  @EnumSource(value = Mutant.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  @Tag("slow-simulation")
  void everyMutantIsCaught(Mutant mutant, TestReporter reporter) throws Exception {
    GateKind kind =
        switch (mutant) {
          case BACKUP_DRAINS_ONLY_LOGGED_BATCHES -> GateKind.KEYED;
          case REPLAY_SENDS_MESSAGES -> GateKind.LOGGED_WITH_REPLIES;
          case PARTITION_RESUMES_AFTER_ITS_VOTE -> GateKind.JOINT;
          default -> GateKind.LOGGED;
        };
    requireCaught(kind, mutant, reporter);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "APPLIED_NUMBER_NOT_LOGGED",
        "NUMBERS_RESTART",
        "BATCH_SENT_BEFORE_FSYNC",
        "ACKNOWLEDGED_BEFORE_FSYNC",
        "BACKUP_WITHOUT_DRAINING",
        "MIGRATION_WITHOUT_DRAINING"
      })
  @Tag("slow-simulation")
  void everyMutantOfAJointGateIsCaught(Mutant mutant, TestReporter reporter) throws Exception {
    requireCaught(GateKind.JOINT, mutant, reporter);
  }

  private static void requireCaught(GateKind kind, Mutant mutant, TestReporter reporter)
      throws Exception {
    // This mutant also delays its replay, which can lose rows. That does not count.
    String evidence = mutant == Mutant.REPLAY_SENDS_MESSAGES ? "a reply has outlived a crash" : "";
    for (long seed = 0; seed < MUTANT_SEEDS; seed++) {
      try {
        new GateSimulation(kind, mutant, seed).run();
      } catch (AssertionError | OutboxMismatchException caught) {
        String problem = String.valueOf(caught.getMessage());
        if (problem.contains(evidence)) {
          reporter.publishEntry("%s, seed %d: %.120s".formatted(mutant, seed, problem));
          return;
        }
      } catch (IllegalStateException stuck) {
        // The mutant has only stopped this run, so another seed must show a wrong history.
      }
    }
    Assertions.fail("the mutant has survived");
  }
}

package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.plan.NotCompiledException;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After any insertions and deletions before its start, a compiled node behaves like the reference
 * evaluator that starts from the final rows.
 */
class PreloadDifferentialTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("preload", 0, 130).withQuickCount(10).withDatedCount(20);

  private static final int RESTARTS = 10;

  @Test
  @Tag("tier-2")
  void randomPrograms() {
    compare(SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    SEEDS.slow().forEach(PreloadDifferentialTest::compare);
  }

  private static void compare(Seeds seeds) {
    long compared = 0;
    for (long seed : seeds) {
      Optional<CheckedProgram> program =
          CompiledConstructsTest.program(RandomConstructs.forRecovery(seed));
      if (program.isPresent() && agrees(program.get(), seed)) {
        compared++;
      }
    }
    if (seeds.isFixed()) {
      assertTrue(compared > seeds.count() / 2, compared + " programs compared");
    }
  }

  /** Returns whether the program is compiled, and no step exceeds a limit. */
  private static boolean agrees(CheckedProgram program, long seed) {
    try {
      DifferentialNetwork network =
          new DifferentialNetwork(Placement.asWritten(program), seed, CogroupOperator.ROWS_MAX);
      for (int i = 0; i < RESTARTS; i++) {
        network.runRequests(2);
        network.restartFromRandomRows();
      }
      return true;
    } catch (NotCompiledException | StepException other) {
      return false;
    } catch (AssertionError differs) {
      throw new AssertionError("-Dpreload.seeds=1 -Dpreload.first=" + seed, differs);
    }
  }
}

package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A search finds each planted bug within a bounded number of runs, and passes the correct program.
 */
@Tag("slow-explore")
class PlantedBugsTest {
  private static final int SEEDS = 3;

  /** The search is random, and one seed in ten can take far longer than the others. */
  private static final int MISSES_MAX = 1;

  private static final int CORRECT_RUNS_MAX = 2_000;

  @ParameterizedTest
  @MethodSource("dev.dedalus.testing.PlantedBug#all")
  void findsTheBug(PlantedBug bug) {
    Placement wrong = bug.wrong().get();
    ScriptedTest test = Checker.tests(wrong.program()).getLast();
    int misses = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      TestResult result = bug.explore(wrong, seed, bug.runsMax(), new AllCores());
      if (result.failure().isEmpty()) {
        assertTrue(++misses <= MISSES_MAX, "not found with seed " + seed + " either");
        continue;
      }
      String word = result.search().orElseThrow().counterexample().orElseThrow().replay();
      assertEquals(
          result.failure().map(TestResult.Failure::lacking),
          Explorer.replay(wrong, test, word).failure().map(TestResult.Failure::lacking));
    }
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.testing.PlantedBug#all")
  void passesTheCorrectProgram(PlantedBug bug) {
    int runs = Math.min(bug.runsMax(), CORRECT_RUNS_MAX);
    Tested.assertPasses(bug.explore(bug.correct().get(), 1, runs, new AllCores()));
  }
}

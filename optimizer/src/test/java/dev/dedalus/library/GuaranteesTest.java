package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.RandomComposition;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.AllCores;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guarantee of each library protocol passes a fault search. */
@Tag("slow-explore")
class GuaranteesTest {
  private static final TestSeeds SEEDS = TestSeeds.of("guarantees", 1, 1).withDatedCount(1);
  private static final int RUNS = Integer.getInteger("guarantees.runs", 64);

  @ParameterizedTest
  @ValueSource(
      strings = {"kv", "chain", "log", "lock", "sharded-lock", "raft", "twopc", "quorum-write"})
  void holdsUnoptimizedAndAfterRandomRewrites(String name) {
    CheckedProgram program = Tested.program(text(name));
    for (Seeds seeds : SEEDS.slow()) {
      for (long seed : seeds) {
        explore(Placement.asWritten(program), seed);
        Placement rewritten = RandomComposition.of(program, seed);
        if (TestRunner.inlined(rewritten, guarantee(program)).isEmpty()) {
          explore(rewritten, seed);
        }
      }
    }
  }

  /** These plans count votes in partitions of their own, and split acceptors at a gate. */
  @ParameterizedTest
  @ValueSource(strings = {"kv", "log", "lock"})
  void holdsWithSplitProposersAndAcceptors(String name) {
    PaxosPlacements.all(name).stream().skip(1).forEach(placement -> explore(placement, 1));
  }

  private static String text(String name) {
    return ProgramLibrary.text(name).orElseThrow();
  }

  /** The last test with generated clients states the guarantee. */
  private static ScriptedTest guarantee(CheckedProgram program) {
    return Checker.tests(program).stream()
        .filter(test -> test.clients().isPresent())
        .toList()
        .getLast();
  }

  private static void explore(Placement placement, long seed) {
    ScriptedTest test = guarantee(placement.program());
    TestResult result =
        Explorer.explore(placement, test, new Explorer.Options(seed, RUNS, true), new AllCores());
    Tested.assertPasses(result);
    assertTrue(result.search().orElseThrow().answeredRequests() > RUNS);
  }
}

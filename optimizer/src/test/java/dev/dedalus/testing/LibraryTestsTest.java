package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the tests that the library's programs contain. */
class LibraryTestsTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 1, 20);

  /** The number of seeds that {@code dedalus test} runs by default. */
  private static final int COMMAND_SEEDS = 100;

  static List<String> names() {
    return ProgramLibrary.names();
  }

  @ParameterizedTest
  @MethodSource("names")
  @Tag("tier-2")
  void allHold(String name) {
    allHold(name, SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      names().forEach(name -> allHold(name, seeds));
    }
  }

  private static void allHold(String name, Seeds seeds) {
    CheckedProgram program = Tested.program(ProgramLibrary.text(name).orElseThrow());
    List<ScriptedTest> tests = Checker.tests(program);
    assertTrue(tests.size() >= 2, name);
    Placement placement = Placement.asWritten(program);
    for (ScriptedTest test : tests) {
      long first = seeds.values().getFirst();
      Optional<TestResult.Failure> failure =
          TestRunner.run(placement, test, first, seeds.count(), seed -> {}).failure();
      if (failure.isPresent() && failure.get().seed().isEmpty()) {
        // No run has satisfied `pre`. Timers fire early, so a commit can be as rare as 1 run in 20.
        failure =
            seeds.isFull()
                ? TestRunner.run(placement, test, first, COMMAND_SEEDS, seed -> {}).failure()
                : Optional.empty();
      }
      assertEquals(Optional.empty(), failure, name + ": " + test.name());
    }
  }
}

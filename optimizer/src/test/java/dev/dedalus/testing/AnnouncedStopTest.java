package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import org.junit.jupiter.api.Test;

/** The fault search delivers {@code self::stopping}, but a program cannot count on it. */
class AnnouncedStopTest {
  private static String counter(String rule, String condition) {
    return """
    program counter;
    request draw(id: int) -> drawn;
    reply drawn(id: int, n: int);
    component office keeps saved {
      table last(n: int) init (0) keep max(n);
      table saved(n: int) init (0) keep max(n);
      last(n)              :- saved(n).
      last(n + 1)          :+ draw(_, _), last(n).
      drawn@c(id, n + 1)   :~ draw(c, id), last(n).
      %s
    }
    test numbers_rise {
      clients 1 send 4 of draw();
      never twice(n) :- drawn(_, a, n), drawn(_, b, n), a < b, %s.
    }
    """
        .formatted(rule, condition);
  }

  private static TestResult explore(String rule, String condition) {
    CheckedProgram program = Tested.program(counter(rule, condition));
    return Explorer.explore(
        Placement.asWritten(program),
        Checker.tests(program).getFirst(),
        new Explorer.Options(1, 200, false),
        new AllCores());
  }

  @Test
  void aProgramThatSavesOnlyWhenStoppingFails() {
    String rule = "saved(n) :+ self::stopping(), last(n).";
    assertTrue(explore(rule, "n > 0").failure().isPresent());
  }

  @Test
  void aMistakeAfterTheAnnouncementIsFound() {
    String rule =
        """
        saved(n + 1) :+ draw(_, _), last(n).
        table leaving();
        leaving() :- self::stopping().
        drawn@c(id, 0) :~ draw(c, id), leaving().
        """;
    TestResult result = explore(rule, "n == 0");
    assertTrue(result.failure().isPresent());
    assertTrue(result.search().orElseThrow().faults().containsKey(FaultKind.STOP));
  }
}

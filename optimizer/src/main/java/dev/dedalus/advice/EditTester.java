package dev.dedalus.advice;

import dev.dedalus.placement.Placement;
import dev.dedalus.plan.search.CancellationToken;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.TestRunner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs a program's own tests on its edited versions. */
final class EditTester {
  /** The default of {@code dedalus test}, so that the user can repeat the result. */
  private static final int SEEDS = 100;

  private final CheckedProgram original;
  private final CancellationToken cancellation;
  private final Map<String, Boolean> passedBefore = new HashMap<>();

  EditTester(CheckedProgram original, CancellationToken cancellation) {
    this.original = original;
    this.cancellation = cancellation;
  }

  /** Runs each test on the edited program, and on the original if it fails there. */
  TestReport test(CandidateEdit edit) {
    Map<String, ScriptedTest> compiled =
        Checker.tests(edit.program()).stream()
            .collect(Collectors.toMap(ScriptedTest::name, test -> test));
    List<String> passing = new ArrayList<>();
    List<String> broken = new ArrayList<>();
    List<String> outdated = new ArrayList<>();
    List<String> failing = new ArrayList<>();
    for (ScriptedTest before : Checker.tests(original)) {
      ScriptedTest after = compiled.get(before.name());
      if (after == null) {
        outdated.add(before.name());
      } else if (passes(edit.program(), after)) {
        passing.add(before.name());
      } else if (passedBefore.computeIfAbsent(before.name(), _ -> passes(original, before))) {
        broken.add(before.name());
      } else {
        failing.add(before.name());
      }
    }
    return new TestReport(passing, broken, outdated, failing);
  }

  private boolean passes(CheckedProgram program, ScriptedTest test) {
    return TestRunner.run(
            Placement.asWritten(program), test, 1, SEEDS, _ -> cancellation.throwIfCancelled())
        .failure()
        .isEmpty();
  }
}

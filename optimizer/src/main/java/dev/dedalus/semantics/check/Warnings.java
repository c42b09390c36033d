package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.TriggeredRelations;
import java.util.List;

/** What is allowed, but most likely not meant. */
final class Warnings {
  private Warnings() {}

  static void check(CheckedProgram program, List<ScriptedTest> tests, DiagnosticCollector report) {
    new UnusedRelations(program, report).check();
    TriggeredRelations triggers = TriggeredRelations.of(program);
    for (Component component : program.components()) {
      UntriggeredSendWarning.check(component, triggers, report);
      UnboundedGrowthWarning.check(component, triggers, report);
      CountEqualityWarning.check(component, report);
    }
    ConstantAsVariableWarning.check(
        program, tests.stream().map(ScriptedTest::observer).toList(), report);
    ComponentClauses.warnOfOmissions(program, report);
    MessageCycles.check(program, report);
  }
}

package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.TriggeredRelations;
import dev.dedalus.semantics.lint.ClientIdentity;
import dev.dedalus.semantics.lint.SendWarnings;
import dev.dedalus.semantics.lint.SerialColumns;
import dev.dedalus.syntax.Declaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What is allowed, but most likely not meant. */
final class Warnings {
  private Warnings() {}

  static void check(CheckedProgram program, List<ScriptedTest> tests, DiagnosticCollector report) {
    Map<String, Declaration.Component> written = new HashMap<>();
    for (Declaration.Component one : program.source().declarations(Declaration.Component.class)) {
      written.put(one.name(), one);
    }
    new UnusedRelations(program, report).check(written);
    TriggeredRelations triggers = TriggeredRelations.of(program);
    SerialColumns serial = new SerialColumns(program);
    for (Component component : program.components()) {
      report.addAll(SendWarnings.of(program, component, triggers));
      UnboundedGrowthWarning.check(component, triggers, serial, report);
      CountEqualityWarning.check(component, report);
      Declaration.Component declaration = written.get(component.name());
      if (declaration != null) {
        ComponentClauses.warnOfOmissions(declaration, component, report);
      }
    }
    ConstantAsVariableWarning.check(
        program, tests.stream().map(ScriptedTest::observer).toList(), report);
    MessageCycles.check(program, report);
    report.addAll(ClientIdentity.check(program));
  }
}

package dev.dedalus.semantics.check;

import dev.dedalus.semantics.check.ResolvedComponent.ResolvedRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What is checked of each component, once all names are known. */
final class ComponentChecks {
  private ComponentChecks() {}

  /**
   * Checks the components of a program.
   *
   * @param rows gets the rows that are written in them
   * @return in plain rules
   */
  static List<ResolvedComponent> check(
      ProgramScope program, ConstantRows rows, DiagnosticCollector report) {
    Map<String, Integer> functionArity = new TreeMap<>();

    RejectRules.declare(program);
    int written = 0;
    List<ResolvedComponent> resolvedComponents = new ArrayList<>();
    for (ComponentScope scope : program.components()) {
      ResolvedComponent component = RuleResolution.resolve(program, scope, written, report);
      resolvedComponents.add(component);
      program
          .functions()
          .forEach((name, function) -> functionArity.put(name, function.arguments().size()));
      rows.evaluate(scope);
      for (ResolvedRule resolved : component.rules()) {
        var rule = resolved.checked().rule();
        written += resolved.checked().implied() ? 0 : 1;
        HeadCheck.check(rule, program.relation(scope, rule.head().relation()), report);
        RejectRules.checkKind(rule, program, report);
        TermPositionCheck.check(rule, report);
        SafetyCheck.check(rule, functionArity, program.constants().broken(), report);
      }
      ComponentClauses.check(scope, report);
      TableRoleCheck.check(scope, report);
      MergeClauseCheck.check(program, scope, report);
      PersistenceCheck.check(program, component, report);
    }
    List<ResolvedComponent> components = Desugaring.of(program, resolvedComponents);
    for (ResolvedComponent component : components) {
      StratificationCheck.check(component, report);
      TerminationCheck.check(component, functionArity.keySet(), report);
    }
    return components;
  }
}

package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Stratification;
import dev.dedalus.semantics.Stratification.Dependency;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that no relation depends on its own complete content within a tick, through negation or
 * aggregation. The diagnostic shows the offending cycle.
 */
final class StratificationCheck {
  private static final int SHOWN = 8;

  private StratificationCheck() {}

  static void check(ResolvedComponent component, DiagnosticCollector report) {
    List<Rule> rules = component.checkedRules().stream().map(CheckedRule::rule).toList();
    Stratification.of(rules).unstratifiedCycle().ifPresent(cycle -> report(cycle, report));
  }

  private static String shown(String relation) {
    return GeneratedNames.shown(relation);
  }

  /** Whether a dependency is internal to a register, which users see as one relation. */
  private static boolean isInsideDeclaration(Dependency dependency) {
    Span literal = dependency.literal().span();
    Span rule = dependency.rule().span();
    return literal.line() == rule.line() && literal.column() == rule.column();
  }

  private static void report(List<Dependency> cycle, DiagnosticCollector report) {
    Dependency strict = cycle.getFirst();
    List<String> names = new ArrayList<>();
    List<Diagnostic.Related> places = new ArrayList<>();
    for (Dependency dependency : cycle.stream().limit(SHOWN).toList()) {
      if (isInsideDeclaration(dependency)) {
        continue;
      }
      names.add(shown(dependency.from()));
      places.add(
          new Diagnostic.Related(
              dependency.literal().span(),
              "`"
                  + shown(dependency.to())
                  + "` needs "
                  + (dependency.strict() ? "all of " : "")
                  + "`"
                  + shown(dependency.from())
                  + "`"));
    }
    names.add(cycle.size() > SHOWN ? ".." : shown(cycle.getFirst().from()));
    report.add(
        DiagnosticCode.UNSTRATIFIABLE,
        strict.literal().span(),
        "`"
            + shown(strict.from())
            + "` depends on itself through "
            + (strict.literal().negated() ? "negation" : "an aggregate")
            + ": "
            + String.join(" -> ", names),
        "break the cycle: defer one of its rules to the next tick with `:+`",
        places.toArray(new Diagnostic.Related[0]));
  }
}

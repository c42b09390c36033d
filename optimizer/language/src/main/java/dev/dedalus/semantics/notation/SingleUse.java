package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reports a variable that occurs only once, in a negation. It matches any value there, and is
 * probably misspelled.
 */
final class SingleUse {
  private SingleUse() {}

  static void check(Rule rule, Declaration.Form form, Scope scope) {
    Map<String, Integer> uses = new TreeMap<>();
    for (Term term : TermTree.all(TermTree.of(rule))) {
      if (term instanceof Term.Variable variable) {
        uses.merge(variable.name(), 1, Integer::sum);
      }
    }
    List<Term.Variable> negated =
        rule.literals().stream()
            .filter(BodyItem.Literal::negated)
            .flatMap(literal -> TermTree.of(literal).stream())
            .flatMap(column -> TermTree.binds(column).stream())
            .toList();
    for (Term.Variable variable : negated) {
      String name = variable.name();
      if (uses.getOrDefault(name, 0) == 1
          && !name.startsWith("_")
          && !scope.constants.contains(name)) {
        scope.report(
            form == Declaration.Form.SERVICE
                ? DiagnosticCode.UNSAFE_VARIABLE
                : DiagnosticCode.SINGLE_USE,
            variable.span(),
            "`" + name + "` occurs only in this negation, so it matches any value",
            Suggestion.or(
                name,
                scope.isFull() ? Set.of() : uses.keySet(),
                "bind it with a positive literal, or write `_`"));
      }
    }
  }
}

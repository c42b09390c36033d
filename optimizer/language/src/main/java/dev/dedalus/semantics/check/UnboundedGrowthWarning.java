package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TriggeredRelations;
import dev.dedalus.semantics.lint.SerialColumns;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Warns about a relation that is retained unchanged ({@code r :+ r}) while arrivals add rows to it,
 * because it grows without bound. A relation with only node and boolean columns is bounded and
 * causes no warning. Neither does a register, which is how a program stores one row for each key,
 * unless every request can bring a new key.
 */
final class UnboundedGrowthWarning {
  private UnboundedGrowthWarning() {}

  static void check(
      Component component,
      TriggeredRelations triggers,
      SerialColumns serial,
      DiagnosticCollector report) {
    Map<String, List<CheckedRule>> rules =
        component.rules().stream()
            .collect(Collectors.groupingBy(rule -> rule.rule().head().relation()));
    for (Relation relation : component.relations().values()) {
      List<CheckedRule> own = rules.getOrDefault(relation.name(), List.of());
      if (relation.kind() == Relation.Kind.LOCAL
          && GeneratedNames.isWritten(relation.name())
          && !isBounded(relation)) {
        carried(own)
            .filter(ignored -> grows(component, own, triggers))
            .filter(_ ->
                relation
                    .table()
                    .flatMap(Relation.Table::register)
                    .map(register -> serial.isAnyOf(component, relation.name(), register.key()))
                    .orElse(true))
            .ifPresent(place -> report(relation, place, report));
      }
    }
  }

  private static void report(Relation relation, Span place, DiagnosticCollector report) {
    report.add(
        DiagnosticCode.GROWING_RELATION,
        place,
        "`" + relation.name() + "` only grows, so it will eventually fill memory and disk",
        "delete rows that are no longer needed with `until`: `table "
            + relation.name()
            + "(..) until done(..);`, or use `forget` to declare which rows may be deleted");
  }

  /** Whether the number of rows is bounded. For a register, only the key columns count. */
  private static boolean isBounded(Relation relation) {
    List<Integer> growing =
        relation
            .table()
            .flatMap(Relation.Table::register)
            .map(Relation.Register::key)
            .orElseGet(() -> IntStream.range(0, relation.arity()).boxed().toList());
    return growing.stream()
        .map(column -> relation.columns().get(column).type())
        .allMatch(type -> type == Type.Basic.NODE || type == Type.Basic.BOOL);
  }

  /** The position of the rule that retains every row, unless rows may be forgotten. */
  private static Optional<Span> carried(List<CheckedRule> rules) {
    return rules.stream().anyMatch(rule -> rule.rule().kind() == Rule.Kind.FORGET)
        ? Optional.empty()
        : rules.stream()
            .filter(CheckedRule::copiesItself)
            .map(rule -> rule.rule().head().span())
            .findFirst();
  }

  private static boolean grows(
      Component component, List<CheckedRule> rules, TriggeredRelations triggers) {
    return rules.stream()
        .filter(rule -> !rule.copiesItself())
        .anyMatch(rule -> triggers.isTriggered(component, rule));
  }
}

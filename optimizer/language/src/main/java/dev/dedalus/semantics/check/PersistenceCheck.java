package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks that {@code new} and {@code forget} are applied only to persistent relations, whose only
 * {@code :+} rule is {@code r(x) :+ r(x)}. Also checks that keyed timers wait only for relations
 * that rules derive.
 */
final class PersistenceCheck {
  private final ProgramScope program;
  private final ResolvedComponent component;
  private final DiagnosticCollector report;
  private final Set<String> carried = new HashSet<>();
  private final Set<String> changed = new HashSet<>();

  private PersistenceCheck(
      ProgramScope program, ResolvedComponent component, DiagnosticCollector report) {
    this.program = program;
    this.component = component;
    this.report = report;
    for (CheckedRule rule : component.checkedRules()) {
      if (rule.rule().kind() == Rule.Kind.NEXT) {
        (rule.copiesItself() ? carried : changed).add(rule.rule().head().relation());
      }
    }
  }

  static void check(ProgramScope program, ResolvedComponent component, DiagnosticCollector report) {
    PersistenceCheck check = new PersistenceCheck(program, component, report);
    for (ResolvedComponent.ResolvedRule rule : component.rules()) {
      if (rule.sound()) {
        check.check(rule.checked().rule());
      }
    }
  }

  private void check(Rule rule) {
    if (rule.kind() == Rule.Kind.FORGET) {
      persistent("forget", rule.head().relation(), rule.head().span());
    }
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal literal) {
        if (literal.fresh()) {
          persistent("new", literal.relation(), literal.span());
        }
        if (rule.kind() == Rule.Kind.AFTER) {
          standing(rule.head().relation(), literal);
        }
      }
    }
  }

  private void persistent(String word, String name, Span span) {
    if (carried.contains(name) && !changed.contains(name)) {
      return;
    }
    report.add(
        DiagnosticCode.NOT_PERSISTENT,
        span,
        "`" + word + "` requires a persistent relation, but `" + name + "` is not persistent",
        remedy(name),
        declared(name));
  }

  /** Routes the rows of the {@code :+} rules through another relation, which keeps their timing. */
  private String replacement(String name) {
    String next = "next_" + name.substring(name.lastIndexOf(':') + 1);
    while (program.relation(component.scope(), next).isPresent()) {
      next += "_";
    }
    Set<String> heads = new LinkedHashSet<>();
    int arity = 0;
    for (CheckedRule checked : component.checkedRules()) {
      Rule.Head head = checked.rule().head();
      if (checked.rule().kind() == Rule.Kind.NEXT
          && head.relation().equals(name)
          && !checked.copiesItself()) {
        arity = head.arguments().size();
        heads.add(
            "in line %d by `%s`"
                .formatted(
                    head.span().line(),
                    Printer.print(BodyItem.Literal.of(next, head.arguments(), head.span()))));
      }
    }
    String row =
        IntStream.rangeClosed(1, arity)
            .mapToObj(i -> "x" + i)
            .collect(Collectors.joining(", ", "(", ")"));
    return "replace the head of the `:+` rule %s, and add the rule `%s :- %s.`; the rows still appear in the next tick"
        .formatted(String.join(" and ", heads), name + row, next + row);
  }

  private String remedy(String name) {
    if (carried.contains(name)) {
      return replacement(name);
    }
    if (component.scope().tableIndex().table(name).isPresent()) {
      return "remove the table's `until` clause";
    }
    boolean local =
        program
            .relation(component.scope(), name)
            .filter(known -> known.kind() == Relation.Kind.LOCAL)
            .isPresent();
    return local
        ? "declare it: `table " + name + "(..);`"
        : "store its rows in a table of this component, and use that table here";
  }

  private void standing(String timer, BodyItem.Literal literal) {
    Optional<Signature> signature = program.relation(component.scope(), literal.relation());
    if (signature.filter(known -> known.kind() == Relation.Kind.LOCAL).isEmpty()) {
      report.add(
          DiagnosticCode.TIMER_RELATION,
          literal.span(),
          "timer `"
              + timer
              + "` waits for rows of `"
              + literal.relation()
              + "`, which is a "
              + signature.map(Signature::noun).orElse("function"),
          "wait for a table or another relation that rules derive",
          declared(literal.relation()));
    }
  }

  private Diagnostic.Related declared(String name) {
    Span span = program.relation(component.scope(), name).map(Signature::span).orElse(Span.NONE);
    return new Diagnostic.Related(span, "declared here");
  }
}

package dev.dedalus.semantics.check;

import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Suggestion;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the clauses {@code keeps} and {@code ready} in the head of a component. */
final class ComponentClauses {
  private ComponentClauses() {}

  static void check(ComponentScope component, DiagnosticCollector report) {
    checkKeeps(component, report);
    component.source().ready().ifPresent(ready -> checkReady(ready, component, report));
  }

  private static void checkKeeps(ComponentScope component, DiagnosticCollector report) {
    for (String name : component.source().keeps().orElse(List.of())) {
      Signature relation = component.relations().get(name);
      if (relation == null || relation.kind() != Relation.Kind.LOCAL) {
        report.add(
            DiagnosticCode.UNKNOWN_RELATION,
            component.source().nameSpan(),
            "`"
                + component.name()
                + "` keeps `"
                + name
                + "`, which "
                + (relation == null
                    ? "no rule of the component derives"
                    : "is a " + relation.noun()),
            Suggestion.or(
                name,
                component.relations().values().stream()
                    .filter(known -> known.kind() == Relation.Kind.LOCAL)
                    .map(Signature::name)
                    .toList(),
                "list only tables, or relations that `:+` rules persist"));
      }
    }
  }

  /**
   * Warns of a {@code keeps} list that omits a table which must be durable. {@code keeps nothing}
   * is no such list: the node then restarts blank, and does not mistake a part of its state for the
   * whole.
   */
  static void warnOfOmissions(
      Declaration.Component written, Component checked, DiagnosticCollector report) {
    List<String> kept = written.keeps().orElse(List.of());
    List<String> omitted =
        TableRoles.of(written, checked).all().stream()
            .filter(table -> !kept.contains(table))
            .toList();
    if (!kept.isEmpty() && !omitted.isEmpty()) {
      report.add(
          DiagnosticCode.NOT_KEPT,
          written.nameSpan(),
          "`%s` does not keep `%s`, so a crash can lose acknowledged writes or make replicas diverge"
              .formatted(written.name(), String.join("`, `", omitted)),
          "complete the `keeps` list, or remove it so that the component keeps every table");
    }
  }

  private static void checkReady(
      Declaration.Readiness ready, ComponentScope component, DiagnosticCollector report) {
    String name = ready.relation();
    Signature relation = component.relations().get(name);
    wrong(relation)
        .ifPresent(wrong ->
            report.add(
                DiagnosticCode.READINESS,
                ready.span(),
                "`" + component.name() + "` is ready when `" + name + "` holds, which " + wrong,
                Suggestion.or(
                    name,
                    component.relations().values().stream()
                        .filter(known -> wrong(known).isEmpty())
                        .map(Signature::name)
                        .toList(),
                    "name a relation without columns that a rule derives once the node is ready")));
  }

  /** What is wrong with a relation, as the end of a sentence. */
  private static Optional<String> wrong(@Nullable Signature relation) {
    if (relation == null) {
      return Optional.of("no rule of the component derives");
    }
    if (relation.kind() != Relation.Kind.LOCAL) {
      return Optional.of("is a " + relation.noun());
    }
    return relation.arity() == 0
        ? Optional.empty()
        : Optional.of("has " + Plurals.of(relation.arity(), "column"));
  }
}

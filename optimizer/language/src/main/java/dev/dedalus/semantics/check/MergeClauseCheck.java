package dev.dedalus.semantics.check;

import dev.dedalus.semantics.TableMerge;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Value.IntValue;
import java.util.List;
import java.util.Optional;

/** Checks {@code recovers from peers by merging TABLE from N after clearing COMPONENT}. */
final class MergeClauseCheck {
  private final ProgramScope program;
  private final ComponentScope component;
  private final DiagnosticCollector report;

  private MergeClauseCheck(
      ProgramScope program, ComponentScope component, DiagnosticCollector report) {
    this.program = program;
    this.component = component;
    this.report = report;
  }

  static void check(ProgramScope program, ComponentScope component, DiagnosticCollector report) {
    MergeClauseCheck check = new MergeClauseCheck(program, component, report);
    List<Declaration.Merge> clauses = clauses(component);
    for (int i = 0; i < clauses.size(); i++) {
      Declaration.Merge clause = clauses.get(i);
      if (i > 0) {
        check.error(
            clause.span(),
            "`" + component.name() + "` already merges a table",
            "keep the rows that must be repaired in one table");
      }
      check.table(clause);
      check.peers(clause);
      clause.cleared().ifPresent(name -> check.cleared(name, clause.span()));
    }
  }

  /** Returns the clause of a component that has no errors. */
  static Optional<TableMerge> resolve(ProgramScope program, ComponentScope component) {
    return clauses(component).stream()
        .findFirst()
        .map(clause -> {
          IntValue peers = (IntValue) program.constants().evaluate(clause.peers()).orElseThrow();
          return new TableMerge(clause.table(), Math.toIntExact(peers.value()), clause.cleared());
        });
  }

  private static List<Declaration.Merge> clauses(ComponentScope component) {
    return recoveries(component).stream().flatMap(one -> one.merge().stream()).toList();
  }

  private static List<Declaration.PeerRecovery> recoveries(ComponentScope component) {
    return component.source().body().stream()
        .filter(Declaration.PeerRecovery.class::isInstance)
        .map(Declaration.PeerRecovery.class::cast)
        .toList();
  }

  private void table(Declaration.Merge clause) {
    String name = clause.table();
    boolean plain =
        component.tableIndex().table(name).filter(table -> table.keep().isEmpty()).isPresent();
    boolean durable = component.source().keeps().map(kept -> kept.contains(name)).orElse(true);
    if (!plain || !durable) {
      error(
          clause.span(),
          "`" + name + "` is not a durable table of `" + component.name() + "`, or is a register",
          "name a table without `keep` that the component keeps");
    }
  }

  private void peers(Declaration.Merge clause) {
    int others = component.instances() - 1;
    program
        .constants()
        .evaluate(clause.peers())
        .filter(value -> !(value instanceof IntValue(long peers) && peers >= 1 && peers <= others))
        .ifPresent(value ->
            error(
                clause.peers().span(),
                "a node cannot merge from %s peers, because it has %d".formatted(value, others),
                "give a number from 1 to the number of other instances"));
  }

  private void cleared(String name, Span span) {
    boolean startsBlank =
        program.components().stream()
            .anyMatch(other ->
                other.name().equals(name)
                    && !recoveries(other).isEmpty()
                    && clauses(other).isEmpty());
    if (!startsBlank) {
      error(
          span,
          "`" + name + "` is not a component that can be cleared",
          "name another component that declares `recovers from peers` and merges no table");
    }
  }

  private void error(Span span, String message, String help) {
    report.add(DiagnosticCode.TABLE_MERGE, span, message, help);
  }
}

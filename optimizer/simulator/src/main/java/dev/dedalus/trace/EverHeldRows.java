package dev.dedalus.trace;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.Relation;
import dev.dedalus.trace.TraceEvent.Change;
import dev.dedalus.trace.TraceEvent.Tick;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains the rows of {@code ever::component::relation} that a violation reads. Such a row may be
 * gone by then, so it is explained at the end of the first step after which it held.
 */
final class EverHeldRows {
  private final Map<NodeRow, Fact> awaited = new HashMap<>();
  private final Map<Fact, Integer> explained = new HashMap<>();

  private record NodeRow(NodeValue node, Fact fact) {}

  EverHeldRows(CheckedProgram program, List<RecordedRun.Entry> entries) {
    Map<String, Relation> relations = new HashMap<>();
    program
        .components()
        .forEach(component ->
            ObservedRelations.of(component)
                .forEach(relation ->
                    relations.put(
                        ObservedRelations.ever(component.name(), relation.name()), relation)));
    for (RecordedRun.Entry entry : entries) {
      if (entry.event() instanceof TraceEvent.Violation violation) {
        for (Fact told : violation.told()) {
          Relation relation = relations.get(told.relation());
          Row row = told.row();
          if (relation != null && row.get(0) instanceof NodeValue node) {
            Fact own = new Fact(ObservedRelations.read(relation), row.slice(1, row.arity()));
            awaited.put(new NodeRow(node, own), told);
          }
        }
      }
    }
  }

  /** Inspects a step that the node's history has just followed. */
  void stepped(NodeValue node, List<Tick> ticks, NodeHistory history) {
    for (Tick tick : ticks) {
      for (Change change : tick.changes()) {
        if (change.role() == Catalog.Role.RELATION && history.has(change.fact())) {
          Fact told = awaited.remove(new NodeRow(node, change.fact()));
          if (told != null) {
            explained.put(told, history.explain(change.fact()));
          }
        }
      }
    }
  }

  Optional<Integer> derivation(Fact told) {
    return Optional.ofNullable(explained.get(told));
  }
}

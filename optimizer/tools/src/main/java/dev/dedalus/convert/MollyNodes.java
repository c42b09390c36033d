package dev.dedalus.convert;

import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What nodes are called. A name says that there is a node where it stands in a first column, of a
 * fact or of a relation that a rule reads, and where something is sent to it: by a constant, or by
 * a variable whose values lead back to a column of facts.
 */
final class MollyNodes {
  private final MollyRelations relations;
  private final Set<Term> nodes = new LinkedHashSet<>();
  private final Set<Column> seen = new HashSet<>();
  private final Deque<Column> open = new ArrayDeque<>();

  private MollyNodes(MollyRelations relations) {
    this.relations = relations;
  }

  /** A column whose values are sent to. */
  private record Column(String relation, int index) {}

  /** In the order of the text, those with facts of their own first. */
  static List<Term> of(MollyRelations relations) {
    MollyNodes search = new MollyNodes(relations);
    relations.allFacts().stream()
        .map(Statement.Clause::head)
        .filter(head -> !head.relation().equals(MollyRelations.CRASH) && !head.columns().isEmpty())
        .forEach(head -> search.nodes.add(head.columns().getFirst()));
    relations.clauses().forEach(search::read);
    while (!search.open.isEmpty()) {
      search.follow(search.open.remove());
    }
    return List.copyOf(search.nodes);
  }

  private void read(Statement.Clause clause) {
    List<Term> columns = clause.head().columns();
    if (MollyRelations.isSent(clause) && !columns.isEmpty()) {
      lead(clause, columns.getFirst());
    }
    for (Statement.Atom atom : MollyRelations.atoms(clause)) {
      if (!relations.isGlobal(atom.relation())
          && !atom.columns().isEmpty()
          && atom.columns().getFirst() instanceof Term.Constant name) {
        nodes.add(name);
      }
    }
  }

  /** Where a rule has a value from that is the name of a node. */
  private void lead(Statement.Clause clause, Term name) {
    if (name instanceof Term.Constant) {
      nodes.add(name);
      return;
    }
    for (Statement.Atom atom : MollyRelations.atoms(clause)) {
      for (int i = 1; !atom.negated() && i < atom.columns().size(); i++) {
        Column column = new Column(atom.relation(), i);
        if (name instanceof Term.Variable
            && name.equals(atom.columns().get(i))
            && seen.add(column)) {
          open.add(column);
        }
      }
    }
  }

  private void follow(Column column) {
    for (Statement.Clause fact : relations.facts(column.relation())) {
      if (column.index() < fact.head().columns().size()) {
        nodes.add(fact.head().columns().get(column.index()));
      }
    }
    for (Statement.Clause clause : relations.rules(column.relation())) {
      if (column.index() < clause.head().columns().size()) {
        lead(clause, clause.head().columns().get(column.index()));
      }
    }
  }
}

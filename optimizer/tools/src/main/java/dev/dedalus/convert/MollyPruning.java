package dev.dedalus.convert;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes, with a warning, negations of relations that nothing derives and rules that need such a
 * relation. These occur often, because a file may be one of several that are meant to be read
 * together.
 */
final class MollyPruning {
  private final Problems problems;
  private final Set<String> warned = new HashSet<>();

  private MollyPruning(Problems problems) {
    this.problems = problems;
  }

  /** The rules that can fire, without the negations that are always true. */
  static List<Statement.Clause> of(
      List<Statement.Clause> clauses, List<Statement.Clause> facts, Problems problems) {
    Set<String> given = new HashSet<>(Set.of(MollyRelations.CRASH));
    facts.forEach(fact -> given.add(fact.head().relation()));
    List<DerivableRelations.Support> rules = new ArrayList<>();
    for (Statement.Clause clause : clauses) {
      Set<String> needs = new HashSet<>();
      MollyRelations.atoms(clause).stream()
          .filter(atom -> !atom.negated())
          .forEach(atom -> needs.add(atom.relation()));
      rules.add(new DerivableRelations.Support(clause.head().relation(), needs));
    }
    Set<String> derived = DerivableRelations.of(given, rules);
    MollyPruning rest = new MollyPruning(problems);
    List<Statement.Clause> left = new ArrayList<>();
    clauses.forEach(clause -> rest.keep(clause, derived, left));
    return left;
  }

  private void keep(Statement.Clause clause, Set<String> derived, List<Statement.Clause> kept) {
    List<Statement.Item> body = new ArrayList<>();
    for (Statement.Item item : clause.body()) {
      if (item instanceof Statement.Atom atom && !derived.contains(atom.relation())) {
        if (warned.add(atom.relation())) {
          problems.add(
              ConversionCode.LEFT_OUT,
              clause.text(),
              atom.span(),
              "nothing derives `" + atom.relation() + "`, so it has no rows",
              atom.negated()
                  ? "`notin " + atom.relation() + "` is always true and is omitted"
                  : "rules that read it never fire and are omitted");
        }
        if (!atom.negated()) {
          return;
        }
      } else {
        body.add(item);
      }
    }
    kept.add(
        body.size() == clause.body().size()
            ? clause
            : new Statement.Clause(
                clause.text(), clause.head(), clause.kind(), body, clause.span()));
  }
}

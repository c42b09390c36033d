package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;

/**
 * The occurrences of a part's changing relations, grouped by rule. All occurrences in one rule must
 * agree on the partition key. The heads of sending rules are left out, and so are the rules that
 * read {@link ForgetBounds}, and {@link KeylessEvents}.
 */
final class JoinedRelations {
  private final SequencedMap<String, List<List<Atom>>> rules = new LinkedHashMap<>();

  /**
   * An occurrence of a relation in a rule.
   *
   * @param terms the terms in its columns
   * @param columns the values of these terms
   * @param isHead whether the occurrence is the rule's head
   * @param loss the violation to report if its key differs from that of the other occurrences
   */
  record Atom(
      RuleValues values,
      String relation,
      List<Term> terms,
      List<Integer> columns,
      boolean isHead,
      Violation loss) {}

  JoinedRelations(
      Placement placement,
      Part part,
      EdbRelations edb,
      Set<String> told,
      Set<String> keyless,
      FunctionalDependencies dependencies) {
    for (CheckedRule rule : edb.idbRules()) {
      if (edb.changing(rule).stream().anyMatch(read -> told.contains(read.relation()))) {
        continue;
      }
      List<Atom> atoms = atoms(dependencies.values(placement, part.component(), rule), edb);
      atoms.removeIf(atom -> keyless.contains(atom.relation()));
      atoms.stream()
          .map(Atom::relation)
          .distinct()
          .forEach(name -> rules.computeIfAbsent(name, of -> new ArrayList<>()).add(atoms));
    }
  }

  private static List<Atom> atoms(RuleValues values, EdbRelations edb) {
    CheckedRule rule = values.rule();
    List<Atom> atoms = new ArrayList<>();
    for (BodyItem.Literal literal : edb.changing(rule)) {
      String message =
          rule.id() + " reads `" + literal.relation() + "` by columns other than its partition key";
      atoms.add(
          new Atom(
              values,
              literal.relation(),
              literal.arguments(),
              values.columns(literal),
              false,
              Violation.of(literal.negated() ? "S4" : "key", rule, literal, message)));
    }
    Rule.Head head = rule.rule().head();
    if (KeyAgreement.hasKeyedHead(rule)) {
      String message = rule.id() + " derives `" + head.relation() + "` without a common key";
      atoms.add(
          new Atom(
              values,
              head.relation(),
              head.arguments(),
              values.head(),
              true,
              Violation.ofHead(
                  KeyAgreement.groups(rule.rule()).isEmpty() ? "key" : "group", rule, message)));
    }
    return atoms;
  }

  /** All relations, in order of first occurrence. */
  SequencedSet<String> names() {
    return new LinkedHashSet<>(rules.keySet());
  }

  /** The rules in which a relation occurs, each as the list of all its occurrences. */
  List<List<Atom>> rulesOf(String relation) {
    return rules.getOrDefault(relation, List.of());
  }

  /** A relation and all relations that rules join with it, directly or indirectly. */
  List<String> joinedWith(String relation) {
    SequencedSet<String> met = new LinkedHashSet<>(List.of(relation));
    List<String> open = new ArrayList<>(met);
    for (int i = 0; i < open.size(); i++) {
      for (List<Atom> rule : rulesOf(open.get(i))) {
        rule.stream().map(Atom::relation).filter(met::add).forEach(open::add);
      }
    }
    return open;
  }
}

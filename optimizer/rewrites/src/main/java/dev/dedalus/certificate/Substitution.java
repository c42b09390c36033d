package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replaces a literal with the body of a rule that derives its relation.
 *
 * <p>The rule's head must consist of distinct variables, each of which is a column of a positive
 * literal. The rule then derives a row exactly when its body holds for that row and for some values
 * of its other variables. Renaming the head's variables to the literal's arguments, and all other
 * variables to unused names, preserves this.
 */
final class Substitution {
  private Substitution() {}

  static void requireRow(PartView view, CheckedRule rule) throws UnprovenException {
    Set<String> found = new TreeSet<>();
    for (BodyItem.Literal read : rule.literals()) {
      if (!read.negated() && !view.placement().program().functions().containsKey(read.relation())) {
        for (Term column : read.arguments()) {
          if (column instanceof Term.Variable variable) {
            found.add(variable.name());
          }
        }
      }
    }
    for (Term column : rule.rule().head().arguments()) {
      if (!(column instanceof Term.Variable variable) || !found.remove(variable.name())) {
        throw UnprovenException.head(
            "inline", rule, rule.id() + " must have only distinct variables in its head");
      }
    }
  }

  /** A copy of a rule in which the body of a definition replaces the literal of a relation. */
  static Rule in(PartView view, Rule rule, String relation, Rule definition) {
    List<BodyItem> body = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      if (!(item instanceof BodyItem.Literal read) || !read.relation().equals(relation)) {
        body.add(item);
        continue;
      }
      SortedMap<String, String> names = names(view, rule, read, definition);
      for (BodyItem inner : definition.body()) {
        body.add(
            TermTree.map(
                inner,
                leaf ->
                    leaf instanceof Term.Variable variable
                        ? new Term.Variable(
                            names.getOrDefault(variable.name(), variable.name()), variable.span())
                        : leaf));
      }
    }
    return new Rule(rule.kind(), rule.head(), body, rule.span());
  }

  /**
   * Renames the variables of a definition. Head variables take the names in the literal. Any other
   * variable gets a numeric suffix if the reader, a parameter or a constant already uses its name.
   */
  private static SortedMap<String, String> names(
      PartView view, Rule rule, BodyItem.Literal read, Rule definition) {
    Set<String> used = variables(rule);
    used.addAll(Constants.of(view));
    SortedMap<String, String> names = new TreeMap<>();
    List<Term> columns = definition.head().arguments();
    for (int i = 0; i < columns.size(); i++) {
      if (read.arguments().get(i) instanceof Term.Variable given
          && columns.get(i) instanceof Term.Variable column) {
        names.put(column.name(), given.name());
      }
    }
    for (String name : variables(definition)) {
      if (names.containsKey(name)) {
        continue;
      }
      int number = 1;
      while (used.contains(number == 1 ? name : name + number)) {
        number++;
      }
      names.put(name, number == 1 ? name : name + number);
      used.add(number == 1 ? name : name + number);
    }
    return names;
  }

  /** The variables of a rule in order of first occurrence, starting with the head. */
  private static Set<String> variables(Rule rule) {
    List<Term> terms = new ArrayList<>(TermTree.of(rule.head()));
    rule.body().forEach(item -> terms.addAll(TermTree.of(item)));
    return new LinkedHashSet<>(TermTree.variables(terms).keySet());
  }
}

package dev.dedalus.certificate.gates;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The rules of one part at a gate, with the kinds of their relations. */
record PartRules(Placement placement, Part part) {
  /** The {@code :-} and {@code :+} rules among some rules. */
  static List<CheckedRule> local(List<CheckedRule> rules) {
    return rules.stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NOW || retains(rule))
        .toList();
  }

  static boolean retains(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.NEXT;
  }

  static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }

  /** The given relations, and all that the rules derive once a condition on that set holds. */
  static Set<String> closure(
      Set<String> start, List<CheckedRule> rules, BiPredicate<CheckedRule, Set<String>> fires) {
    Set<String> found = new HashSet<>(start);
    for (boolean grown = true; grown; ) {
      grown = false;
      for (CheckedRule rule : rules) {
        grown |= fires.test(rule, found) && found.add(head(rule));
      }
    }
    return found;
  }

  static boolean readsAny(CheckedRule rule, Set<String> relations) {
    return rule.literals().stream().anyMatch(literal -> relations.contains(literal.relation()));
  }

  boolean is(String name, Relation.Kind kind) {
    return relation(name).filter(known -> known.kind() == kind).isPresent();
  }

  Optional<Relation> relation(String name) {
    return placement.relation(part.component(), name);
  }

  boolean isFunction(String name) {
    return placement.program().functions().containsKey(name);
  }

  /** The relations that have a {@code :+} rule. */
  Set<String> retained() {
    Set<String> names = new HashSet<>();
    part.rules().stream().filter(PartRules::retains).forEach(rule -> names.add(head(rule)));
    return names;
  }

  Set<String> durable() {
    Component component = placement.program().component(part.component());
    Set<String> names = retained();
    names.removeIf(name ->
        !placement.program().durable()
            || !GeneratedNames.isWritten(name)
            || !component.keeps(name));
    return names;
  }

  /** The relations that are read and never change, including functions. */
  Set<String> constant() {
    Set<String> changing = retained();
    changing.addAll(read(name -> relation(name).filter(Relation::isArrival).isPresent()));
    Set<String> all = closure(changing, local(part.rules()), PartRules::readsAny);
    return read(name -> !all.contains(name));
  }

  /** The relations and functions with a property that the part's rules read. */
  Set<String> read(Predicate<String> property) {
    Set<String> names = new HashSet<>();
    part.rules().forEach(rule -> rule.literals().forEach(one -> names.add(one.relation())));
    names.removeIf(property.negate());
    return names;
  }

  /** The local relations that can have rows while the part is quiet, given the gate's tables. */
  Set<String> standing(Set<String> tables) {
    Set<String> inputs = constant();
    inputs.addAll(tables);
    inputs.addAll(read(name -> is(name, Relation.Kind.SIGNAL)));
    List<CheckedRule> rules = new ArrayList<>(local(part.rules()));
    rules.removeIf(
        rule -> head(rule).equals(GeneratedNames.firstRows(GeneratedNames.shown(head(rule)))));
    while (true) {
      Set<String> heads = new HashSet<>();
      rules.forEach(rule -> heads.add(head(rule)));
      if (!rules.removeIf(
          rule ->
              rule.positiveRelations().stream()
                  .anyMatch(name -> !heads.contains(name) && !inputs.contains(name)))) {
        return heads;
      }
    }
  }

  /** The {@link #standing} relations, together with the inputs that can have rows at any time. */
  Set<String> lasting(Set<String> tables) {
    Set<String> names = standing(tables);
    names.addAll(constant());
    names.addAll(tables);
    names.addAll(read(name -> is(name, Relation.Kind.SIGNAL)));
    return names;
  }
}

package dev.dedalus.placement;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The relations at a gate that can have rows while the logical node is quiet
 * (docs/internals/gates.md#terms). All others are events.
 *
 * @param tables the standing channels from the upstream part
 * @param upstream the standing relations of the upstream part, with its EDB and its links up
 * @param downstream those of the downstream part, with its EDB and the tables
 */
public record StandingRelations(Set<String> tables, Set<String> upstream, Set<String> downstream) {
  /**
   * Analyzes the parts at a gate.
   *
   * @param given further relations of the downstream part that count as standing
   */
  public static StandingRelations of(Placement placement, Gate gate, Set<String> given) {
    Part upstream = placement.part(gate.from());
    Part downstream = placement.part(gate.to());
    Set<String> up = new HashSet<>(gate.links().up());
    while (true) {
      Set<String> central = standing(placement, upstream, up);
      Set<String> tables = channels(upstream, gate.channels(), central);
      Set<String> inputs = new HashSet<>(tables);
      inputs.addAll(given);
      Set<String> standing = standing(placement, downstream, inputs);
      if (!up.retainAll(channels(downstream, up, standing))) {
        return new StandingRelations(tables, central, standing);
      }
    }
  }

  private static Set<String> channels(Part sender, Set<String> channels, Set<String> standing) {
    return sender.rules().stream()
        .filter(
            rule -> channels.contains(head(rule)) && standing.containsAll(rule.positiveRelations()))
        .map(StandingRelations::head)
        .collect(Collectors.toSet());
  }

  private static Set<String> standing(Placement placement, Part part, Set<String> inputs) {
    Set<String> given = new HashSet<>(inputs);
    given.addAll(placement.program().functions().keySet());
    part.rules().stream()
        .flatMap(rule -> rule.positiveRelations().stream())
        .flatMap(name -> placement.relation(part.component(), name).stream())
        .filter(relation -> relation.isBuiltIn() || relation.kind() == Relation.Kind.SIGNAL)
        .forEach(relation -> given.add(relation.name()));
    List<CheckedRule> rules = new ArrayList<>(part.rules());
    rules.removeIf(rule -> !derives(rule) || isNew(head(rule)));
    Set<String> names = new HashSet<>();
    do {
      names.clear();
      names.addAll(given);
      rules.forEach(rule -> names.add(head(rule)));
    } while (rules.removeIf(rule -> !names.containsAll(rule.positiveRelations())));
    return names;
  }

  private static boolean derives(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT;
  }

  private static boolean isNew(String relation) {
    return relation.equals(GeneratedNames.firstRows(GeneratedNames.shown(relation)));
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }
}

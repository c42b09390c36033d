package dev.dedalus.evaluate;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rows with which a physical node starts.
 *
 * @param facts the rows of {@code init} that belong to this node
 * @param remembering the relations whose initial rows must not count as {@code new}
 */
public record InitialRows(List<Fact> facts, Set<String> remembering) {
  public InitialRows {
    facts = List.copyOf(facts);
    remembering = Set.copyOf(remembering);
  }

  /** Computes the initial rows of a node. */
  public static InitialRows of(Placement placement, PhysicalNode node) {
    Part part = placement.part(node.part());
    Set<String> remembering = new HashSet<>();
    Set<String> tables = new HashSet<>();
    List<Fact> facts = new ArrayList<>();
    for (CheckedRule rule : part.rules()) {
      String name = rule.rule().head().relation();
      if (name.endsWith(GeneratedNames.SEEN)) {
        remembering.add(GeneratedNames.shown(name));
      }
      if (rule.rule().kind() == Rule.Kind.NEXT && tables.add(name)) {
        placement
            .relation(part.component(), name)
            .flatMap(Relation::table)
            .ifPresent(table -> table.init().forEach(row -> facts.add(new Fact(name, row))));
      }
    }
    facts.removeIf(fact -> !belongs(fact, part, node));
    return new InitialRows(facts, remembering);
  }

  private static boolean belongs(Fact fact, Part part, PhysicalNode node) {
    if (part.partitions() == 1
        || !(part.distribution() instanceof Distribution.ByKey(Map<String, Key> keys))) {
      return true;
    }
    Key key = keys.get(fact.relation());
    return key == null
        || CanonicalBytes.partition(CanonicalBytes.slot(key.of(fact.row())), part.partitions())
            == node.partition();
  }

  /** The initial facts, with the facts that mark them as already seen. */
  Set<Fact> all() {
    return with(facts);
  }

  /** The given facts instead of the initial ones, with the facts that mark them as already seen. */
  Set<Fact> with(List<Fact> others) {
    Set<Fact> all = new LinkedHashSet<>(others);
    for (Fact fact : others) {
      if (remembering.contains(fact.relation())) {
        all.add(new Fact(fact.relation() + GeneratedNames.SEEN, fact.row()));
      }
    }
    return all;
  }
}

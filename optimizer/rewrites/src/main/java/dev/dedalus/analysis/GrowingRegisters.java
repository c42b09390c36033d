package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the {@code keep max} registers whose values only grow: no rule forgets their rows, and the
 * other half does not derive them.
 *
 * <p>For each key, such a register holds the greatest value derived so far, regardless of the order
 * and grouping of the derivations. This is not true of its other columns, because a later row can
 * replace them.
 */
final class GrowingRegisters {
  private final SortedMap<String, Relation.Register> registers = new TreeMap<>();

  /**
   * Finds the growing registers that the given rules retain.
   *
   * @param part the part that contains the rules
   * @param foreign the relations that the part's other rules derive
   */
  GrowingRegisters(Placement placement, Part part, List<CheckedRule> rules, Set<String> foreign) {
    for (CheckedRule rule : rules) {
      String name = rule.rule().head().relation();
      if (rule.rule().kind() == Rule.Kind.NEXT && !foreign.contains(name)) {
        register(placement, part, name)
            .filter(_ -> Persistence.isRemembered(placement, part, name, CheckedRule::copiesItself))
            .ifPresent(register -> registers.put(name, register));
      }
    }
  }

  private static Optional<Relation.Register> register(Placement placement, Part part, String name) {
    return placement
        .relation(part.component(), name)
        .flatMap(Relation::table)
        .flatMap(Relation.Table::register)
        .filter(Relation.Register::max);
  }

  /** The names of the registers, in order. */
  SortedSet<String> names() {
    return new TreeSet<>(registers.keySet());
  }

  /** Whether a rule is an implied rule that selects or retains the row of such a register. */
  boolean hold(CheckedRule rule) {
    String name = rule.rule().head().relation();
    return rule.implied()
        && registers.containsKey(GeneratedNames.shown(name))
        && !name.equals(GeneratedNames.firstRows(GeneratedNames.shown(name)))
        && !name.endsWith(GeneratedNames.SEEN);
  }

  /** The index of the value column, if a literal of this relation reads a growing register. */
  Optional<Integer> value(String read) {
    return held(read).map(Relation.Register::value);
  }

  /**
   * Whether a column of a growing register is neither key nor value, so that it can change
   * arbitrarily.
   */
  boolean isReplaced(String read, int column) {
    return held(read)
        .filter(register -> register.value() != column && !register.key().contains(column))
        .isPresent();
  }

  private Optional<Relation.Register> held(String read) {
    String name = GeneratedNames.shown(read);
    return read.equals(GeneratedNames.top(name))
        ? Optional.ofNullable(registers.get(name))
        : Optional.empty();
  }
}

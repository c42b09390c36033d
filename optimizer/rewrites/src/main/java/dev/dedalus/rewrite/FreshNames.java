package dev.dedalus.rewrite;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Term;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Chooses names for new variables of a rule. They differ from the rule's variables, and from the
 * program's parameters and constants.
 */
final class FreshNames {
  private final Set<String> taken;

  /**
   * Creates a source of unused names.
   *
   * @param terms the terms whose variable names are taken
   */
  FreshNames(Placement placement, Collection<? extends Term> terms) {
    taken = new HashSet<>(TermTree.variables(terms).keySet());
    placement.program().source().parameters().forEach(known -> taken.add(known.name()));
    for (Declaration declaration : placement.program().source().declarations()) {
      if (declaration instanceof Declaration.Const known) {
        taken.add(known.name());
      }
    }
  }

  /**
   * Reserves the given name or, if it is taken, the name with the smallest free suffix from 2 up.
   */
  String take(String name) {
    String free = name;
    for (int i = 2; !taken.add(free); i++) {
      free = name + i;
    }
    return free;
  }
}

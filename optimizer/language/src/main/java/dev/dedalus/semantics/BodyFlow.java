package dev.dedalus.semantics;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Finds the variables that the items of a body need and bind.
 *
 * @param inputs returns the number of arguments of a function, and 0 for a relation
 */
public record BodyFlow(ToIntFunction<String> inputs) {
  /** Returns the flow in the rules of a checked program. */
  public static BodyFlow of(CheckedProgram program) {
    return new BodyFlow(name ->
        Optional.ofNullable(program.functions().get(name))
            .map(function -> function.arguments().size())
            .orElse(0));
  }

  /** Returns the names of the variables in some terms. */
  public static Set<String> names(Collection<? extends Term> terms) {
    return new LinkedHashSet<>(TermTree.variables(terms).keySet());
  }

  /** Returns the terms of an item that are matched against values, and so can bind variables. */
  public List<Term> patterns(BodyItem item) {
    return switch (item) {
      case BodyItem.Literal literal ->
          literal.negated()
              ? List.of()
              : TermTree.of(literal).stream().skip(inputs.applyAsInt(literal.relation())).toList();
      case BodyItem.Comparison _ -> List.of();
      case BodyItem.Binding _, BodyItem.Range _, BodyItem.Element _ ->
          TermTree.of(item).subList(0, 1);
    };
  }

  /** Returns the variables that some items bind. */
  public Set<String> binds(List<BodyItem> items) {
    return names(
        items.stream()
            .flatMap(item -> patterns(item).stream())
            .flatMap(pattern -> TermTree.binds(pattern).stream())
            .toList());
  }

  /**
   * Returns the variables that an item uses outside its patterns, or in expressions within them.
   */
  public Set<String> uses(BodyItem item) {
    List<Term> used = new ArrayList<>(TermTree.of(item));
    for (Term pattern : patterns(item)) {
      used.remove(pattern);
      used.addAll(TermTree.computed(pattern));
    }
    return names(used);
  }
}

package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The relations of a part that lose rows only in a crash. A rule {@code r(x) :+ r(x)} retains such
 * a relation, no other {@code :+} rule derives it, and no {@code forget} rule names it.
 */
final class CarriedRelations {
  private final PartView view;
  private final Set<String> names = new TreeSet<>();

  CarriedRelations(PartView view) {
    this.view = view;
    for (CheckedRule rule : view.part().rules()) {
      if (isCarrying(rule)) {
        names.add(rule.rule().head().relation());
      }
    }
    view.placement().partsOf(view.part().component()).stream()
        .flatMap(part -> part.rules().stream())
        .filter(rule -> rule.rule().kind() == Rule.Kind.FORGET)
        .forEach(rule -> names.remove(rule.rule().head().relation()));
    view.part().rules().stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT && !isCarrying(rule))
        .forEach(rule -> names.remove(rule.rule().head().relation()));
  }

  boolean contains(String relation) {
    return names.contains(relation);
  }

  /**
   * Whether a rule is {@code r(x) :+ r(x)} after desugaring, with distinct variables as columns.
   */
  static boolean isCarrying(CheckedRule rule) {
    List<Term> columns = rule.rule().head().arguments();
    Set<String> variables = new TreeSet<>();
    return rule.rule().kind() == Rule.Kind.NEXT
        && rule.rule().body().size() == 1
        && rule.rule().body().getFirst() instanceof BodyItem.Literal read
        && !read.negated()
        && read.relation().equals(rule.rule().head().relation())
        && read.arguments().equals(columns)
        && columns.stream()
            .allMatch(column ->
                column instanceof Term.Variable variable && variables.add(variable.name()));
  }

  /**
   * Requires that either all or none of the given relations are durable. A crash then cannot
   * preserve a derived row while it loses the rows from which it was derived. The relations that
   * record which rows are no longer {@code new} are ignored, because they are recovered with their
   * tables.
   */
  void requireKeptTogether(Collection<String> carried) throws UnprovenException {
    List<String> relations =
        carried.stream().filter(name -> !name.endsWith(GeneratedNames.SEEN)).toList();
    Optional<List<String>> keeps =
        view.placement().program().component(view.part().component()).keeps();
    if (keeps.isPresent()) {
      long kept = relations.stream().filter(keeps.get()::contains).count();
      if (kept > 0 && kept < relations.size()) {
        throw UnprovenException.of("keeps", "of " + relations + " only some are durable");
      }
    }
  }
}

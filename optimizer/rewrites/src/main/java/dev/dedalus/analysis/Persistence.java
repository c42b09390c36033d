package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides whether a relation retains all its rows. It does if it has a {@code :+} rule, all its
 * {@code :+} rules have the form {@code r(x) :+ r(x)}, which {@code table r} implies, and no {@code
 * forget} rule names it. Neither {@code r(x) :+ r(x), !q(x)} nor {@code r(x, 0) :+ r(x, 0)} has
 * that form.
 */
public final class Persistence {
  private Persistence() {}

  /**
   * Whether a part retains all rows of a relation, even through a crash. The component must list
   * the relation under {@code keeps}, and the plan must have WALs. A register qualifies too,
   * because it never loses its best row.
   */
  public static boolean persists(Placement placement, Part part, String relation) {
    return placement.program().durable()
        && isRemembered(placement, part, relation, CheckedRule::copiesItself)
        && placement.program().component(part.component()).keeps(relation);
  }

  /**
   * Whether a part retains all rows of a relation until it crashes. A register does not qualify.
   */
  public static boolean isCarried(Placement placement, Part part, String relation) {
    return isRemembered(placement, part, relation, Persistence::carriesEachRow);
  }

  /**
   * Whether a rule is {@code r(x) :+ r(x)} both before and after desugaring, which excludes
   * registers.
   */
  static boolean carriesEachRow(CheckedRule rule) {
    return rule.copiesItself() && rule.shown().equals(rule.rule());
  }

  /**
   * Whether a relation has {@code :+} rules in a part, all of them satisfy a test, and no part of
   * the component forgets its rows.
   */
  static boolean isRemembered(
      Placement placement, Part part, String relation, Predicate<CheckedRule> carries) {
    List<CheckedRule> carrying =
        part.rules().stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT && isFor(rule, relation))
            .toList();
    return !carrying.isEmpty()
        && carrying.stream().allMatch(carries)
        && placement.partsOf(part.component()).stream()
            .flatMap(other -> other.rules().stream())
            .noneMatch(rule -> rule.rule().kind() == Rule.Kind.FORGET && isFor(rule, relation));
  }

  private static boolean isFor(CheckedRule rule, String relation) {
    return rule.rule().head().relation().equals(relation);
  }
}

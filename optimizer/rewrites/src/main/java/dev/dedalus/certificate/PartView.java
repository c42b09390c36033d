package dev.dedalus.certificate;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rules of a part, with its relations classified as changing or constant.
 *
 * <p>Built-in relations and functions are constant. The changing relations are the arrivals, the
 * heads of all rules other than {@code :-} rules, the relations that no rule of the part derives,
 * and every relation that depends on one of these. All others are the same in every tick of a
 * logical node (EDB).
 */
final class PartView {
  private final Placement placement;
  private final Part part;
  private final Set<String> replicated;
  private final Set<String> changing = new TreeSet<>();

  PartView(Placement placement, Part part) {
    this(placement, part, Set.of());
  }

  /**
   * Creates the view of one partition behind an acknowledged or keyed gate. The replicated
   * relations count as constant, and so do the relations that {@code :-} and {@code :+} rules
   * derive from constant relations alone. They are the same on all partitions, and do not change in
   * a partition's own steps.
   */
  PartView(Placement placement, Part part, Set<String> replicated) {
    this.placement = placement;
    this.part = part;
    this.replicated = replicated;
    Set<String> names = new TreeSet<>();
    Set<String> derived = new TreeSet<>();
    for (CheckedRule rule : part.rules()) {
      names.add(rule.rule().head().relation());
      rule.literals().forEach(literal -> names.add(literal.relation()));
      boolean carries = rule.rule().kind() == Rule.Kind.NEXT && !replicated.isEmpty();
      if (rule.rule().kind() == Rule.Kind.NOW || carries) {
        derived.add(rule.rule().head().relation());
      } else {
        changing.add(rule.rule().head().relation());
      }
    }
    for (String name : names) {
      if (!placement.program().functions().containsKey(name)
          && !isBuiltIn(name)
          && !replicated.contains(name)
          && !(derived.contains(name) && is(name, Relation.Kind.LOCAL))) {
        changing.add(name);
      }
    }
    spread();
  }

  private void spread() {
    int before;
    do {
      before = changing.size();
      for (CheckedRule rule : part.rules()) {
        if (!changing(rule).isEmpty()) {
          changing.add(rule.rule().head().relation());
        }
      }
    } while (changing.size() > before);
  }

  /** Returns the view of other rules at the same gate. */
  PartView of(Part other) {
    return new PartView(placement, other, replicated);
  }

  Part part() {
    return part;
  }

  Placement placement() {
    return placement;
  }

  /** Whether a rule derives a constant relation. */
  boolean isConstant(CheckedRule rule) {
    return isConstant(rule.rule().head().relation());
  }

  boolean isConstant(String relation) {
    return !changing.contains(relation);
  }

  /** The rules whose heads are changing relations, in the part's order. */
  List<CheckedRule> rules() {
    return part.rules().stream().filter(rule -> !isConstant(rule)).toList();
  }

  /** The literals of a rule that read changing relations, in body order. */
  List<BodyItem.Literal> changing(CheckedRule rule) {
    return rule.literals().stream()
        .filter(literal -> changing.contains(literal.relation()))
        .toList();
  }

  boolean isArrival(String relation) {
    return relation(relation).filter(Relation::isArrival).isPresent();
  }

  /** Whether a relation is the reply to a request, of which only the first counts. */
  boolean answersRequest(String relation) {
    return placement.program().requests().stream()
        .anyMatch(request -> request.replies().contains(relation));
  }

  boolean is(String relation, Relation.Kind kind) {
    return relation(relation).filter(known -> known.kind() == kind).isPresent();
  }

  Optional<Relation> relation(String name) {
    return placement.relation(part.component(), name);
  }

  /** Whether a relation is a timer that waits for no rows of this part. */
  boolean isUnkeyedTimer(String relation) {
    return is(relation, Relation.Kind.TIMER)
        && part.rules().stream()
            .map(CheckedRule::rule)
            .noneMatch(
                rule -> rule.kind() == Rule.Kind.AFTER && rule.head().relation().equals(relation));
  }

  /** Whether a channel's name denotes that channel in a part, and not a local relation. */
  boolean means(Part other, Relation channel) {
    return placement
        .relation(other.component(), channel.name())
        .filter(channel::equals)
        .isPresent();
  }

  private boolean isBuiltIn(String name) {
    return relation(name).filter(Relation::isBuiltIn).isPresent();
  }

  /** Requires that no given rule reads {@code incarnation}, directly or through EDB rules (S7). */
  void requireNoIncarnation(List<CheckedRule> rules) throws UnprovenException {
    CheckedRule rule = firstWithIncarnation(rules).orElse(null);
    if (rule != null) {
      throw UnprovenException.head("S7", rule, rule.id() + " depends on `incarnation`");
    }
  }

  Optional<CheckedRule> firstWithIncarnation(List<CheckedRule> rules) {
    Set<String> telling = new TreeSet<>();
    int before;
    do {
      before = telling.size();
      for (CheckedRule rule : part.rules()) {
        if (isConstant(rule) && tells(rule, telling)) {
          telling.add(rule.rule().head().relation());
        }
      }
    } while (telling.size() > before);
    return rules.stream().filter(rule -> tells(rule, telling)).findFirst();
  }

  private boolean tells(CheckedRule rule, Set<String> telling) {
    return rule.literals().stream()
        .map(BodyItem.Literal::relation)
        .anyMatch(name -> telling.contains(name) || is(name, Relation.Kind.INCARNATION));
  }

  /** Requires that every given rule, other than a {@code :-} rule, reads a changing relation. */
  void requireUnpinned(List<CheckedRule> rules) throws UnprovenException {
    for (CheckedRule rule : rules) {
      if (rule.rule().kind() != Rule.Kind.NOW && changing(rule).isEmpty()) {
        throw UnprovenException.head("pinned", rule, rule.id() + " reads only constant relations");
      }
    }
  }
}

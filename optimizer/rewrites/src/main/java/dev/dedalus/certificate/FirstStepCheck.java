package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the condition {@code first-step} (docs/internals/rewrites.md#first-steps). It finds the
 * relations that stay empty in a first step, and follows the volatile, the varying and the
 * unsettled relations forward through the remaining rules.
 */
final class FirstStepCheck {
  private final Part part;
  private final Set<String> kept = new HashSet<>();
  private final Set<String> lost = new HashSet<>();
  private final Set<String> varying = new HashSet<>();
  private final Set<String> empty = new HashSet<>();
  private final boolean isAtGate;
  private final boolean hasRoles;
  private boolean readsIncarnation;
  private boolean readsClock;

  private FirstStepCheck(Placement placement, Component component, Part part) {
    this.part = part;
    this.hasRoles = placement.hasRoles(part);
    this.isAtGate = placement.gateAt(part.name()).isPresent();
    for (CheckedRule rule : part.rules()) {
      String head = rule.rule().head().relation();
      if (rule.rule().kind() == Rule.Kind.NEXT) {
        (GeneratedNames.isWritten(head) && component.keeps(head) ? kept : lost).add(head);
      }
      for (BodyItem.Literal literal : rule.literals()) {
        placement
            .relation(component, literal.relation())
            .ifPresent(relation -> classify(literal.relation(), relation));
      }
    }
    lost.removeIf(
        name -> kept.stream().anyMatch(table -> name.equals(table + GeneratedNames.SEEN)));
    empty.removeAll(kept);
    empty.removeAll(placement.program().functions().keySet());
    for (Gate gate : placement.gates()) {
      if (gate.to().equals(part.name())) {
        new FirstStepCheck(placement, component, placement.part(gate.from()))
            .findLive().stream()
                .map(rule -> rule.rule().head().relation())
                .filter(name -> gate.channels().contains(name))
                .forEach(varying::add);
        empty.removeAll(varying);
      }
    }
  }

  private void classify(String name, Relation relation) {
    readsIncarnation |= relation.kind() == Relation.Kind.INCARNATION;
    readsClock |= relation.kind() == Relation.Kind.CLOCK;
    if (relation.kind() == Relation.Kind.INCARNATION || relation.kind() == Relation.Kind.SIGNAL) {
      varying.add(name);
    } else if (!relation.isBuiltIn()
        && relation.table().map(table -> table.init().isEmpty()).orElse(true)) {
      empty.add(name);
    }
  }

  static void require(Placement after) throws UnprovenException {
    if (!after.program().durable()) {
      return;
    }
    for (Component component : after.program().components()) {
      List<Part> parts = after.partsOf(component.name());
      List<FirstStepCheck> checks =
          parts.stream().map(part -> new FirstStepCheck(after, component, part)).toList();
      // The two parts at a joint gate commit their first step together.
      int commits = 0;
      for (FirstStepCheck one : checks) {
        Optional<Gate> joint = after.gateAt(one.part.name()).filter(Gate::isJoint);
        if (joint.isEmpty()) {
          commits += one.groupMembers();
        } else if (joint.get().from().equals(one.part.name())) {
          commits++;
        }
      }
      if (commits < 2
          || checks.stream()
              .allMatch(one -> one.lost.isEmpty() && one.varying.isEmpty() && !one.readsClock)) {
        continue;
      }
      for (FirstStepCheck check : checks) {
        if (!check.kept.isEmpty()) {
          check.requireRepeatable(parts);
        }
      }
    }
  }

  private int groupMembers() {
    return kept.isEmpty() && lost.isEmpty() && !readsIncarnation && !isAtGate && !hasRoles
        ? 0
        : part.partitions();
  }

  /** Returns the live rules, and removes the relations that they derive from the empty ones. */
  private List<CheckedRule> findLive() {
    List<CheckedRule> live;
    do {
      live = part.rules().stream().filter(rule -> !isDead(rule.rule())).toList();
    } while (empty.removeAll(local(live).stream().map(rule -> rule.head().relation()).toList()));
    return live;
  }

  private static List<Rule> local(List<CheckedRule> rules) {
    return rules.stream()
        .map(CheckedRule::rule)
        .filter(rule -> rule.kind() == Rule.Kind.NOW || rule.kind() == Rule.Kind.NEXT)
        .toList();
  }

  private void requireRepeatable(List<Part> parts) throws UnprovenException {
    List<CheckedRule> live = findLive();
    List<Rule> local = local(live);
    Set<String> ofLost = dependents(lost, local);
    Set<String> ofVarying = dependents(varying, local);
    Set<String> ofUnsettled = dependents(unsettled(local), local);
    for (CheckedRule checked : live) {
      Rule rule = checked.rule();
      String head = rule.head().relation();
      boolean isNoticed =
          switch (rule.kind()) {
            case NOW, NEXT ->
                kept.contains(head)
                    ? reads(rule, ofLost) || reads(rule, ofVarying)
                    : lost.contains(head) && reads(rule, ofUnsettled);
            case FORGET -> reads(rule, ofUnsettled);
            case SEND ->
                reads(rule, ofUnsettled)
                    && (reads(rule, ofVarying) || parts.stream().anyMatch(one -> one.reads(head)));
            case AFTER -> false;
          };
      if (isNoticed) {
        throw UnprovenException.head(
            "first-step",
            checked,
            checked.id() + " can show that a crash has lost the first step of one process");
      }
    }
  }

  /** The durable relations that the rules do not merely copy from tick to tick. */
  private Set<String> unsettled(List<Rule> local) {
    Set<String> uncopied = new HashSet<>(kept);
    Set<String> written = new HashSet<>();
    for (Rule rule : local) {
      String name = rule.head().relation();
      List<Term> row = rule.head().arguments();
      if (rule.kind() == Rule.Kind.NEXT
          && row.stream().distinct().count() == row.size()
          && (yields(rule, name, row, row) || yields(rule, GeneratedNames.top(name), row, row))) {
        uncopied.remove(name);
      } else if (kept.contains(name)) {
        written.add(name);
      }
    }
    written.addAll(uncopied);
    return written;
  }

  private Set<String> dependents(Set<String> sources, List<Rule> local) {
    Set<String> reached = new HashSet<>(sources);
    reached.removeAll(empty);
    int before;
    do {
      before = reached.size();
      for (Rule rule : local) {
        if (reads(rule, reached)) {
          reached.add(rule.head().relation());
        }
      }
    } while (reached.size() > before);
    return reached;
  }

  private static boolean reads(Rule rule, Set<String> relations) {
    return rule.literals().stream().anyMatch(literal -> relations.contains(literal.relation()));
  }

  /** Whether a rule needs a row of an empty relation, or one that yields a row which it negates. */
  private boolean isDead(Rule rule) {
    return rule.literals().stream()
        .filter(literal -> !literal.negated())
        .anyMatch(held ->
            empty.contains(held.relation())
                || rule.literals().stream().anyMatch(not -> not.negated() && follows(not, held)));
  }

  private boolean follows(BodyItem.Literal result, BodyItem.Literal held) {
    return part.rules().stream()
        .map(CheckedRule::rule)
        .anyMatch(rule ->
            rule.kind() == Rule.Kind.NOW
                && rule.head().relation().equals(result.relation())
                && yields(rule, held.relation(), held.arguments(), result.arguments()));
  }

  /** Whether a rule always derives a match of {@code result} from this row of a relation. */
  private boolean yields(Rule rule, String relation, List<Term> row, List<Term> result) {
    List<BodyItem> conditions = new ArrayList<>(rule.body());
    conditions.removeIf(item ->
        item instanceof BodyItem.Literal not
            && not.negated()
            && empty.contains(not.relation())
            && not.arguments().stream().allMatch(FirstStepCheck::cannotFail));
    if (conditions.size() != 1
        || !(conditions.getFirst() instanceof BodyItem.Literal only)
        || only.negated()
        || !only.relation().equals(relation)) {
      return false;
    }
    Map<Term, Term> bound = new HashMap<>();
    for (int column = 0; column < row.size(); column++) {
      Term pattern = only.arguments().get(column);
      if (!(pattern instanceof Term.Wildcard)
          && (!(pattern instanceof Term.Variable) || bound.put(pattern, row.get(column)) != null)) {
        return false;
      }
    }
    for (int column = 0; column < result.size(); column++) {
      Term value = bound.get(rule.head().arguments().get(column));
      boolean isEqual = value instanceof Term.Variable && value.equals(result.get(column));
      if (value == null || !(isEqual || result.get(column) instanceof Term.Wildcard)) {
        return false;
      }
    }
    return true;
  }

  private static boolean cannotFail(Term term) {
    return switch (term) {
      case Term.Variable _, Term.Wildcard _, Term.Constant _, Term.Named _ -> true;
      default -> false;
    };
  }
}

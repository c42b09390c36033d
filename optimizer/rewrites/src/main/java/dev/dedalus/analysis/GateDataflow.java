package dev.dedalus.analysis;

import static dev.dedalus.analysis.FirstStepRules.derives;
import static dev.dedalus.analysis.FirstStepRules.head;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the rules behind a gate that a batch can run, and those on which durable rows depend. The
 * terms are defined in docs/internals/gates.md#terms.
 */
public final class GateDataflow {
  private final Placement placement;
  private final Part downstream;
  private final Set<String> durable;
  private final Set<String> events = new HashSet<>();
  private final Set<String> standing;
  private final List<CheckedRule> unguarded;
  private final List<CheckedRule> cone;
  private final List<CheckedRule> reached;

  private GateDataflow(Placement placement, Gate gate) {
    this.placement = placement;
    this.downstream = placement.part(gate.to());
    this.durable = Set.copyOf(KeptRelations.durable(placement, downstream));
    Part upstream = placement.part(gate.from());
    Set<String> forwarded = standing(upstream, Set.of());
    for (CheckedRule rule : upstream.rules()) {
      if (gate.channels().contains(head(rule))
          && !forwarded.containsAll(rule.positiveRelations())) {
        events.add(head(rule));
      }
    }
    Set<String> tables = new HashSet<>(gate.channels());
    tables.removeAll(events);
    this.standing = standing(downstream, tables);
    this.unguarded = findUnguarded();
    this.cone = findCone();
    this.reached = findReached(gate.channels());
  }

  /** Analyzes the parts at a gate. */
  public static GateDataflow of(Placement placement, Gate gate) {
    return new GateDataflow(placement, gate);
  }

  /** The relations that can have rows while a part is quiet, including the EDB and the inputs. */
  private Set<String> standing(Part part, Set<String> inputs) {
    EdbRelations edb = EdbRelations.of(placement, part);
    Set<String> given = new HashSet<>(inputs);
    part.rules().stream()
        .flatMap(rule -> rule.positiveRelations().stream())
        .filter(name -> edb.isConstant(name) || hasKind(name, Relation.Kind.SIGNAL))
        .forEach(given::add);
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

  private static boolean isNew(String relation) {
    return relation.equals(GeneratedNames.firstRows(GeneratedNames.shown(relation)));
  }

  private List<CheckedRule> findUnguarded() {
    Set<String> populated = new HashSet<>(standing);
    populated.addAll(events);
    populated.addAll(durable);
    return closure(
        downstream.rules(),
        populated,
        rule -> populated.containsAll(rule.positiveRelations()),
        FirstStepRules::derives);
  }

  private List<CheckedRule> findReached(Set<String> channels) {
    Set<String> changed = new HashSet<>(channels);
    // The step of a batch also drops the rows that it may forget, and then continues.
    return closure(
        unguarded,
        changed,
        rule -> changed.stream().anyMatch(rule::reads),
        rule -> derives(rule) || rule.rule().kind() == Rule.Kind.FORGET);
  }

  /**
   * Adds the heads that the selected rules write to some names, until that selects no more rules.
   */
  private static List<CheckedRule> closure(
      List<CheckedRule> rules,
      Set<String> names,
      Predicate<CheckedRule> isSelected,
      Predicate<CheckedRule> writes) {
    List<CheckedRule> selected;
    do {
      selected = rules.stream().filter(isSelected).toList();
    } while (names.addAll(selected.stream().filter(writes).map(FirstStepRules::head).toList()));
    return selected;
  }

  private List<CheckedRule> findCone() {
    Set<String> needed = new HashSet<>(durable);
    List<CheckedRule> rules;
    do {
      rules =
          unguarded.stream().filter(rule -> derives(rule) && needed.contains(head(rule))).toList();
    } while (needed.addAll(reads(rules).toList()));
    return rules;
  }

  private static Stream<String> reads(List<CheckedRule> rules) {
    return rules.stream().flatMap(rule -> rule.literals().stream()).map(BodyItem.Literal::relation);
  }

  boolean hasKind(String relation, Relation.Kind kind) {
    return placement
        .relation(downstream.component(), relation)
        .filter(known -> known.kind() == kind)
        .isPresent();
  }

  /** Whether a relation is a channel of the gate that is empty while the upstream part is quiet. */
  public boolean isEvent(String relation) {
    return events.contains(relation);
  }

  /** Whether a crash can change the rows with which a relation begins a step. */
  boolean isVolatile(String relation) {
    return standing.contains(relation)
        && !durable.contains(relation)
        && durable.stream().noneMatch(name -> relation.equals(name + GeneratedNames.SEEN))
        && isRetained(relation);
  }

  boolean isRetained(String relation) {
    return downstream.rules().stream()
        .anyMatch(rule -> rule.rule().kind() == Rule.Kind.NEXT && head(rule).equals(relation));
  }

  /** The events on which durable rows depend. */
  public SortedSet<String> loggedChannels() {
    return reads(cone).filter(events::contains).collect(Collectors.toCollection(TreeSet::new));
  }

  List<CheckedRule> unguarded() {
    return unguarded;
  }

  List<CheckedRule> cone() {
    return cone;
  }

  List<CheckedRule> reached() {
    return reached;
  }

  /**
   * Returns the placement in which the downstream part replays logged batches. That part has only
   * the cone, and the guarded {@code :+} rules of durable relations, which give it the same WAL.
   */
  public Placement forReplay() {
    Set<String> ids = cone.stream().map(CheckedRule::id).collect(Collectors.toSet());
    EdbRelations edb = EdbRelations.of(placement, downstream);
    Part replaying =
        downstream.withRules(
            downstream.rules().stream()
                .filter(rule ->
                    ids.contains(rule.id())
                        || edb.isEdbRule(rule)
                        || (rule.rule().kind() == Rule.Kind.NEXT && durable.contains(head(rule))))
                .toList());
    return placement.with(
        placement.generated(),
        placement.parts().stream()
            .map(part -> part.name().equals(replaying.name()) ? replaying : part)
            .toList());
  }
}

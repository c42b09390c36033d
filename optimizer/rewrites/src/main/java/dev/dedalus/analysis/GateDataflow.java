package dev.dedalus.analysis;

import static dev.dedalus.analysis.FirstStepRules.derives;
import static dev.dedalus.analysis.FirstStepRules.head;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.StandingRelations;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the rules behind a gate that a batch can run, and those on which durable rows depend. The
 * terms are defined in docs/internals/gates.md#terms.
 */
public final class GateDataflow {
  private final Placement placement;
  private final Part downstream;
  private final Set<String> durable;
  private final Gate gate;
  private final Set<String> tables;
  private final Set<String> standing;
  private final List<CheckedRule> unguarded;
  private final List<CheckedRule> cone;
  private final List<CheckedRule> reached;

  private GateDataflow(Placement placement, Gate gate) {
    this.placement = placement;
    this.gate = gate;
    this.downstream = placement.part(gate.to());
    this.durable = Set.copyOf(KeptRelations.durable(placement, downstream));
    StandingRelations relations =
        StandingRelations.of(
            placement,
            gate,
            placement.readsClock(downstream) && gate.isJoint() ? Set.of(Relation.CLOCK) : Set.of());
    this.tables = relations.tables();
    this.standing = relations.downstream();
    this.unguarded = findUnguarded();
    this.cone = coneOf(replayed());
    this.reached = findReached();
  }

  /** Analyzes the parts at a gate. */
  public static GateDataflow of(Placement placement, Gate gate) {
    return new GateDataflow(placement, gate);
  }

  private List<CheckedRule> findUnguarded() {
    Set<String> populated = new HashSet<>(standing);
    populated.addAll(gate.pushed());
    populated.addAll(durable);
    return closure(
        downstream.rules(),
        populated,
        rule -> populated.containsAll(rule.positiveRelations()),
        FirstStepRules::derives);
  }

  private List<CheckedRule> findReached() {
    Set<String> changed = new HashSet<>(gate.pushed());
    changed.removeIf(this::isGuarded);
    // The step of a batch also drops the rows that it may forget, and then continues.
    return closure(
        unguarded,
        changed,
        rule -> changed.stream().anyMatch(rule::reads),
        rule ->
            (derives(rule) || rule.rule().kind() == Rule.Kind.FORGET) && !isGuarded(head(rule)));
  }

  /** Whether the escape test keeps pushed steps from changing a relation. */
  boolean isGuarded(String relation) {
    return gate.links().guarded().contains(relation);
  }

  /** The durable relations that a replay derives. */
  Set<String> replayed() {
    return durable.stream().filter(name -> !isGuarded(name)).collect(Collectors.toSet());
  }

  boolean isDurable(String relation) {
    return durable.contains(relation);
  }

  /**
   * Adds the heads that the selected rules write to some names, until that selects no more rules.
   */
  static List<CheckedRule> closure(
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

  List<CheckedRule> coneOf(Set<String> relations) {
    Set<String> needed = new HashSet<>(relations);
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
    return gate.channels().contains(relation) && !tables.contains(relation);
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

  /** The events on which durable rows depend, and the tables that a replay of those reads. */
  public SortedSet<String> loggedChannels() {
    boolean hasEvents = reads(cone).anyMatch(this::isEvent);
    return reads(cone)
        .filter(name -> isEvent(name) || (hasEvents && gate.isJoint() && tables.contains(name)))
        .collect(Collectors.toCollection(TreeSet::new));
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
   * the cone, and enough {@code :+} rules for the same WAL. It retains the rows of durable
   * relations that are not replayed.
   */
  public Placement forReplay() {
    Set<String> ids = cone.stream().map(CheckedRule::id).collect(Collectors.toSet());
    Set<String> replayed = replayed();
    EdbRelations edb = EdbRelations.of(placement, downstream);
    Stream<CheckedRule> rules =
        downstream.rules().stream()
            .filter(rule ->
                ids.contains(rule.id())
                    || edb.isEdbRule(rule)
                    || (rule.rule().kind() == Rule.Kind.NEXT && replayed.contains(head(rule))));
    Stream<CheckedRule> retaining =
        durable.stream().filter(this::isGuarded).sorted().map(this::retention);
    Part replaying = downstream.withRules(Stream.concat(rules, retaining).toList());
    return placement.with(
        placement.generated(),
        placement.parts().stream()
            .map(part -> part.name().equals(replaying.name()) ? replaying : part)
            .toList());
  }

  private CheckedRule retention(String table) {
    List<Term> columns =
        IntStream.range(0, placement.relation(downstream.component(), table).orElseThrow().arity())
            .<Term>mapToObj(column -> new Term.Variable("x" + column, Span.NONE))
            .toList();
    BodyItem.Literal row = BodyItem.Literal.of(table, columns, Span.NONE);
    return new CheckedRule(
        "replay " + table,
        new Rule(Rule.Kind.NEXT, Rule.Head.of(row), List.of(row), Span.NONE),
        false);
  }
}

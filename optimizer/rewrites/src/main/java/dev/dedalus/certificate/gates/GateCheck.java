package dev.dedalus.certificate.gates;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Classifies the channels of a gate and the rules behind it, and checks the conditions {@code
 * keeps} and {@code batch}. The terms are defined in docs/internals/gates.md#terms.
 */
public final class GateCheck {
  private final Gate gate;
  private final PartRules upstream;
  private final PartRules downstream;
  private final SortedSet<String> tables = new TreeSet<>();
  private final Set<String> standingUp;
  private final Set<String> standing;
  private final List<CheckedRule> unguarded;
  private final List<CheckedRule> cone;

  /** A violated condition, and the rule behind the gate that violates it. */
  public record Failure(String condition, CheckedRule rule, String message) {}

  /** Creates the check for a gate of the placement. */
  public GateCheck(Placement placement, Gate gate) {
    this.gate = gate;
    this.upstream = new PartRules(placement, placement.part(gate.from()));
    this.downstream = new PartRules(placement, placement.part(gate.to()));
    this.standingUp = new HashSet<>(gate.links().up());
    do {
      tables.clear();
      tables.addAll(lastingChannels(upstream, standingUp));
    } while (standingUp.retainAll(lastingChannels(downstream, tables)));
    this.standing = downstream.standing(withClock(tables));
    this.unguarded = findUnguarded();
    this.cone = findCone();
  }

  private Set<String> lastingChannels(PartRules sender, Set<String> inputs) {
    Set<String> lasting = sender.lasting(inputs);
    return sender.part().rules().stream()
        .filter(rule -> lasting.containsAll(rule.positiveRelations()))
        .map(PartRules::head)
        .filter(gate::carries)
        .collect(Collectors.toSet());
  }

  /** A step that a joint gate pushes has the coordinator's clock. */
  private Set<String> withClock(Set<String> inputs) {
    Set<String> names =
        downstream.read(name -> gate.isJoint() && downstream.is(name, Relation.Kind.CLOCK));
    names.addAll(inputs);
    return names;
  }

  /** The links up whose rows can outlast a step. */
  Set<String> standingLinksUp() {
    return standingUp;
  }

  private List<CheckedRule> findUnguarded() {
    Set<String> given = downstream.constant();
    given.addAll(downstream.read(name -> downstream.is(name, Relation.Kind.SIGNAL)));
    given.addAll(withClock(tables));
    given.addAll(gate.pushed());
    given.addAll(downstream.durable());
    given.addAll(standing);
    List<CheckedRule> rules = downstream.part().rules();
    Set<String> populated =
        PartRules.closure(
            given,
            PartRules.local(rules),
            (rule, found) -> found.containsAll(rule.positiveRelations()));
    return rules.stream().filter(rule -> populated.containsAll(rule.positiveRelations())).toList();
  }

  private List<CheckedRule> findCone() {
    Set<String> needed = downstream.durable();
    needed.removeAll(gate.links().guarded());
    List<CheckedRule> rules;
    do {
      rules =
          PartRules.local(unguarded).stream()
              .filter(rule -> needed.contains(PartRules.head(rule)))
              .toList();
    } while (needed.addAll(
        rules.stream()
            .flatMap(rule -> rule.literals().stream())
            .map(BodyItem.Literal::relation)
            .toList()));
    return rules;
  }

  /** The channels whose rows can outlast a batch. */
  public SortedSet<String> tables() {
    return new TreeSet<>(tables);
  }

  /**
   * The events that the cone reads and, if there are any, the tables of a joint gate that it reads.
   */
  public SortedSet<String> logged() {
    SortedSet<String> read = new TreeSet<>(gate.channels());
    read.removeIf(name -> cone.stream().noneMatch(rule -> rule.reads(name)));
    if (!gate.isJoint() || tables.containsAll(read)) {
      read.removeAll(tables);
    }
    return read;
  }

  /** Returns the first violation of {@code keeps}, or else of {@code batch}. */
  public Optional<Failure> failure() {
    boolean isVolatile = upstream.durable().isEmpty() && downstream.durable().isEmpty();
    if (gate.isKeyed() ? gate.isJoint() && gate.pushed().isEmpty() : isVolatile) {
      return Optional.empty();
    }
    List<CheckedRule> writing = new ArrayList<>(PartRules.local(unguarded));
    unguarded.stream().filter(rule -> rule.rule().kind() == Rule.Kind.FORGET).forEach(writing::add);
    // The escape test keeps pushed steps from changing the guarded relations.
    Predicate<CheckedRule> isGuarded =
        rule -> gate.links().guarded().contains(PartRules.head(rule));
    writing.removeIf(isGuarded);
    Set<String> pushed = new HashSet<>(gate.pushed());
    pushed.removeAll(gate.links().guarded());
    Set<String> changed = PartRules.closure(pushed, writing, PartRules::readsAny);
    List<CheckedRule> reached =
        unguarded.stream().filter(rule -> PartRules.readsAny(rule, changed)).toList();
    BatchRules batch = new BatchRules(downstream);
    return unrecoverable()
        .or(() -> first("batch", reached, batch::callsCustom, "calls a custom function"))
        .or(() -> first("batch", reached, BatchRules::hasLargeRange, "has an unbounded range"))
        .or(() ->
            new BatchCycles(
                    downstream,
                    unguarded,
                    PartRules.local(reached).stream().filter(isGuarded.negate()).toList())
                .failure())
        .or(() ->
            first(
                "batch",
                reached,
                rule -> cone.contains(rule) && batch.multiplies(rule),
                "can multiply rows in a replay"));
  }

  private Optional<Failure> unrecoverable() {
    Set<String> lost = downstream.retained();
    lost.retainAll(standing);
    for (String table : downstream.durable()) {
      lost.remove(table);
      lost.remove(table + GeneratedNames.SEEN);
    }
    lost.addAll(gate.isJoint() ? withClock(Set.of()) : tables);
    downstream.durable().stream().filter(gate.links().guarded()::contains).forEach(lost::add);
    lost.addAll(
        downstream.read(name ->
            downstream.is(name, Relation.Kind.INCARNATION)
                || downstream.is(name, Relation.Kind.SIGNAL)));
    Set<String> unlogged = gate.isKeyed() && !isRepairedByPeers() ? Set.of() : logged();
    return first(
            "keeps",
            cone,
            rule -> PartRules.readsAny(rule, lost),
            "reads rows that a crash changes")
        .or(() ->
            first(
                "keeps",
                cone,
                rule -> PartRules.readsAny(rule, unlogged),
                "reads an event that this gate cannot log"));
  }

  private boolean isRepairedByPeers() {
    String name = downstream.part().component();
    return downstream.placement().program().components().stream()
        .anyMatch(one ->
            one.merge()
                .filter(
                    merge -> one.name().equals(name) || merge.cleared().equals(Optional.of(name)))
                .isPresent());
  }

  static Optional<Failure> first(
      String condition, List<CheckedRule> rules, Predicate<CheckedRule> violates, String reason) {
    return rules.stream()
        .filter(violates)
        .findFirst()
        .map(rule -> new Failure(condition, rule, rule.id() + " " + reason));
  }
}

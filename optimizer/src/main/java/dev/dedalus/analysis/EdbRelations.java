package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Classifies the relations of a part as constant (EDB) or changing (IDB).
 *
 * <p>An EDB relation has the same rows in every tick between two restarts of a logical node.
 * Functions and the built-in relations are EDB: facts, the addresses of components, {@code self},
 * {@code ordinal}, {@code shard}, {@code shards} and {@code incarnation}. A local relation is EDB
 * if all its rules in the part are {@code :-} rules that read only EDB relations. These rules may
 * negate and aggregate, because equal inputs give equal results in every tick.
 */
public final class EdbRelations {
  private final Placement placement;
  private final Part part;
  private final Component component;
  private final Set<String> replicated;
  private final Set<String> sealed;
  private final SortedSet<String> names;
  private final SortedSet<String> ofIncarnation;

  private EdbRelations(Placement placement, Part part, Set<String> replicated, Set<String> sealed) {
    this.placement = placement;
    this.part = part;
    this.component = placement.program().component(part.component());
    this.replicated = replicated;
    this.sealed = sealed;
    this.names = constant();
    this.ofIncarnation = ofIncarnation();
  }

  /** Classifies the relations of a part. */
  public static EdbRelations of(Placement placement, Part part) {
    return new EdbRelations(placement, part, Set.of(), Set.of());
  }

  /**
   * Classifies the relations of a part that is partitioned, or is about to be.
   *
   * <p>Behind an acknowledged gate, replicated relations also count as EDB. They are the channels
   * of the gate, and the relations that {@code :-} and {@code :+} rules derive from these channels
   * and the EDB alone. They do change, but they have the same rows on all partitions whenever a
   * partition takes arrivals, so they need no key (docs/rewrites.md#partial-partitioning).
   *
   * <p>{@link #idbRules} omits the rules that send on {@link SealedChannels}, because the part
   * before the gate assembles and sends those messages.
   */
  public static EdbRelations ofPartitions(Placement placement, Part part) {
    Set<String> replicated =
        placement.acknowledgedGateTo(part.name()).<Set<String>>map(Gate::channels).orElse(Set.of());
    return new EdbRelations(placement, part, replicated, SealedChannels.of(placement, part));
  }

  /** Whether a name is that of an EDB relation or a function. */
  public boolean isConstant(String relation) {
    return names.contains(relation);
  }

  /** Whether a rule derives an EDB relation. Every part that reads the relation copies the rule. */
  public boolean isEdbRule(CheckedRule rule) {
    return isConstant(rule.rule().head().relation());
  }

  /** The rules that derive changing relations or send messages, in the part's order. */
  public List<CheckedRule> idbRules() {
    return part.rules().stream()
        .filter(rule -> !isEdbRule(rule) && !sealed.contains(rule.rule().head().relation()))
        .toList();
  }

  /** The literals of a rule that read changing relations, in body order. */
  public List<BodyItem.Literal> changing(CheckedRule rule) {
    return rule.literals().stream().filter(literal -> !isConstant(literal.relation())).toList();
  }

  /** Whether a relation is an arrival: a channel, a request or a timer. */
  public boolean isArrival(String relation) {
    return kind(
        relation, Set.of(Relation.Kind.CHANNEL, Relation.Kind.REQUEST, Relation.Kind.TIMER));
  }

  /** Whether a relation is a timer without a key. */
  public boolean isUnkeyedTimer(String relation) {
    return kind(relation, Set.of(Relation.Kind.TIMER)) && !part.hasKeyedTimer(relation);
  }

  /** Whether a rule reads {@code incarnation}, directly or through EDB rules. */
  public boolean readsIncarnation(CheckedRule rule) {
    return rule.literals().stream().anyMatch(literal -> ofIncarnation.contains(literal.relation()));
  }

  private boolean kind(String relation, Set<Relation.Kind> kinds) {
    return relation(relation).filter(known -> kinds.contains(known.kind())).isPresent();
  }

  private Optional<Relation> relation(String name) {
    return placement.relation(component, name);
  }

  private SortedSet<String> constant() {
    SortedSet<String> found = new TreeSet<>(placement.program().functions().keySet());
    found.addAll(replicated);
    SortedSet<String> derived = new TreeSet<>();
    for (CheckedRule rule : part.rules()) {
      if (kind(rule.rule().head().relation(), Set.of(Relation.Kind.LOCAL))) {
        derived.add(rule.rule().head().relation());
      }
      for (BodyItem.Literal literal : rule.literals()) {
        relation(literal.relation())
            .filter(Relation::isBuiltIn)
            .ifPresent(known -> found.add(known.name()));
      }
    }
    boolean removed = true;
    while (removed) {
      removed = false;
      for (CheckedRule rule : part.rules()) {
        String head = rule.rule().head().relation();
        if (derived.contains(head) && !isConstantRule(rule, found, derived)) {
          derived.remove(head);
          removed = true;
        }
      }
    }
    found.addAll(derived);
    return Collections.unmodifiableSortedSet(found);
  }

  private boolean isConstantRule(CheckedRule rule, Set<String> builtIn, Set<String> derived) {
    Rule.Kind kind = rule.rule().kind();
    return (kind == Rule.Kind.NOW || (kind == Rule.Kind.NEXT && !replicated.isEmpty()))
        && rule.literals().stream()
            .map(BodyItem.Literal::relation)
            .allMatch(read -> builtIn.contains(read) || derived.contains(read));
  }

  private SortedSet<String> ofIncarnation() {
    SortedSet<String> found = new TreeSet<>();
    for (CheckedRule rule : part.rules()) {
      for (BodyItem.Literal literal : rule.literals()) {
        if (kind(literal.relation(), Set.of(Relation.Kind.INCARNATION))) {
          found.add(literal.relation());
        }
      }
    }
    boolean grown = !found.isEmpty();
    while (grown) {
      grown = false;
      for (CheckedRule rule : part.rules()) {
        if (isEdbRule(rule)
            && rule.literals().stream().anyMatch(read -> found.contains(read.relation()))) {
          grown |= found.add(rule.rule().head().relation());
        }
      }
    }
    return found;
  }
}

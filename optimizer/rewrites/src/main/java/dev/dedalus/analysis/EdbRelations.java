package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
  /** The latest result of {@link #of}. The planner tries hundreds of steps on one part in a row. */
  private static volatile @Nullable EdbRelations latest;

  private final Placement placement;
  private final Part part;
  private final Component component;
  private final Set<String> replicated;
  private final Set<String> sealed;
  private final Set<String> names = new HashSet<>();
  private final Set<String> ofIncarnation = new HashSet<>();

  private EdbRelations(Placement placement, Part part, Set<String> replicated, Set<String> sealed) {
    this.placement = placement;
    this.part = part;
    this.component = placement.program().component(part.component());
    this.replicated = replicated;
    this.sealed = sealed;
    names.addAll(placement.program().functions().keySet());
    names.addAll(replicated);
    Set<String> derived = new HashSet<>();
    part.rules().forEach(rule -> derived.add(rule.rule().head().relation()));
    addBuiltIns(derived);
    List<CheckedRule> constantRules = retainConstant(derived);
    names.addAll(derived);
    addReadersOfIncarnation(constantRules);
  }

  /** Classifies the relations of a part. */
  public static EdbRelations of(Placement placement, Part part) {
    EdbRelations edb = latest;
    if (edb == null || !edb.classifies(placement, part)) {
      edb = new EdbRelations(placement, part, Set.of(), Set.of());
      latest = edb;
    }
    return edb;
  }

  @SuppressWarnings("ReferenceEquality") // Comparing the contents costs as much as classifying.
  private boolean classifies(Placement otherPlacement, Part otherPart) {
    return placement == otherPlacement && part == otherPart;
  }

  /**
   * Classifies the relations of a part that is partitioned, or is about to be.
   *
   * <p>Behind an acknowledged gate, replicated relations also count as EDB. They are the channels
   * of the gate, and the relations that {@code :-} and {@code :+} rules derive from these channels
   * and the EDB alone. They do change, but they have the same rows on all partitions whenever a
   * partition takes arrivals, so they need no key
   * (docs/internals/rewrites.md#partial-partitioning). Behind a keyed gate, the same holds for the
   * broadcast channels. Behind a joint gate, the clock needs no key either.
   *
   * <p>{@link #idbRules} omits the rules that send on {@link SealedChannels}, because the part
   * before the gate assembles and sends those messages.
   */
  public static EdbRelations ofPartitions(Placement placement, Part part) {
    Set<String> replicated = new HashSet<>();
    placement.partitionableGateTo(part.name()).map(Gate::replicated).ifPresent(replicated::addAll);
    if (placement.jointGateTo(part.name()).isPresent() && placement.readsClock(part)) {
      replicated.add(Relation.CLOCK);
    }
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
    List<BodyItem.Literal> changing = new ArrayList<>();
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Literal literal && !isConstant(literal.relation())) {
        changing.add(literal);
      }
    }
    return changing;
  }

  /** Whether a relation is an arrival: a channel, a request or a timer. */
  public boolean isArrival(String relation) {
    return relation(relation).filter(Relation::isArrival).isPresent();
  }

  /** Whether a relation is a timer without a key. */
  public boolean isUnkeyedTimer(String relation) {
    return hasKind(relation, Relation.Kind.TIMER) && !part.hasKeyedTimer(relation);
  }

  /** Whether a rule reads {@code incarnation}, directly or through EDB rules. */
  public boolean readsIncarnation(CheckedRule rule) {
    return !ofIncarnation.isEmpty()
        && rule.literals().stream().anyMatch(literal -> ofIncarnation.contains(literal.relation()));
  }

  private boolean hasKind(String relation, Relation.Kind kind) {
    return relation(relation).filter(known -> known.kind() == kind).isPresent();
  }

  private Optional<Relation> relation(String name) {
    return placement.relation(component, name);
  }

  private void addBuiltIns(Set<String> derived) {
    Set<String> seen = new HashSet<>(derived);
    for (CheckedRule rule : part.rules()) {
      for (BodyItem item : rule.rule().body()) {
        if (item instanceof BodyItem.Literal literal && seen.add(literal.relation())) {
          relation(literal.relation()).filter(Relation::isBuiltIn).ifPresent(this::addBuiltIn);
        }
      }
    }
  }

  private void addBuiltIn(Relation relation) {
    names.add(relation.name());
    if (relation.kind() == Relation.Kind.INCARNATION) {
      ofIncarnation.add(relation.name());
    }
  }

  /** Removes the changing relations from the derived ones, and returns the rules of the others. */
  private List<CheckedRule> retainConstant(Set<String> derived) {
    List<CheckedRule> rules = new ArrayList<>(part.rules());
    do {
      for (CheckedRule rule : rules) {
        if (!isConstantRule(rule, derived)) {
          derived.remove(rule.rule().head().relation());
        }
      }
    } while (rules.removeIf(rule -> !derived.contains(rule.rule().head().relation())));
    return rules;
  }

  private boolean isConstantRule(CheckedRule rule, Set<String> derived) {
    Rule.Kind kind = rule.rule().kind();
    if (kind != Rule.Kind.NOW && (kind != Rule.Kind.NEXT || replicated.isEmpty())) {
      return false;
    }
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Literal literal
          && !names.contains(literal.relation())
          && !derived.contains(literal.relation())) {
        return false;
      }
    }
    return hasKind(rule.rule().head().relation(), Relation.Kind.LOCAL);
  }

  private void addReadersOfIncarnation(List<CheckedRule> constantRules) {
    boolean grown = !ofIncarnation.isEmpty();
    while (grown) {
      grown = false;
      for (CheckedRule rule : constantRules) {
        if (readsIncarnation(rule)) {
          grown |= ofIncarnation.add(rule.rule().head().relation());
        }
      }
    }
  }
}

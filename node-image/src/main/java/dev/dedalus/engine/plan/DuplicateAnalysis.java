package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.Fold;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.Term.AggregateKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which transient stores must eliminate duplicate rows. Duplicates are mostly harmless,
 * because what is derived from them is a set again. They matter if a rule looks up whole rows or
 * aggregates them. Messages are known to be distinct if their rule reads an arrival and its head
 * contains every variable of its body.
 */
public final class DuplicateAnalysis {
  private static final Set<Role> REMOVALS = Set.of(Role.FORGET, Role.DELETE);

  private final Catalog catalog;
  private final RulePlan plan;
  private final Set<Integer> distinct = new HashSet<>();
  private final Set<Integer> unique = new HashSet<>();

  public DuplicateAnalysis(Catalog catalog, RulePlan plan, JoinPlans joins) {
    this.catalog = catalog;
    this.plan = plan;
    joins.transients().forEach(start -> probe(start.occurrence().rest(), false));
    joins.incremental().forEach(start -> probe(start.occurrence().rest(), false));
    joins.recursive().forEach(start -> probe(start.occurrence().rest(), false));
    // A rule that removes rows may scan a whole table, so it should not run again for a duplicate.
    joins.transients().stream()
        .filter(start -> REMOVALS.contains(catalog.shape(start.head()).role()))
        .forEach(start -> distinct.add(start.store()));
    plan.aggregates().stream()
        .filter(rule -> !rule.columns().stream().allMatch(DuplicateAnalysis::ignoresDuplicates))
        .forEach(rule -> distinct.add(rule.body()));
    plan.numberings().forEach(rule -> distinct.add(rule.body()));
    for (PlainRule rule : plan.rules()) {
      if (isUnique(rule)) {
        unique.add(rule.head());
        for (PlainItem item : rule.body()) {
          if (item instanceof PlainItem.Match(int store, _)) {
            distinct.add(store);
          }
        }
      }
    }
  }

  private static boolean ignoresDuplicates(Fold fold) {
    return !(fold instanceof Fold.Over(AggregateKind kind, _, _))
        || kind == AggregateKind.MIN
        || kind == AggregateKind.MAX
        || kind == AggregateKind.COLLECT;
  }

  private void probe(Instruction instruction, boolean inRange) {
    switch (instruction) {
      case Instruction.Contains contains -> {
        distinct.add(contains.store());
        probe(contains.next(), inRange);
      }
      case Instruction.Lookup lookup -> {
        if (inRange) {
          // A duplicate would count the values of a nested range twice.
          distinct.add(lookup.store());
        }
        probe(lookup.next(), inRange);
      }
      case Instruction.Compare compare -> probe(compare.next(), inRange);
      case Instruction.Unify unify -> probe(unify.next(), inRange);
      case Instruction.Enumerate enumerate -> probe(enumerate.next(), true);
      case Instruction.Elements elements -> probe(elements.next(), inRange);
      case Instruction.InRange range -> probe(range.next(), inRange);
      case Instruction.Invoke invoke -> probe(invoke.next(), inRange);
      case Instruction.Emit _ -> {}
    }
  }

  private boolean isUnique(PlainRule rule) {
    return catalog.shape(rule.head()).role() == Role.SEND
        && plan.isTransient(rule.head())
        && isOnlyOne(rule)
        && rule.body().stream()
            .anyMatch(item -> item instanceof PlainItem.Match(int store, _) && arrives(store))
        && rule.body().stream().allMatch(item -> isNamed(item, rule.columns()));
  }

  private boolean isOnlyOne(PlainRule rule) {
    return plan.rules().stream().filter(other -> other.head() == rule.head()).count() == 1
        && plan.aggregates().stream().noneMatch(other -> other.head() == rule.head())
        && plan.numberings().stream().noneMatch(other -> other.head() == rule.head());
  }

  /** Whether a store gets rows only in the first tick of a step. */
  private boolean arrives(int store) {
    return catalog.shape(store).role() == Role.RELATION
        && plan.isTransient(store)
        && !plan.isNextTickTransient(store)
        && !plan.isDerived(store)
        && !Relation.SIGNALS.contains(catalog.shape(store).relation());
  }

  /** Whether the head contains everything that an item binds. */
  private static boolean isNamed(PlainItem item, List<Term> head) {
    return switch (item) {
      case PlainItem.Match(int _, List<Optional<String>> columns) ->
          columns.stream().allMatch(name -> name.isPresent() && has(head, name.get()));
      case PlainItem.Absent _, PlainItem.Test _ -> true;
      case PlainItem.Let _, PlainItem.Between _, PlainItem.In _, PlainItem.Apply _ -> false;
    };
  }

  private static boolean has(List<Term> head, String variable) {
    return head.stream()
        .anyMatch(term ->
            (term instanceof Term.Variable named && named.name().equals(variable))
                || (term instanceof Term.Tuple tuple && has(tuple.elements(), variable)));
  }

  /** Whether a store must drop duplicate rows. */
  public boolean needsDeduplication(int store) {
    return catalog.shape(store).role() == Role.SEND
        ? !unique.contains(store)
        : distinct.contains(store);
  }

  /** Whether each row of a store has one derivation and only contains blobs of the joined rows. */
  public boolean isDerivedOnce(int store) {
    return plan.rules().stream()
        .anyMatch(rule ->
            rule.head() == store
                && isOnlyOne(rule)
                && rule.columns().stream()
                    .allMatch(
                        term -> term instanceof Term.Variable || term instanceof Term.Arithmetic)
                && rule.body().stream().allMatch(item -> isNamed(item, rule.columns())));
  }
}

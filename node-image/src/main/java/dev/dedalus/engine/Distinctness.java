package dev.dedalus.engine;

import dev.dedalus.evaluate.Catalog;
import dev.dedalus.evaluate.Catalog.Role;
import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.PlainItem;
import dev.dedalus.evaluate.PlainRule;
import dev.dedalus.syntax.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where equal rows of single ticks must be found. What follows from them is a set again, mostly, so
 * they may stand there twice, unless somebody looks for whole rows, or counts them. Messages are
 * different from one another if their rows have all that their rule joins, and that arrives.
 */
final class Distinctness {
  private final Catalog catalog;
  private final RulePlan plan;
  private final Set<Integer> distinct = new HashSet<>();
  private final Set<Integer> unique = new HashSet<>();

  Distinctness(Catalog catalog, RulePlan plan, Joins joins) {
    this.catalog = catalog;
    this.plan = plan;
    joins.momentary().forEach(start -> probe(start.occurrence().rest()));
    joins.standing().forEach(start -> probe(start.occurrence().rest()));
    joins.growing().forEach(start -> probe(start.occurrence().rest()));
    // What may be forgotten is mostly found by looking at all rows: once is enough.
    joins.momentary().stream()
        .filter(start -> catalog.shape(start.head()).role() == Role.FORGET)
        .forEach(start -> distinct.add(start.store()));
    plan.aggregates().forEach(rule -> distinct.add(rule.body()));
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

  private void probe(Instruction instruction) {
    switch (instruction) {
      case Instruction.Contains contains -> {
        distinct.add(contains.store());
        probe(contains.next());
      }
      case Instruction.Lookup lookup -> probe(lookup.next());
      case Instruction.Compare compare -> probe(compare.next());
      case Instruction.Unify unify -> probe(unify.next());
      case Instruction.Enumerate enumerate -> probe(enumerate.next());
      case Instruction.Elements elements -> probe(elements.next());
      case Instruction.InRange range -> probe(range.next());
      case Instruction.Invoke invoke -> probe(invoke.next());
      case Instruction.Emit _ -> {}
    }
  }

  private boolean isUnique(PlainRule rule) {
    return catalog.shape(rule.head()).role() == Role.SEND
        && plan.isMomentary(rule.head())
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

  /** Whether rows of a store come with the first tick of a step only. */
  private boolean arrives(int store) {
    return catalog.shape(store).role() == Role.RELATION
        && plan.isMomentary(store)
        && !plan.isPassedOn(store)
        && !plan.isDerived(store);
  }

  /** Whether the head has all that an item binds. */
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

  /** Whether equal rows of a store must be one. */
  boolean matters(int store) {
    return catalog.shape(store).role() == Role.SEND
        ? !unique.contains(store)
        : distinct.contains(store);
  }

  /**
   * Whether each row of a store has one derivation, and no text but those of the rows that this
   * joins.
   */
  boolean isDerivedOnce(int store) {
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

package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.Containment;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.Relation;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * The stores of the {@link Containment contained relations}. They are all transient, even if they
 * are recursive, and are evaluated one after another. The engine can thus clear them before any
 * other rule has read them.
 */
public final class ContainedStores {
  private final StepRules given;
  private final Set<Integer> stores = new TreeSet<>();

  /** Finds the stores, after the recursive components have added theirs. */
  ContainedStores(StepRules given) {
    this.given = given;
    for (int store = 0; store < given.catalog().size(); store++) {
      Catalog.Shape shape = given.catalog().shape(store);
      boolean derivesBudget = shape.role() == Catalog.Role.GROUPS && is(store, Relation.BUDGET);
      if (given.containment().relations().contains(shape.relation()) && !derivesBudget) {
        stores.add(store);
      }
    }
  }

  private boolean is(int store, String relation) {
    return store >= 0 && given.catalog().shape(store).relation().equals(relation);
  }

  /** Returns the stores, including the {@link #budget}. */
  public Set<Integer> all() {
    return stores;
  }

  /** Whether this is the store of {@code self::budget}, on which all the others depend. */
  public boolean isBudget(int store) {
    return stores.contains(store) && store == budget();
  }

  /** Returns the store of {@code self::budget}, if there are contained stores. */
  public int budget() {
    return given.store(Relation.BUDGET).orElseThrow();
  }

  /** Returns the store of {@code self::abandoned}, which is evaluated after the contained ones. */
  public int abandoned() {
    return given.store(Relation.ABANDONED).orElseThrow();
  }

  /** Drops {@code !self::abandoned} from a rule of the budget, whose rows are cleared instead. */
  PlainRule withoutGuard(PlainRule rule) {
    if (stores.isEmpty() || !is(rule.head(), Relation.BUDGET)) {
      return rule;
    }
    List<PlainItem> body =
        rule.body().stream()
            .filter(item -> !is(JoinPlans.storeOf(item), Relation.ABANDONED))
            .toList();
    return new PlainRule(rule.rule(), rule.head(), rule.columns(), body);
  }

  /** Returns the stores whose rows a {@code :+} rule reads, and so presumably writes. */
  public int[] written() {
    return given.rules().stream()
        .filter(rule -> given.catalog().shape(rule.head()).role() == Catalog.Role.NEXT)
        .flatMap(rule -> rule.body().stream())
        .filter(PlainItem.Match.class::isInstance)
        .mapToInt(JoinPlans::storeOf)
        .filter(stores::contains)
        .distinct()
        .toArray();
  }

  /** Returns the stores of the {@link Containment#sends messages} of a transaction, if any. */
  public int[] sends() {
    return given.containment().sends().stream()
        .mapToInt(relation -> given.store(relation).orElseThrow())
        .toArray();
  }

  /** Returns the store that marks a transaction that commits. There must be {@link #sends}. */
  public int commits() {
    return given.store(RaftSchema.COMMITS.qualified()).orElseThrow();
  }

  /** Returns the store that marks a delivery or a firing, if their messages need a guard. */
  public OptionalInt guardedBackground() {
    return given.containment().guardsSends()
        ? OptionalInt.of(given.store(RaftSchema.HANDLES.qualified()).orElseThrow())
        : OptionalInt.empty();
  }

  /** Returns the number of a rule that derives a store. */
  public int ruleOf(int store) {
    return given.errors().firstRuleOf(given.catalog().shape(store).relation());
  }
}

package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the rule that retains a table's rows, {@code r(k, v) :+ r(k, v), !d(k)}, by a rule that
 * deletes them, if {@code d} is transient. The first rule would run for each insertion and deletion
 * of either relation. The second runs once for each row of {@code d}.
 */
final class DeletionRules {
  private final StepRules given;
  private final Catalog catalog;
  private final RulePlan plan;
  private final Set<Integer> tables = new HashSet<>();
  private final Set<Integer> projections = new HashSet<>();

  DeletionRules(StepRules given, RulePlan plan) {
    this.given = given;
    this.catalog = given.catalog();
    this.plan = plan;
  }

  /** Returns the plan's rules with the replacements. Its transient stores must be known. */
  List<PlainRule> rewrite() {
    Set<Integer> candidates = candidates();
    List<PlainRule> rewritten = new ArrayList<>();
    for (PlainRule rule : plan.rules()) {
      if (RulePlan.retainedBy(rule, given).filter(candidates::contains).isPresent()
          && negatesOnlyTransientStores(rule)
          && tables.add(JoinPlans.storeOf(rule.body().getFirst()))) {
        rewritten.addAll(deletions(rule));
      } else {
        rewritten.add(rule);
      }
    }
    return rewritten;
  }

  /** A table that no transient rule reads is left alone, because it may be part of a cogroup. */
  private Set<Integer> candidates() {
    Set<Integer> stores = new HashSet<>();
    for (PlainRule rule : plan.rules()) {
      if (plan.isTransient(rule)) {
        rule.body().forEach(item -> stores.add(JoinPlans.storeOf(item)));
      }
    }
    stores.removeIf(store -> plan.isPersistent(store) || plan.cycles().has(store));
    given.registers().forEach(each -> stores.removeAll(List.of(each.rows(), each.top())));
    return stores;
  }

  private boolean negatesOnlyTransientStores(PlainRule rule) {
    return rule.body().stream()
        .skip(1)
        .allMatch(
            item -> item instanceof PlainItem.Absent(int store, _) && plan.isTransient(store));
  }

  private List<PlainRule> deletions(PlainRule retention) {
    int head = catalog.intermediate(Role.DELETE, catalog.shape(retention.head()).relation());
    List<PlainRule> rules = new ArrayList<>();
    for (PlainItem item : retention.body()) {
      if (item instanceof PlainItem.Absent(int store, List<String> variables)) {
        PlainItem cause =
            new PlainItem.Match(
                transientCopy(store, rules), variables.stream().map(Optional::of).toList());
        List<PlainItem> body = List.of(cause, retention.body().getFirst());
        rules.add(new PlainRule(retention.rule(), head, retention.columns(), body));
      }
    }
    return rules;
  }

  /** Copies a projection, which other rules may turn into a counted store or an anti-join. */
  private int transientCopy(int store, List<PlainRule> rules) {
    Catalog.Shape shape = catalog.shape(store);
    if (shape.role() != Role.PROJECTION) {
      return store;
    }
    int copy = catalog.intermediate(Role.PROJECTION, shape.relation());
    projections.add(copy);
    plan.rules().stream()
        .filter(rule -> rule.head() == store)
        .forEach(rule -> rules.add(new PlainRule(rule.rule(), copy, rule.columns(), rule.body())));
    return copy;
  }

  /** Whether a store retains each row until a rule deletes it. */
  boolean deletesFrom(int store) {
    return tables.contains(store);
  }

  /** Returns the transient projections that were added for the new rules. */
  Set<Integer> projections() {
    return projections;
  }
}

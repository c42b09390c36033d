package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.semantics.StronglyConnected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The groups of relations that are mutually recursive within a tick. Each such relation gets a
 * separate input store for the rows that non-recursive rules derive, and the fixpoint starts from
 * there.
 */
public final class RecursiveComponents {
  private final Catalog catalog;
  private final List<Cycle> all = new ArrayList<>();
  private final Map<Integer, Integer> inputs = new HashMap<>();
  private final List<PlainRule> rules = new ArrayList<>();
  private final List<AggregateRule> aggregates;
  private final List<NumberingRule> numberings;

  /**
   * One strongly connected component.
   *
   * @param stores the stores of its relations
   * @param rules the recursive rules, which both read and derive these stores
   */
  public record Cycle(List<Integer> stores, List<PlainRule> rules) {
    /** Whether a rule reads one of the stores. */
    boolean isReadBy(PlainRule rule) {
      return rule.body().stream().anyMatch(item -> stores.contains(JoinPlans.storeOf(item)));
    }
  }

  /**
   * Finds the components among the rules of a node.
   *
   * @throws NotCompiledException if a cycle passes through a register or {@code new}
   */
  RecursiveComponents(StepRules given) {
    this.catalog = given.catalog();
    StoreDependencies edges = new StoreDependencies(given);
    edges.add(given.rules(), given.aggregates(), given.numberings());
    for (List<Integer> component : StronglyConnected.of(edges.all())) {
      if (component.size() > 1 || edges.all().get(component.getFirst()).containsAll(component)) {
        add(given, component);
      }
    }
    for (PlainRule rule : given.rules()) {
      Cycle cycle =
          all.stream().filter(each -> each.stores.contains(rule.head())).findFirst().orElse(null);
      if (cycle != null && cycle.isReadBy(rule)) {
        cycle.rules.add(rule);
      } else {
        rules.add(new PlainRule(rule.rule(), input(rule.head()), rule.columns(), rule.body()));
      }
    }
    this.aggregates =
        given.aggregates().stream()
            .map(rule ->
                new AggregateRule(
                    rule.rule(), rule.body(), input(rule.head()), rule.groupSize(), rule.columns()))
            .toList();
    this.numberings =
        given.numberings().stream()
            .map(rule ->
                new NumberingRule(
                    rule.rule(), rule.body(), input(rule.head()), rule.others(), rule.columns()))
            .toList();
  }

  private void add(StepRules given, List<Integer> stores) {
    boolean other =
        stores.stream().anyMatch(store -> catalog.shape(store).role() != Role.RELATION)
            || given.registers().stream().anyMatch(register -> stores.contains(register.top()))
            || given.firstRows().stream().anyMatch(first -> stores.contains(first.fresh()));
    if (other) {
      throw new NotCompiledException(
          catalog.shape(stores.getFirst()).relation()
              + " depends on itself within a tick, through a register or `new`");
    }
    for (int store : stores) {
      inputs.put(store, catalog.intermediate(Role.INNER, catalog.shape(store).relation()));
    }
    all.add(new Cycle(stores, new ArrayList<>()));
  }

  public List<Cycle> all() {
    return all;
  }

  /** Whether two stores are in the same component. */
  boolean areMutual(int store, int other) {
    return all.stream().anyMatch(cycle -> cycle.stores.containsAll(List.of(store, other)));
  }

  /** Whether a store is recursive. */
  boolean has(int store) {
    return inputs.containsKey(store);
  }

  /** Returns the input store of a recursive store, and any other store itself. */
  public int input(int store) {
    return inputs.getOrDefault(store, store);
  }

  /** Returns the non-recursive plain rules. */
  List<PlainRule> rules() {
    return rules;
  }

  List<AggregateRule> aggregates() {
    return aggregates;
  }

  List<NumberingRule> numberings() {
    return numberings;
  }
}

package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.semantics.StronglyConnected;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value.IntValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds relations that next-tick rules derive and that can nevertheless be transient. A relation
 * that feeds itself, directly or not, could hold the same row in every tick. It qualifies only if
 * some column increases on each round, as the next slot of a log does.
 */
final class NextTickAnalysis {
  private final Catalog catalog;
  private final RulePlan plan;
  private final Set<Integer> stores = new HashSet<>();

  /** Starts with all candidates, which {@link #restrict} then narrows down. */
  NextTickAnalysis(StepRules given, RulePlan plan) {
    this.catalog = given.catalog();
    this.plan = plan;
    for (PlainRule rule : plan.rules()) {
      if (catalog.shape(rule.head()).role() == Role.NEXT) {
        given.store(catalog.shape(rule.head()).relation()).ifPresent(stores::add);
      }
    }
    stores.removeIf(store -> plan.isPersistent(store) || plan.cycles().has(store));
    given.registers().forEach(each -> stores.removeAll(List.of(each.rows(), each.top())));
    given.firstRows().forEach(each -> stores.remove(each.rows()));
    if (!given.gates().taken().isEmpty() || !given.gates().handedOver().isEmpty()) {
      stores.clear();
    }
  }

  /** Whether a store qualifies. */
  boolean has(int store) {
    return stores.contains(store);
  }

  /**
   * Removes the candidates that an incremental rule derives or whose rows could last.
   *
   * @return whether any was removed
   */
  boolean restrict() {
    Set<Integer> others = new HashSet<>();
    for (int store : stores) {
      if (!plan.isTransient(store)) {
        others.add(store);
      }
    }
    for (PlainRule rule : plan.rules()) {
      if (isNext(rule) && !plan.isTransient(rule)) {
        others.add(target(rule.head()));
      }
    }
    List<List<Integer>> edges = edges();
    for (int store : stores) {
      if (edges.get(store).contains(store) && !countsUp(Set.of(store))) {
        others.add(store);
      }
    }
    // Without these stores, the rest of a cycle through them may qualify.
    return stores.removeAll(others) || removeLastingCycles(edges);
  }

  private boolean removeLastingCycles(List<List<Integer>> edges) {
    boolean any = false;
    for (List<Integer> component : StronglyConnected.of(edges)) {
      if (component.size() > 1 && !countsUp(Set.copyOf(component))) {
        any |= stores.removeAll(component);
      }
    }
    return any;
  }

  private boolean isNext(PlainRule rule) {
    return catalog.shape(rule.head()).role() == Role.NEXT;
  }

  /** The store that gets a head's rows, now or in the next tick. */
  private int target(int head) {
    Catalog.Shape shape = catalog.shape(head);
    Integer of = shape.role() == Role.NEXT ? catalog.known(shape.relation()) : null;
    return of == null ? head : of;
  }

  /** Returns the dependency graph of the transient stores, including next-tick edges. */
  private List<List<Integer>> edges() {
    List<List<Integer>> edges = new ArrayList<>();
    for (int store = 0; store < catalog.size(); store++) {
      edges.add(new ArrayList<>());
    }
    for (PlainRule rule : plan.rulesWithRecursive()) {
      for (PlainItem item : rule.body()) {
        if (item instanceof PlainItem.Match(int store, _) && plan.isTransient(store)) {
          edges.get(store).add(target(rule.head()));
        }
      }
    }
    plan.contained().all().stream()
        .filter(plan.cycles()::has)
        .forEach(store -> edges.get(plan.cycles().input(store)).add(store));
    plan.aggregates().forEach(rule -> edges.get(rule.body()).add(target(rule.head())));
    plan.numberings().forEach(rule -> edges.get(rule.body()).add(target(rule.head())));
    return edges;
  }

  /** Whether each store of a cycle has a column that increases with every tick. */
  private boolean countsUp(Set<Integer> cycle) {
    int first = cycle.stream().filter(stores::contains).findFirst().orElse(-1);
    boolean folds =
        plan.aggregates().stream().anyMatch(rule -> cycle.contains(rule.body()))
            || plan.numberings().stream().anyMatch(rule -> cycle.contains(rule.body()));
    if (first < 0 || folds) {
      return false;
    }
    List<PlainRule> rules =
        plan.rules().stream()
            .filter(rule -> cycle.contains(target(rule.head())))
            .filter(rule -> rule.body().stream().anyMatch(item -> isIn(item, cycle)))
            .toList();
    int arity =
        rules.stream()
            .filter(rule -> target(rule.head()) == first)
            .mapToInt(rule -> rule.columns().size())
            .findFirst()
            .orElse(0);
    for (int column = 0; column < arity; column++) {
      Map<Integer, Integer> growing = new HashMap<>(Map.of(first, column));
      if (traceGrowth(rules, cycle, growing)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isIn(PlainItem item, Set<Integer> cycle) {
    return item instanceof PlainItem.Match(int store, _) && cycle.contains(store);
  }

  /**
   * Records the increasing column of each store, and returns whether every rule of the cycle
   * preserves the increase.
   */
  private boolean traceGrowth(
      List<PlainRule> rules, Set<Integer> cycle, Map<Integer, Integer> growing) {
    int before;
    do {
      before = growing.size();
      for (PlainRule rule : rules) {
        for (PlainItem item : rule.body()) {
          if (item instanceof PlainItem.Match(int store, var names)
              && growing.containsKey(store)
              && !traceGrowth(rule, names.get(growing.get(store)), growing)) {
            return false;
          }
        }
      }
    } while (growing.size() > before);
    return growing.keySet().containsAll(cycle);
  }

  private boolean traceGrowth(
      PlainRule rule, Optional<String> name, Map<Integer, Integer> growing) {
    int head = target(rule.head());
    List<Term> columns = rule.columns();
    for (int column = 0; column < columns.size() && name.isPresent(); column++) {
      boolean fits =
          isNext(rule)
              ? isMore(columns.get(column), name.get())
              : isSame(columns.get(column), name.get());
      if (fits && growing.getOrDefault(head, column) == column) {
        growing.put(head, column);
        return true;
      }
    }
    return false;
  }

  private static boolean isSame(Term term, String name) {
    return term instanceof Term.Variable variable && variable.name().equals(name);
  }

  private static boolean isMore(Term term, String name) {
    return term instanceof Term.Arithmetic(var operator, var left, Term.Constant(var value, _), _)
        && operator == Term.Operator.ADD
        && isSame(left, name)
        && value instanceof IntValue(long number)
        && number > 0;
  }
}

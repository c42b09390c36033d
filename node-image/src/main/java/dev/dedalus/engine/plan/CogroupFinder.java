package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.Fold;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the sets of stores that can be evaluated as a {@link CogroupPlan}. */
final class CogroupFinder {
  /** A cogroup plan with fewer stores does not pay off. */
  private static final int STORES_MIN = 3;

  /**
   * A node with more incremental and aggregate rules gets no cogroups. The search takes cubic time,
   * and the code of all cogroups must fit in one class.
   */
  private static final int RULES_MAX = 400;

  private final StepRules given;
  private final RulePlan plan;
  private final Catalog catalog;
  private final List<PlainRule> rules;

  /** The eligible stores that are not in a plan yet. */
  private final Set<Integer> candidates = new HashSet<>();

  private CogroupFinder(StepRules given, RulePlan plan) {
    this.given = given;
    this.plan = plan;
    this.catalog = given.catalog();
    this.rules = plan.rules().stream().filter(rule -> !plan.isTransient(rule)).toList();
    for (int store = 0; store < catalog.size(); store++) {
      Catalog.Shape shape = catalog.shape(store);
      if (!shape.constant()
          && !plan.isTransient(store)
          && !plan.cycles().has(store)
          && (shape.role() == Role.RELATION
              || shape.role() == Role.PROJECTION
              || shape.role() == Role.GROUPS)) {
        candidates.add(store);
      }
    }
    removeOthers();
  }

  /** Finds the cogroup plans of a node. No store is in two of them. */
  static List<CogroupPlan> of(StepRules given, RulePlan plan) {
    CogroupFinder search = new CogroupFinder(given, plan);
    if (search.rules.size() + plan.aggregates().size() > RULES_MAX) {
      return List.of();
    }
    List<CogroupPlan> found = new ArrayList<>();
    for (AggregateRule rule : plan.aggregates()) {
      if (search.candidates.contains(rule.body())) {
        search
            .around(rule)
            .filter(cogroup -> plan.tryPlaceTogether(cogroup.stores()))
            .ifPresent(cogroup -> {
              found.add(cogroup);
              search.candidates.removeAll(cogroup.stores());
            });
      }
    }
    return Collections.unmodifiableList(found);
  }

  /** Excludes the stores that other operators read or maintain. */
  private void removeOthers() {
    for (PlainRule rule : plan.rules()) {
      if (plan.isTransient(rule)) {
        rule.body().forEach(item -> candidates.remove(JoinPlans.storeOf(item)));
      }
      if (catalog.shape(rule.head()).role() == Role.FORGET) {
        candidates.remove(stored(rule.head()));
      }
    }
    for (RecursiveComponents.Cycle cycle : plan.cycles().all()) {
      cycle
          .rules()
          .forEach(rule -> rule.body().forEach(item -> candidates.remove(JoinPlans.storeOf(item))));
    }
    plan.numberings().forEach(rule -> candidates.removeAll(List.of(rule.body(), rule.head())));
    given.firstRows().forEach(first -> candidates.remove(first.rows()));
    given
        .registers()
        .forEach(register -> candidates.removeAll(List.of(register.rows(), register.top())));
    given.gates().taken().forEach(name -> given.store(name).ifPresent(candidates::remove));
    given.gates().handedOver().forEach(name -> given.store(name).ifPresent(candidates::remove));
  }

  /** Returns the store that a head affects, in this tick or later. */
  private int stored(int head) {
    Catalog.Shape shape = catalog.shape(head);
    return shape.role() == Role.NEXT || shape.role() == Role.FORGET
        ? given.store(shape.relation()).orElseThrow()
        : head;
  }

  /** Returns the largest plan that contains the body of an aggregate rule. */
  Optional<CogroupPlan> around(AggregateRule rule) {
    List<Map<Integer, Integer>> byColumn = new ArrayList<>();
    for (int column = 0; column < rule.groupSize(); column++) {
      byColumn.add(propagateKey(rule.body(), column));
    }
    int most = byColumn.stream().mapToInt(Map::size).max().orElse(0);
    if (most < STORES_MIN) {
      return Optional.empty();
    }
    Set<Integer> stores =
        byColumn.stream().filter(found -> found.size() == most).findFirst().orElseThrow().keySet();
    Map<Integer, List<Integer>> keys = new TreeMap<>();
    for (Map<Integer, Integer> found : byColumn) {
      if (found.keySet().equals(stores)) {
        found.forEach(
            (store, column) -> keys.computeIfAbsent(store, none -> new ArrayList<>()).add(column));
      }
    }
    return Optional.of(
        new CogroupPlan(
            keys,
            rules.stream().filter(each -> reads(each, stores)).toList(),
            plan.aggregates().stream().filter(each -> stores.contains(each.body())).toList()));
  }

  private static boolean reads(PlainRule rule, Set<Integer> stores) {
    return rule.body().stream().anyMatch(item -> stores.contains(JoinPlans.storeOf(item)));
  }

  /**
   * Propagates a key column through the rules, and returns the matching column of every store that
   * it reaches. The result is empty if the seed itself is not eligible.
   */
  private Map<Integer, Integer> propagateKey(int seed, int column) {
    Set<Integer> inside = new HashSet<>(candidates);
    while (inside.contains(seed)) {
      Map<Integer, Integer> columns = new HashMap<>();
      columns.put(seed, column);
      if (propagateKey(inside, columns)) {
        return Collections.unmodifiableMap(columns);
      }
    }
    return Map.of();
  }

  /**
   * Returns whether propagation succeeded. If it did not, stores were removed from {@code inside}.
   */
  private boolean propagateKey(Set<Integer> inside, Map<Integer, Integer> columns) {
    int before;
    do {
      before = columns.size();
      for (PlainRule rule : rules) {
        if (!propagateKey(rule, inside, columns)) {
          return false;
        }
      }
      for (AggregateRule rule : plan.aggregates()) {
        if (!propagateKey(rule, inside, columns)) {
          return false;
        }
      }
    } while (columns.size() > before);
    return true;
  }

  private boolean propagateKey(PlainRule rule, Set<Integer> inside, Map<Integer, Integer> columns) {
    int head = stored(rule.head());
    String variable = variable(rule, columns);
    if (!reads(rule, columns.keySet()) && !columns.containsKey(head)) {
      return true;
    }
    boolean joined = variable != null && tryAddJoinColumns(rule, variable, inside, columns);
    if (!joined && !isAlone(rule, inside)) {
      rule.body().stream()
          .map(JoinPlans::storeOf)
          .filter(columns::containsKey)
          .forEach(inside::remove);
      if (columns.containsKey(head)) {
        inside.remove(head);
      }
      return false;
    }
    if (!inside.contains(head)) {
      return true;
    }
    int at = joined ? columns.getOrDefault(head, indexOf(rule, variable)) : -1;
    if (at < 0 || !isVariable(rule.columns().get(at), variable)) {
      inside.remove(head);
      return false;
    }
    columns.put(head, at);
    return true;
  }

  /** Returns the variable that a rule has in the key column of any store reached so far. */
  private @Nullable String variable(PlainRule rule, Map<Integer, Integer> columns) {
    for (PlainItem item : rule.body()) {
      Integer at = columns.get(JoinPlans.storeOf(item));
      if (at != null) {
        return names(item).get(at).orElse(null);
      }
    }
    Integer at = columns.get(stored(rule.head()));
    return at != null && rule.columns().get(at) instanceof Term.Variable named
        ? named.name()
        : null;
  }

  /** Whether a rule joins one eligible store with constant stores only. */
  private boolean isAlone(PlainRule rule, Set<Integer> inside) {
    List<PlainItem> changing =
        rule.body().stream()
            .filter(item ->
                JoinPlans.storeOf(item) >= 0 && !catalog.shape(JoinPlans.storeOf(item)).constant())
            .toList();
    return changing.size() == 1
        && changing.getFirst() instanceof PlainItem.Match(int store, _)
        && inside.contains(store)
        && rule.body().stream().noneMatch(CogroupFinder::isMany);
  }

  /**
   * Records the key columns of a rule's body, and returns whether it joins only eligible stores on
   * the variable.
   */
  private boolean tryAddJoinColumns(
      PlainRule rule, String variable, Set<Integer> inside, Map<Integer, Integer> columns) {
    boolean any = false;
    for (PlainItem item : rule.body()) {
      int store = JoinPlans.storeOf(item);
      if (isMany(item)) {
        return false;
      }
      if (store < 0 || catalog.shape(store).constant()) {
        continue;
      }
      int at = columns.getOrDefault(store, names(item).indexOf(Optional.of(variable)));
      if (!inside.contains(store) || at < 0 || !names(item).get(at).equals(Optional.of(variable))) {
        return false;
      }
      columns.put(store, at);
      any |= item instanceof PlainItem.Match;
    }
    return any;
  }

  private boolean propagateKey(
      AggregateRule rule, Set<Integer> inside, Map<Integer, Integer> columns) {
    Integer of = columns.get(rule.body());
    Integer made = columns.get(rule.head());
    if (of == null && made == null) {
      return true;
    }
    if (of == null) {
      of =
          rule.columns().get(Objects.requireNonNull(made)) instanceof Fold.Same(int column)
              ? column
              : -1;
    }
    if (of < 0 || of >= rule.groupSize() || !inside.contains(rule.body())) {
      inside.remove(columns.containsKey(rule.body()) ? rule.body() : -1);
      inside.remove(rule.head());
      return false;
    }
    columns.put(rule.body(), of);
    if (inside.contains(rule.head())) {
      int at = rule.columns().indexOf(new Fold.Same(of));
      if (at < 0 || (made != null && made != at)) {
        inside.remove(rule.head());
        return false;
      }
      columns.put(rule.head(), at);
    }
    return true;
  }

  private static int indexOf(PlainRule rule, @Nullable String variable) {
    for (int i = 0; i < rule.columns().size(); i++) {
      if (isVariable(rule.columns().get(i), variable)) {
        return i;
      }
    }
    return -1;
  }

  private static boolean isVariable(Term term, @Nullable String name) {
    return term instanceof Term.Variable variable && variable.name().equals(name);
  }

  private static List<Optional<String>> names(PlainItem item) {
    return switch (item) {
      case PlainItem.Match(int _, var columns) -> columns;
      case PlainItem.Absent(int _, var variables) -> variables.stream().map(Optional::of).toList();
      default -> List.of();
    };
  }

  /** Whether an item can produce several bindings from one row. */
  private static boolean isMany(PlainItem item) {
    return item instanceof PlainItem.Between || item instanceof PlainItem.In;
  }
}

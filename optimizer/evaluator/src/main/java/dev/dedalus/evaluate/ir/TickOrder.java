package dev.dedalus.evaluate.ir;

import dev.dedalus.evaluate.ir.PlainItem.Absent;
import dev.dedalus.evaluate.ir.PlainItem.Match;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.semantics.StronglyConnected;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The order of a tick's stores, and what is recursive. The relations of a cycle get inner stores,
 * in which they are computed: rules that derive them and literals of the cycle inside such rules
 * are moved to those.
 */
public final class TickOrder {
  private final Catalog catalog;
  private final List<List<Integer>> components = new ArrayList<>();
  private final Map<Integer, Group> groups = new HashMap<>();
  private final Map<Integer, Integer> inner = new HashMap<>();
  private final List<PlainRule> rules = new ArrayList<>();
  private final List<AggregateRule> aggregates = new ArrayList<>();
  private final List<NumberingRule> numberings = new ArrayList<>();

  private final int[] levels;

  private TickOrder(RuleSet set, ToIntFunction<Catalog.Shape> leastLevel) {
    this.catalog = set.catalog();
    this.levels = order(set, leastLevel);
    for (PlainRule rule : set.plain()) {
      rules.add(moved(rule));
    }
    for (AggregateRule rule : set.aggregates()) {
      aggregates.add(
          new AggregateRule(
              rule.rule(), rule.body(), input(rule.head()), rule.groupSize(), rule.columns()));
    }
    for (NumberingRule rule : set.numberings()) {
      numberings.add(
          new NumberingRule(
              rule.rule(), rule.body(), input(rule.head()), rule.others(), rule.columns()));
    }
  }

  /**
   * Orders the stores.
   *
   * @throws IllegalArgumentException if the rules are not stratified
   */
  public static TickOrder of(RuleSet rules) {
    return of(rules, _ -> 0);
  }

  /** Like {@link #of(RuleSet)}, but orders the stores by their levels first. */
  public static TickOrder of(RuleSet rules, ToIntFunction<Catalog.Shape> leastLevel) {
    return new TickOrder(rules, leastLevel);
  }

  /** Returns the level of a store in {@link #components}. */
  public int level(int store) {
    return levels[store];
  }

  /** The stores that change, inner ones left out, in order; those of a cycle together. */
  public List<List<Integer>> components() {
    return components;
  }

  /** The plain rules over inner stores where they are recursive. */
  public List<PlainRule> rules() {
    return rules;
  }

  public List<AggregateRule> aggregates() {
    return aggregates;
  }

  public List<NumberingRule> numberings() {
    return numberings;
  }

  /** The group that a store's rows are computed in. */
  public @Nullable Group group(int store) {
    return groups.get(store);
  }

  /** Where rows of a store that come from elsewhere go. */
  public int input(int store) {
    return inner.getOrDefault(store, store);
  }

  /** Whether a rule reads what is computed together with its head. */
  public boolean isRecursive(PlainRule rule) {
    return rule.body().stream()
        .anyMatch(item -> item instanceof Match match && inner.containsValue(match.store()));
  }

  private int[] order(RuleSet set, ToIntFunction<Catalog.Shape> leastLevel) {
    List<List<Integer>> edges = new ArrayList<>();
    for (int store = 0; store < catalog.size(); store++) {
      edges.add(new ArrayList<>());
    }
    for (PlainRule rule : set.plain()) {
      for (PlainItem item : rule.body()) {
        if (item instanceof Match match) {
          edges.get(match.store()).add(rule.head());
        } else if (item instanceof Absent absent) {
          edges.get(absent.store()).add(rule.head());
        }
      }
    }
    set.aggregates().forEach(rule -> edges.get(rule.body()).add(rule.head()));
    set.numberings().forEach(rule -> edges.get(rule.body()).add(rule.head()));
    List<List<Integer>> sorted = StronglyConnected.of(edges);
    int[] found =
        StoreLevels.of(sorted, edges, store -> leastLevel.applyAsInt(catalog.shape(store)));
    for (List<Integer> component : sorted) {
      int first = component.getFirst();
      if (!catalog.shape(first).constant()) {
        components.add(component);
        if (component.size() > 1 || edges.get(first).contains(first)) {
          makeInner(component);
        }
      }
    }
    components.sort(Comparator.comparingInt(component -> found[component.getFirst()]));
    return found;
  }

  private void makeInner(List<Integer> component) {
    List<Integer> stores = new ArrayList<>();
    List<String> relations = new ArrayList<>();
    for (int store : component) {
      Catalog.Shape shape = catalog.shape(store);
      if (shape.role() != Catalog.Role.RELATION) {
        throw new IllegalArgumentException("not stratified: " + shape.relation());
      }
      int own = catalog.intermediate(Catalog.Role.INNER, shape.relation());
      inner.put(store, own);
      stores.add(own);
      relations.add(shape.relation());
    }
    Group group = new Group(stores, component, relations);
    component.forEach(store -> groups.put(store, group));
  }

  private PlainRule moved(PlainRule rule) {
    Group group = groups.get(rule.head());
    if (group == null) {
      return rule;
    }
    List<PlainItem> body = new ArrayList<>();
    for (PlainItem item : rule.body()) {
      if (item instanceof Match match && group.outer().contains(match.store())) {
        body.add(new Match(input(match.store()), match.columns()));
      } else if (item instanceof Absent absent && group.outer().contains(absent.store())) {
        throw new IllegalArgumentException("not stratified: " + group.relations());
      } else {
        body.add(item);
      }
    }
    return new PlainRule(rule.rule(), input(rule.head()), rule.columns(), body);
  }

  /**
   * The stores of mutually recursive relations.
   *
   * @param inner in which the relations are computed
   * @param outer which all other rules read, in the same order
   */
  public record Group(List<Integer> inner, List<Integer> outer, List<String> relations) {
    public Group {
      inner = List.copyOf(inner);
      outer = List.copyOf(outer);
      relations = List.copyOf(relations);
    }
  }
}

package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.StoreLevels;
import dev.dedalus.semantics.StronglyConnected;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A topological order of a node's stores by level, in which the stores of a recursive component or
 * of a cogroup plan are adjacent.
 */
final class EvaluationOrder {
  private final StepRules given;
  private final RecursiveComponents cycles;
  private final List<PlainRule> rules;
  private final List<Set<Integer>> together = new ArrayList<>();
  private List<Integer> stores = List.of();
  private int[] levels = {};
  private Optional<ContainedStores> contained = Optional.empty();

  /**
   * Sorts the stores.
   *
   * @param rules the non-recursive rules; {@link #sort} sees later changes to this list
   */
  EvaluationOrder(StepRules given, RecursiveComponents cycles, List<PlainRule> rules) {
    this.given = given;
    this.cycles = cycles;
    this.rules = rules;
    cycles.all().forEach(cycle -> together.add(Set.copyOf(cycle.stores())));
    sort();
  }

  /** Sorts the stores again. */
  void sort() {
    if (!trySort()) {
      throw new IllegalStateException("a cycle that was not found");
    }
  }

  /**
   * Makes stores adjacent, unless another store must be evaluated between them, or their levels
   * differ.
   *
   * @return whether they are now adjacent
   */
  boolean tryPlaceTogether(Set<Integer> some) {
    if (some.stream().map(this::level).distinct().count() > 1) {
      return false;
    }
    together.add(some);
    if (trySort()) {
      return true;
    }
    together.remove(some);
    return false;
  }

  /** Makes the contained stores adjacent, and puts {@code self::abandoned} after them. */
  void contain(ContainedStores some) {
    if (!some.all().isEmpty()) {
      contained = Optional.of(some);
      together.add(some.all());
      sort();
    }
  }

  private boolean trySort() {
    StoreDependencies edges = new StoreDependencies(given);
    edges.add(rules, cycles.aggregates(), cycles.numberings());
    for (RecursiveComponents.Cycle cycle : cycles.all()) {
      edges.add(cycle.rules(), List.of(), List.of());
      cycle.stores().forEach(store -> edges.add(cycles.input(store), store));
    }
    together.forEach(edges::tie);
    contained.ifPresent(some -> edges.add(some.budget(), some.abandoned()));
    List<Integer> sorted = new ArrayList<>();
    List<List<Integer>> components = StronglyConnected.of(edges.all());
    for (List<Integer> component : components) {
      if (component.size() > 1 && !together.contains(Set.copyOf(component))) {
        return false;
      }
      List<Integer> members = new ArrayList<>(component);
      members.sort((a, b) -> Integer.compare(stores.indexOf(a), stores.indexOf(b)));
      sorted.addAll(members);
    }
    levels =
        StoreLevels.of(
            components, edges.all(), store -> given.gates().levelOf(given.catalog().shape(store)));
    sorted.sort(Comparator.comparingInt(this::level));
    stores = sorted;
    return true;
  }

  int level(int store) {
    return levels[store];
  }

  List<Integer> stores() {
    return stores;
  }
}

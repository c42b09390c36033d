package dev.dedalus.planner.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the fewest items without which a list passes a test. It assumes that a list which passes
 * also passes without any further item; the result passes even if that is not so.
 *
 * <p>A greedy pass gives the first result. The search then collects conflicts, which are minimal
 * sets that fail, until a smallest set that hits all of them is a solution.
 */
final class SmallestRemoval<T> {
  private static final int BRANCHES_MAX = 100_000;

  private final List<T> items;
  private final Predicate<List<T>> test;
  private final List<List<T>> conflicts = new ArrayList<>();
  private int budget;
  private int branches;

  private SmallestRemoval(List<T> items, Predicate<List<T>> test, int budget) {
    this.items = items;
    this.test = test;
    this.budget = budget;
  }

  /**
   * Returns the items to remove.
   *
   * @param items in the order in which they should be given up
   * @param budget the sum of the sizes of the tested lists at which the greedy result is accepted
   */
  static <T> List<T> of(List<T> items, Predicate<List<T>> test, int budget) {
    return new SmallestRemoval<>(items, test, budget).search();
  }

  private List<T> search() {
    List<T> kept = new ArrayList<>();
    for (T item : items.reversed()) {
      if (!passes(List.of(item))) {
        conflicts.add(List.of(item));
      } else if (passes(with(kept, item))) {
        kept.add(item);
      }
    }
    List<T> greedy = without(items, kept);
    int size = conflicts.size();
    while (size < greedy.size() && budget > 0) {
      Optional<List<T>> removed = hittingSet(List.of(), size);
      if (removed.isEmpty()) {
        size++;
      } else if (passes(without(items, removed.get()))) {
        return removed.get();
      } else {
        conflicts.add(conflict(without(items, removed.get())));
      }
    }
    return greedy;
  }

  private Optional<List<T>> hittingSet(List<T> chosen, int size) {
    Optional<List<T>> missed =
        conflicts.stream()
            .filter(one -> Collections.disjoint(one, chosen))
            .min(Comparator.comparingInt(List::size));
    if (missed.isEmpty()) {
      return Optional.of(chosen);
    }
    return chosen.size() == size || branches++ > BRANCHES_MAX
        ? Optional.empty()
        : missed.get().stream()
            .flatMap(item -> hittingSet(with(chosen, item), size).stream())
            .findFirst();
  }

  /** Shrinks a failing list by ever smaller ranges. */
  private List<T> conflict(List<T> failing) {
    List<T> rest = failing;
    for (int width = Integer.highestOneBit(rest.size()); width > 0; width /= 2) {
      for (int end = rest.size(); end > 0; end -= width) {
        List<T> shorter = without(rest, rest.subList(Math.max(0, end - width), end));
        rest = passes(shorter) ? rest : shorter;
      }
    }
    return rest;
  }

  private boolean passes(List<T> some) {
    budget -= some.size();
    return some.isEmpty() || test.test(some);
  }

  private List<T> with(List<T> some, T item) {
    return Stream.concat(some.stream(), Stream.of(item)).toList();
  }

  private List<T> without(List<T> some, List<T> removed) {
    return some.stream().filter(item -> !removed.contains(item)).toList();
  }
}

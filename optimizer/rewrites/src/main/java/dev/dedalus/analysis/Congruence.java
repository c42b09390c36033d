package dev.dedalus.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A congruence closure, which tracks the values that are certainly equal. Equal operations on equal
 * operands give equal values. Values are identified by numbers, and equal values have the same
 * {@link #root}.
 */
final class Congruence {
  private final List<Made> made = new ArrayList<>();
  private final List<Integer> towards = new ArrayList<>();
  private final Map<Made, Integer> known = new HashMap<>();

  /**
   * One way to compute a value.
   *
   * @param operation the operation, compared with {@code equals}; for a leaf, the identity of the
   *     leaf
   * @param operands the roots of the operands
   */
  record Made(Object operation, List<Integer> operands) {
    Made {
      operands = List.copyOf(operands);
    }
  }

  /** The operation that selects an element of a tuple. */
  record Element(int index) {}

  /** The operation that builds a tuple from its operands. */
  record Tuple() {}

  /** Returns the result of applying an operation to values. */
  int value(Object operation, List<Integer> operands) {
    List<Integer> roots = roots(operands);
    if (operation instanceof Element(int index)) {
      for (int i = 0; i < made.size(); i++) {
        Made tuple = made.get(i);
        if (tuple.operation() instanceof Tuple
            && index < tuple.operands().size()
            && root(i) == roots.getFirst()) {
          return root(tuple.operands().get(index));
        }
      }
    }
    Made key = new Made(operation, roots);
    Integer before = known.get(key);
    if (before != null) {
      return root(before);
    }
    made.add(key);
    towards.add(made.size() - 1);
    known.put(key, made.size() - 1);
    return made.size() - 1;
  }

  private List<Integer> roots(List<Integer> of) {
    return of.isEmpty() ? of : of.stream().map(this::root).toList();
  }

  /** Returns the representative of all values that are equal to the given value. */
  int root(int value) {
    int at = value;
    while (towards.get(at) != at) {
      at = towards.get(at);
    }
    return at;
  }

  /** Records that two values are equal, together with all equalities that follow. */
  void unite(int one, int other) {
    if (!join(one, other)) {
      return;
    }
    boolean grown = true;
    while (grown) {
      grown = false;
      known.clear();
      for (int i = 0; i < made.size(); i++) {
        Made value = made.get(i);
        Made now =
            value.operands().isEmpty()
                ? value
                : new Made(value.operation(), roots(value.operands()));
        Integer before = known.putIfAbsent(now, i);
        grown |= before != null && join(before, i);
        if (now.operation() instanceof Element) {
          grown |= join(i, value(now.operation(), now.operands()));
        }
      }
    }
  }

  private boolean join(int one, int other) {
    int from = root(one);
    int to = root(other);
    towards.set(Math.max(from, to), Math.min(from, to));
    return from != to;
  }

  /** All known ways to compute a value, in the order in which they were added. */
  List<Made> makings(int value) {
    List<Made> all = new ArrayList<>();
    int root = root(value);
    for (int i = 0; i < made.size(); i++) {
      if (root(i) == root) {
        all.add(made.get(i));
      }
    }
    return all;
  }

  /** The number of values. Equal values are counted separately. */
  int size() {
    return made.size();
  }
}

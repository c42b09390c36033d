package dev.dedalus.history;

import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks histories against Java models, with the search that {@code dedalus test} uses. */
public final class Linearizability {
  private Linearizability() {}

  /**
   * Whether a history is linearizable.
   *
   * @throws IllegalStateException if the search reaches its limit
   */
  public static <S> boolean holds(SequentialModel<S> model, List<Operation> history) {
    return switch (LinearizationSearch.check(model.start(), model::after, history)) {
      case LINEARIZABLE -> true;
      case NOT_LINEARIZABLE -> false;
      case UNDECIDED -> throw new IllegalStateException("too many orders to try: " + history);
    };
  }

  /** Checks the operations of each key separately. The key is an operation's first argument. */
  static <S> boolean holdsForEach(SequentialModel<S> model, List<Operation> history) {
    SortedMap<Value, List<Operation>> each = new TreeMap<>();
    for (Operation operation : history) {
      each.computeIfAbsent(operation.argument(0), none -> new ArrayList<>()).add(operation);
    }
    return each.values().stream().allMatch(ofKey -> holds(model, ofKey));
  }
}

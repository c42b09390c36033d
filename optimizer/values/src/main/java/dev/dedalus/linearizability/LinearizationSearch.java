package dev.dedalus.linearizability;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Decides whether a history is linearizable. It is if all answered operations, and any subset of
 * the others, have an order that a sequential model accepts, in which an operation that ended
 * before another one started comes first.
 *
 * <p>The search is depth-first and visits each pair of a set of operations and a state once (Wing
 * and Gong 1993; Lowe, "Testing for linearizability", 2017).
 *
 * @param <S> the model's states, compared with {@code equals}
 * @param <O> the operations
 */
public final class LinearizationSearch<S, O extends LinearizationSearch.Interval> {
  /** The number of pairs after which a search gives up. */
  public static final int VISITED_MAX = 50_000;

  /** The end of an operation without a reply. It may take effect at any later time, or never. */
  public static final long PENDING = Long.MAX_VALUE;

  private final BiFunction<S, O, List<S>> model;
  private final List<O> history;
  private final Set<Prefix<S>> visited = new HashSet<>();

  /** The time during which an operation can have taken effect. */
  public interface Interval {
    /** Returns when the request was first sent. */
    long start();

    /** Returns when the first reply was sent, or {@link #PENDING}. */
    long end();
  }

  /** The result of a search. */
  public enum Verdict {
    LINEARIZABLE,
    NOT_LINEARIZABLE,
    /** The search reached {@link #VISITED_MAX}. */
    UNDECIDED
  }

  private record Prefix<S>(BitSet done, S state) {
    Prefix<S> then(int index, S next) {
      BitSet more = (BitSet) done.clone();
      more.set(index);
      return new Prefix<>(more, next);
    }

    int nextOpen(int from) {
      return done.nextClearBit(from);
    }
  }

  private LinearizationSearch(BiFunction<S, O, List<S>> model, List<O> history) {
    this.model = model;
    // Most histories need few of their pending operations, so these are tried last.
    this.history = history.stream().sorted(Comparator.comparingLong(Interval::end)).toList();
  }

  /**
   * Searches for an order.
   *
   * @param model returns the possible states after an operation; none if its reply is impossible
   */
  public static <S, O extends Interval> Verdict check(
      S initial, BiFunction<S, O, List<S>> model, List<O> history) {
    return new LinearizationSearch<>(model, history)
        .extend(new Prefix<>(new BitSet(), initial), List.of());
  }

  /**
   * Searches for an order of the remaining operations.
   *
   * @param skippable the state before the prefix's last operation, if that is a pending one
   */
  private Verdict extend(Prefix<S> prefix, List<S> skippable) {
    if (!visited.add(prefix)) {
      return Verdict.NOT_LINEARIZABLE;
    }
    if (visited.size() > VISITED_MAX) {
      return Verdict.UNDECIDED;
    }
    long firstEnd = PENDING;
    for (int i = prefix.nextOpen(0); i < history.size(); i = prefix.nextOpen(i + 1)) {
      firstEnd = Math.min(firstEnd, history.get(i).end());
    }
    if (firstEnd == PENDING) {
      return Verdict.LINEARIZABLE;
    }
    for (int i = prefix.nextOpen(0); i < history.size(); i = prefix.nextOpen(i + 1)) {
      O operation = history.get(i);
      if (operation.start() < firstEnd) {
        for (S state : model.apply(prefix.state(), operation)) {
          boolean pending = operation.end() == PENDING;
          if (!pending || isUseful(operation, prefix.state(), state, skippable)) {
            Verdict verdict =
                extend(prefix.then(i, state), pending ? List.of(prefix.state()) : List.of());
            if (verdict != Verdict.NOT_LINEARIZABLE) {
              return verdict;
            }
          }
        }
      }
    }
    return Verdict.NOT_LINEARIZABLE;
  }

  /**
   * A pending operation need not be tried if it changes nothing, or if it overwrites the pending
   * operation before it. The search reaches the same state with fewer operations.
   */
  private boolean isUseful(O pending, S before, S after, List<S> skippable) {
    return !after.equals(before)
        && skippable.stream().noneMatch(earlier -> model.apply(earlier, pending).contains(after));
  }
}

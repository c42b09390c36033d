package dev.dedalus.testing;

import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Identifies a waiting message or an armed timer, also in a run from which earlier actions were
 * removed. There, the same content is preferred. Without it, the arrival with the same relation,
 * sender and rank takes its place, such as the same vote request with a lower term.
 *
 * @param group a short hash of the relation and the sender
 * @param rank the number of newer arrivals in the group
 * @param content a hash of the row, or 0 if only the rank is known
 */
record Pick(int group, int rank, int content) {
  private static final int GROUP_MASK = 0x3FFF;

  /** Returns the pick of a waiting message. */
  static Pick ofMessage(List<InFlight> waiting, int index) {
    return of(waiting, index, Pick::group, each -> each.message().row());
  }

  /** Returns the pick of an armed timer. */
  static Pick ofTimer(List<NodeTimers.Timer> armed, int index) {
    return of(armed, index, Pick::group, each -> each.arrival().row());
  }

  /** Returns the index of the message, or -1. */
  int findMessage(List<InFlight> waiting) {
    return find(waiting, Pick::group, each -> each.message().row());
  }

  /** Returns the index of the timer, or -1. */
  int findTimer(List<NodeTimers.Timer> armed) {
    return find(armed, Pick::group, each -> each.arrival().row());
  }

  private static int group(InFlight message) {
    NodeValue sender = message.sender();
    int from = sender == null ? 0 : sender.component().hashCode() + sender.ordinal();
    return (message.message().relation().hashCode() * 31 + from) & GROUP_MASK;
  }

  private static int group(NodeTimers.Timer timer) {
    return timer.arrival().relation().hashCode() & GROUP_MASK;
  }

  private static <T> Pick of(
      List<T> all, int index, ToIntFunction<T> groups, Function<T, Row> rows) {
    int group = groups.applyAsInt(all.get(index));
    int rank = 0;
    for (int i = index + 1; i < all.size(); i++) {
      rank += groups.applyAsInt(all.get(i)) == group ? 1 : 0;
    }
    return new Pick(group, rank, rows.apply(all.get(index)).hashCode() | 1);
  }

  private <T> int find(List<T> all, ToIntFunction<T> groups, Function<T, Row> rows) {
    int byContent = -1;
    int byRank = -1;
    int newer = 0;
    for (int i = all.size() - 1; i >= 0; i--) {
      if (groups.applyAsInt(all.get(i)) == group) {
        boolean same = content == (rows.apply(all.get(i)).hashCode() | 1);
        if (newer == rank && (same || content == 0)) {
          return i;
        }
        byContent = same && byContent < 0 ? i : byContent;
        byRank = newer++ <= rank ? i : byRank;
      }
    }
    return byContent >= 0 ? byContent : byRank;
  }

  /** Returns the distinct indexes that a search finds for some picks. */
  static int[] found(List<Pick> picks, ToIntFunction<Pick> search) {
    int[] indexes = new int[picks.size()];
    BitSet seen = new BitSet();
    int count = 0;
    for (Pick pick : picks) {
      int index = search.applyAsInt(pick);
      if (index >= 0 && !seen.get(index)) {
        seen.set(index);
        indexes[count++] = index;
      }
    }
    return Arrays.copyOf(indexes, count);
  }
}

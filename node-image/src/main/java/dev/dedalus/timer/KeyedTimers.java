package dev.dedalus.timer;

import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.TreeSet;

/** The keyed timers of the interpreted executor, which represents rows as objects. */
public final class KeyedTimers implements RowTimers {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Map<String, Long> periods;
  private final Map<Waited, Due> standing = new HashMap<>();
  private final List<TimerRowChange> changes = new ArrayList<>();
  private final TreeSet<Due> queue =
      new TreeSet<>(
          Comparator.<Due>comparingLong(due -> due.nanos).thenComparingLong(due -> due.number));
  private long number;

  /**
   * Creates the timers, with none running.
   *
   * @param periodMillis the period of each timer, by name
   */
  public KeyedTimers(Map<String, Long> periodMillis) {
    this.periods = Map.copyOf(periodMillis);
  }

  /** Queues the rows that have appeared or disappeared, which start or cancel timers. */
  public void changed(List<TimerRowChange> standing) {
    changes.addAll(standing);
  }

  @Override
  public void begin(long now) {
    for (TimerRowChange change : changes) {
      Waited row = new Waited(change.timer(), change.row());
      Due gone = standing.remove(row);
      if (gone != null) {
        queue.remove(gone);
      }
      if (change.stands()) {
        wait(row, new Fact(change.timer(), change.key()), now);
      }
    }
    changes.clear();
  }

  private void wait(Waited row, Fact arrival, long now) {
    long nanos = now + periods.getOrDefault(row.timer, 0L) * NANOS_PER_MILLI;
    Due due = new Due(row, arrival, nanos, number++);
    standing.put(row, due);
    queue.add(due);
  }

  @Override
  public List<Fact> take(int most, long dueBy, long now) {
    SequencedSet<Fact> taken = new LinkedHashSet<>();
    List<Due> fired = new ArrayList<>();
    while (taken.size() < most && !queue.isEmpty() && queue.first().nanos - dueBy <= 0) {
      Due due = queue.pollFirst();
      taken.add(due.arrival);
      fired.add(due);
    }
    fired.forEach(due -> wait(due.row, due.arrival, now));
    return List.copyOf(taken);
  }

  @Override
  public List<String> due(long dueBy) {
    return queue.stream()
        .takeWhile(due -> due.nanos - dueBy <= 0)
        .map(due -> due.row.timer)
        .distinct()
        .toList();
  }

  @Override
  public OptionalLong nanosLeft(long now) {
    return queue.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, queue.first().nanos - now));
  }

  /** A row for which a timer is running. */
  private record Waited(String timer, Row row) {}

  /** The deadline of a row's timer. The lower number fires first among equal deadlines. */
  private record Due(Waited row, Fact arrival, long nanos, long number) {}
}

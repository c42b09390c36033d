package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Table;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The keyed timers of a compiled node, which refer to rows of the timers' stores by number. */
public final class CompiledTimers implements RowTimers {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Map<String, Long> periods;
  private final List<Timer> timers = new ArrayList<>();

  /** A keyed timer. When a row fires, its key is delivered as an arrival. */
  private record Timer(String name, TimerQueue rows, IntFunction<Row> key) {
    private boolean isDue(long now) {
      return rows.first() != Table.NONE && rows.due(rows.first()) - now <= 0;
    }

    private boolean isBefore(Timer other) {
      return rows.due(rows.first()) - other.rows.due(other.rows.first()) < 0;
    }
  }

  /**
   * Creates the timers, without rows.
   *
   * @param periodMillis the period of each timer, by name
   */
  public CompiledTimers(Map<String, Long> periodMillis) {
    this.periods = Map.copyOf(periodMillis);
  }

  /**
   * Adds a timer.
   *
   * @param key returns the key of a row
   * @return the listener for changes to the timer's rows
   */
  DeltaListener add(String name, IntFunction<Row> key) {
    TimerQueue rows = new TimerQueue(periods.getOrDefault(name, 0L) * NANOS_PER_MILLI);
    timers.add(new Timer(name, rows, key));
    return rows;
  }

  @Override
  public void begin(long now) {
    for (Timer timer : timers) {
      timer.rows.begin(now);
    }
  }

  @Override
  public List<Fact> take(int most, long dueBy, long now) {
    SequencedSet<Fact> taken = new LinkedHashSet<>();
    for (Timer next = next(dueBy); next != null && taken.size() < most; next = next(dueBy)) {
      int row = next.rows.first();
      taken.add(new Fact(next.name, next.key.apply(row)));
      next.rows.fired(row);
    }
    begin(now);
    return List.copyOf(taken);
  }

  @Override
  public List<String> due(long dueBy) {
    return timers.stream().filter(timer -> timer.isDue(dueBy)).map(Timer::name).toList();
  }

  /** Returns the timer with the earliest deadline that has passed, or null. */
  private @Nullable Timer next(long now) {
    Timer earliest = null;
    for (Timer timer : timers) {
      if (timer.isDue(now) && (earliest == null || timer.isBefore(earliest))) {
        earliest = timer;
      }
    }
    return earliest;
  }

  @Override
  public OptionalLong nanosLeft(long now) {
    OptionalLong least = OptionalLong.empty();
    for (Timer timer : timers) {
      int row = timer.rows.first();
      if (row != Table.NONE) {
        long left = Math.max(0, timer.rows.due(row) - now);
        least = OptionalLong.of(Math.min(left, least.orElse(left)));
      }
    }
    return least;
  }
}

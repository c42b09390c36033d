package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The timers that can still fire at a simulated node, each a limited number of times. */
final class ArmedTimers {
  private final List<Timer> armed = new ArrayList<>();
  private final Map<Fact, Timer> byRow = new HashMap<>();
  private final SimulationSettings settings;

  private static final class Timer {
    private final Fact arrival;
    private int left;

    private Timer(Fact arrival, int left) {
      this.arrival = arrival;
      this.left = left;
    }
  }

  ArmedTimers(SimulationSettings settings) {
    this.settings = settings;
  }

  /** Lets a timer event arrive this many further times. */
  void arm(Fact arrival, int firings) {
    if (firings > 0) {
      armed.add(new Timer(arrival, firings));
    }
  }

  /** Gives one further firing to each row of a keyed timer. */
  void armRows() {
    for (Timer timer : byRow.values()) {
      if (timer.left++ == 0) {
        armed.add(timer);
      }
    }
  }

  /** Arms or cancels the timer for one row of a keyed timer. */
  void apply(TimerRowChange change) {
    Fact row = new Fact(change.timer(), change.row());
    Timer gone = byRow.remove(row);
    if (gone != null) {
      armed.remove(gone);
    }
    if (change.stands() && settings.tracksRows()) {
      Timer timer = new Timer(new Fact(change.timer(), change.key()), settings.rowFirings());
      byRow.put(row, timer);
      if (timer.left > 0) {
        armed.add(timer);
      }
    }
  }

  boolean isEmpty() {
    return armed.isEmpty();
  }

  /** Fires a random timer, and returns its event. */
  Fact fire(Choices random) {
    Timer timer = armed.get(random.nextInt(armed.size()));
    if (--timer.left == 0) {
      armed.remove(timer);
    }
    return timer.arrival;
  }

  void clear() {
    armed.clear();
    byRow.clear();
  }
}

package dev.dedalus.simulation;

import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongBiFunction;

/** The armed timers of one process, with their deadlines on the simulated clock. */
public final class NodeTimers {
  /** The deadline of a process without timers. */
  public static final long NEVER = Long.MAX_VALUE;

  private final Map<String, Declaration.Timer> declared;
  private final ToLongBiFunction<Timer, Long> periods;
  private final List<Timer> armed = new ArrayList<>();

  /** A periodic timer, or a keyed timer for one row. */
  public static final class Timer {
    private final Fact arrival;
    private final Row row;
    private final Declaration.Timer declaration;
    private long dueMillis;

    private Timer(Fact arrival, Row row, Declaration.Timer declaration) {
      this.arrival = arrival;
      this.row = row;
      this.declaration = declaration;
    }

    public Fact arrival() {
      return arrival;
    }

    /** Whether the timer has no key, and so waits for no row. */
    public boolean isPeriodic() {
      return declaration.after().isEmpty();
    }

    public long periodMillis() {
      return declaration.periodMillis();
    }

    public long jitterMillis() {
      return declaration.jitterMillis();
    }

    public long dueMillis() {
      return dueMillis;
    }
  }

  NodeTimers(Map<String, Declaration.Timer> declared, ToLongBiFunction<Timer, Long> periods) {
    this.declared = declared;
    this.periods = periods;
  }

  /** Returns the timers, oldest first. */
  public List<Timer> armed() {
    return armed;
  }

  void clear() {
    armed.clear();
  }

  void armPeriodic(String name, long nowMillis) {
    arm(new Fact(name, Row.EMPTY), Row.EMPTY, nowMillis);
  }

  /** Arms or cancels the timer of a row. */
  void update(TimerRowChange change, long nowMillis) {
    armed.removeIf(
        timer -> timer.row.equals(change.row()) && timer.arrival.relation().equals(change.timer()));
    if (change.stands()) {
      arm(new Fact(change.timer(), change.key()), change.row(), nowMillis);
    }
  }

  private void arm(Fact arrival, Row row, long nowMillis) {
    Timer timer = new Timer(arrival, row, Objects.requireNonNull(declared.get(arrival.relation())));
    restart(timer, nowMillis);
    armed.add(timer);
  }

  /** Starts the next period of a timer. */
  public void restart(Timer timer, long nowMillis) {
    timer.dueMillis = nowMillis + periods.applyAsLong(timer, nowMillis);
  }

  public long nextDueMillis() {
    long next = NEVER;
    for (Timer timer : armed) {
      next = Math.min(next, timer.dueMillis);
    }
    return next;
  }
}

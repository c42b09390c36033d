package dev.dedalus.trace;

import dev.dedalus.evaluate.TickListener;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.trace.TraceEvent.Change;
import dev.dedalus.trace.TraceEvent.Tick;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the ticks of one step, unless they have too many row changes. */
final class TickRecorder implements TickListener {
  private final List<Tick> ticks = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private Map<String, List<Row>> constants = Map.of();
  private long changesLeft;

  /** Creates a recorder for at most this many changes. If the number is negative, it has none. */
  TickRecorder(long changesLeft) {
    this.changesLeft = changesLeft;
  }

  @Override
  public void constants(Map<String, List<Row>> rows) {
    constants = rows;
  }

  @Override
  public void changed(Catalog.Role role, String relation, Row row, int sign) {
    boolean needed =
        switch (role) {
          case RELATION, NEXT, SEND, STANDING -> true;
          case FORGET, DELETE, PROJECTION, GROUPS, INNER -> false;
        };
    if (needed && --changesLeft >= 0) {
      changes.add(new Change(role, new Fact(relation, row), sign > 0));
    }
  }

  @Override
  public void tickEnded() {
    if (changesLeft >= 0 && (ticks.isEmpty() || !changes.isEmpty())) {
      ticks.add(new Tick(List.copyOf(changes)));
    }
    changes.clear();
  }

  Map<String, List<Row>> constantRows() {
    return constants;
  }

  /** The number of changes that later steps may record; negative once the limit is exceeded. */
  long changesLeft() {
    return changesLeft;
  }

  /** Returns the first tick and all later ticks with changes, or empty beyond the limit. */
  Optional<List<Tick>> ticks() {
    return changesLeft < 0 ? Optional.empty() : Optional.of(List.copyOf(ticks));
  }
}

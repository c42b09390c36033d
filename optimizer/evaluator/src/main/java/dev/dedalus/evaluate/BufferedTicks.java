package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Holds the ticks of a step until it is certain that the step will not be repeated. */
public final class BufferedTicks implements TickListener {
  private final List<Consumer<TickListener>> events = new ArrayList<>();

  @Override
  public void changed(Catalog.Role role, String relation, Row row, int sign) {
    events.add(listener -> listener.changed(role, relation, row, sign));
  }

  @Override
  public void derived(String rule, long difference) {
    events.add(listener -> listener.derived(rule, difference));
  }

  @Override
  public void tickEnded() {
    events.add(TickListener::tickEnded);
  }

  void clear() {
    events.clear();
  }

  public void replay(TickListener listener) {
    events.forEach(event -> event.accept(listener));
  }
}

package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.Request;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Events that happen one after the other in a sharded program.
 *
 * @param initialCount the number of shards before the first event
 */
record Scenario(int initialCount, List<Event> events) {
  Scenario {
    events = List.copyOf(events);
  }

  sealed interface Event {}

  /**
   * A request.
   *
   * @param columns as declared; a run fills in {@code id} and {@code low}
   * @param echoes whether columns take their values from earlier replies. A column then gets the
   *     latest value of a reply column with the same name and type, among the replies for this key.
   *     Each run thus passes back its own tokens and versions.
   */
  record Call(Request request, Value key, List<Value> columns, boolean echoes) implements Event {
    Call {
      columns = List.copyOf(columns);
    }
  }

  /** A split into this many shards. The unsharded program restarts all its nodes instead. */
  record Split(int count) implements Event {}

  /** Returns the number of shards after the last event. */
  int finalCount() {
    int count = initialCount;
    for (Event event : events) {
      count = event instanceof Split split ? split.count() : count;
    }
    return count;
  }

  boolean hasSplit() {
    return finalCount() > initialCount;
  }

  /** Returns the scenario that ends with the event at this index. */
  Scenario through(int index) {
    return new Scenario(initialCount, events.subList(0, index + 1));
  }

  /** Returns the scenario that has its final number of shards from the start. */
  Scenario withoutSplit() {
    return new Scenario(finalCount(), events.stream().filter(Call.class::isInstance).toList());
  }

  /** Returns the scenario without the requests from {@code from} up to, excluding, {@code to}. */
  Scenario withoutCalls(int from, int to) {
    List<Event> rest = new ArrayList<>(events);
    rest.subList(from, to).removeIf(Call.class::isInstance);
    return new Scenario(initialCount, rest);
  }
}

package dev.dedalus.testing.service;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages that a service on one node has sent and not executed. Only those of one pair of keys
 * have an order.
 */
public final class PendingMessages {
  private final ServiceModel model;
  private final Map<List<Optional<Value>>, Deque<Fact>> byPair = new LinkedHashMap<>();

  public PendingMessages(ServiceModel model) {
    this.model = model;
  }

  /** Adds the messages of a transaction. */
  public void add(Fact sender, List<Fact> messages) {
    messages.forEach(message ->
        byPair
            .computeIfAbsent(
                List.of(model.key(sender), model.key(message)), _ -> new ArrayDeque<>())
            .add(message));
  }

  /** Returns the number of messages that can come next. */
  public int choices() {
    return byPair.size();
  }

  /** Removes and returns one of them. */
  public Fact take(int choice) {
    Fact message = byPair.values().stream().skip(choice).findFirst().orElseThrow().remove();
    byPair.values().removeIf(Deque::isEmpty);
    return message;
  }
}

package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The messages in flight to a simulated node. */
final class WaitingMessages {
  private final Choices random;
  private List<InFlight> waiting = new ArrayList<>();

  WaitingMessages(Choices random) {
    this.random = random;
  }

  void add(Message message, @Nullable NodeValue sender) {
    waiting.add(new InFlight(message, sender));
  }

  /** Returns the waiting messages, oldest first unless {@link #some} has reordered them. */
  List<InFlight> view() {
    return Collections.unmodifiableList(waiting);
  }

  void remove(InFlight message) {
    waiting.remove(message);
  }

  void removeAll(List<InFlight> messages) {
    waiting.removeAll(new HashSet<>(messages));
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Takes everything. */
  List<Message> all() {
    return take(each -> true);
  }

  /** Takes about half of the messages from one node. */
  List<Message> someOf(NodeValue sender) {
    return take(each -> sender.equals(each.sender()) && random.nextBoolean());
  }

  /** Takes one, about half, or all. */
  List<Message> some() {
    if (waiting.isEmpty()) {
      return List.of();
    }
    return switch (random.nextInt(3)) {
      case 2 -> all();
      case 1 -> take(each -> random.nextBoolean());
      default -> {
        int chosen = random.nextInt(waiting.size());
        InFlight last = waiting.removeLast();
        yield List.of((chosen == waiting.size() ? last : waiting.set(chosen, last)).message());
      }
    };
  }

  /** Takes all messages from the sender of the oldest one. There must be a message. */
  List<Message> ofFirstSender() {
    NodeValue sender = waiting.getFirst().sender();
    return take(each -> Objects.equals(each.sender(), sender));
  }

  private List<Message> take(Predicate<InFlight> chosen) {
    List<Message> taken = new ArrayList<>();
    List<InFlight> rest = new ArrayList<>();
    for (InFlight each : waiting) {
      if (chosen.test(each)) {
        taken.add(each.message());
      } else {
        rest.add(each);
      }
    }
    waiting = rest;
    return taken;
  }
}

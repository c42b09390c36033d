package dev.dedalus.trace;

import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;

/**
 * Connects the arrival or loss of a message with its sending. Equal messages, such as heartbeats,
 * are told apart by the identity of their rows, which the simulator preserves.
 */
final class MessagesInFlight {
  private final Map<Key, Deque<Sent>> inFlight = new HashMap<>();

  /** The last message that was taken. Several partitions can each take the same message. */
  private final Map<Key, Sent> taken = new HashMap<>();

  private record Key(Shard shard, Message message) {}

  private record Sent(Row row, int derivation) {
    @SuppressWarnings("ReferenceEquality") // all rows with one key are equal
    boolean is(Message message) {
      return row == message.row();
    }
  }

  void add(Shard shard, Message message, int derivation) {
    inFlight
        .computeIfAbsent(new Key(shard, message), none -> new ArrayDeque<>())
        .add(new Sent(message.row(), derivation));
  }

  /** Removes a message, and returns its derivation unless no such message was ever sent. */
  Optional<Integer> take(Shard shard, Message message) {
    Key key = new Key(shard, message);
    Deque<Sent> equal = inFlight.getOrDefault(key, new ArrayDeque<>());
    for (Iterator<Sent> all = equal.iterator(); all.hasNext(); ) {
      Sent sent = all.next();
      if (sent.is(message)) {
        all.remove();
        taken.put(key, sent);
        break;
      }
    }
    Sent last = taken.get(key);
    if ((last == null || !last.is(message)) && !equal.isEmpty()) {
      last = equal.remove();
      taken.put(key, last);
    }
    return Optional.ofNullable(last).map(Sent::derivation);
  }
}

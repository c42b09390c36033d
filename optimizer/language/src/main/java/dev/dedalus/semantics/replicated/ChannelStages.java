package dev.dedalus.semantics.replicated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The depth of each channel in the graph of sends. Requests and timers have stage 0, and the
 * channels of a cycle share a stage. Messages of a later stage are closer to their end, so flow
 * control resumes them first.
 */
final class ChannelStages {
  private final Map<String, List<String>> senders = new HashMap<>();
  private final Map<String, Set<String>> ancestors = new HashMap<>();
  private final Map<String, Integer> stages = new HashMap<>();

  ChannelStages(List<Handler> handlers) {
    for (Handler handler : handlers) {
      for (Handler.Effect effect : handler.effects()) {
        if (handler.trigger() instanceof Handler.Delivery(Handler.Message received)
            && effect instanceof Handler.Send(String channel)) {
          senders.computeIfAbsent(channel, _ -> new ArrayList<>()).add(received.name());
        }
      }
    }
  }

  int of(Handler handler) {
    return handler.trigger() instanceof Handler.Delivery(Handler.Message message)
        ? stage(message.name())
        : 0;
  }

  private int stage(String channel) {
    Integer known = stages.get(channel);
    if (known != null) {
      return known;
    }
    int stage =
        1
            + ancestors(channel).stream()
                .filter(earlier -> !ancestors(earlier).contains(channel))
                .mapToInt(this::stage)
                .max()
                .orElse(0);
    stages.put(channel, stage);
    return stage;
  }

  /** Returns the channels whose messages can lead to one on this channel. */
  private Set<String> ancestors(String channel) {
    return ancestors.computeIfAbsent(
        channel,
        _ -> {
          Set<String> found = new HashSet<>();
          addSenders(channel, found);
          return found;
        });
  }

  private void addSenders(String channel, Set<String> found) {
    for (String sender : senders.getOrDefault(channel, List.of())) {
      if (found.add(sender)) {
        addSenders(sender, found);
      }
    }
  }
}

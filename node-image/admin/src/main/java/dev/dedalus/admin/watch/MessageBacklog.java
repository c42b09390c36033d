package dev.dedalus.admin.watch;

import dev.dedalus.admin.health.MessageStall;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The messages of a service that are not executed yet, and those that have failed.
 *
 * @param pending includes the parked messages
 * @param parked the messages or due timers that wait for memory, by channel or table; never 0
 * @param stalled the channels and tables that make no progress, in alphabetical order
 */
public record MessageBacklog(
    long pending, SortedMap<String, Long> parked, long deadLetters, List<String> stalled) {
  /** That of an idle service, and of a protocol without channels and timers. */
  public static final MessageBacklog NONE = new MessageBacklog(0, new TreeMap<>(), 0, List.of());

  public MessageBacklog {
    parked = Collections.unmodifiableSortedMap(new TreeMap<>(parked));
    stalled = List.copyOf(stalled);
  }

  static MessageBacklog of(Collection<RateWindow> processes) {
    return new MessageBacklog(
        total(highest(processes, "dedalus_messages_pending", "shard")),
        highest(processes, "dedalus_messages_parked", MessageStall.LABEL),
        total(highest(processes, "dedalus_dead_letters", "shard")),
        List.copyOf(highest(processes, MessageStall.METRIC, MessageStall.LABEL).keySet()));
  }

  /** Every router reports all shards, so a sum over the routers would count a message again. */
  private static SortedMap<String, Long> highest(
      Collection<RateWindow> processes, String metric, String label) {
    SortedMap<String, Long> highest = new TreeMap<>();
    for (RateWindow process : processes) {
      process
          .last(metric, label)
          .forEach((name, value) -> highest.merge(name, Math.round(value), Math::max));
    }
    highest.values().removeIf(value -> value == 0);
    return highest;
  }

  private static long total(SortedMap<String, Long> values) {
    return values.values().stream().mapToLong(Long::longValue).sum();
  }
}

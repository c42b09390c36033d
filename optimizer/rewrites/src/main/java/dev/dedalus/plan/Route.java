package dev.dedalus.plan;

import dev.dedalus.placement.Placement;
import java.util.List;
import java.util.Locale;

/**
 * Where messages of a relation go from one part.
 *
 * @param from a part, or {@code client}
 * @param to a part, or {@code client}
 * @param key names of the columns that decide the partition; empty unless the kind is {@code KEY},
 *     or {@code SHARD} for a request
 */
public record Route(String relation, String from, String to, Kind kind, List<String> key) {
  /** Stands for clients among senders and receivers. */
  public static final String CLIENT = "client";

  public Route {
    key = List.copyOf(key);
  }

  /** Describes for users how the partition is chosen; empty if there is no choice. */
  public String choice() {
    return switch (kind) {
      case KEY -> "by " + String.join(", ", key);
      case SHARD -> key.isEmpty() ? "" : "by shard of " + key.getFirst();
      case ANY -> "anywhere";
      case ALL -> "to all";
      case DESIGNATED, SESSION -> "";
    };
  }

  /** How the physical node of a logical node is chosen. */
  public enum Kind {
    /** By the message's key. */
    KEY,
    /** The shard of the message, which for a request is the shard of its key. */
    SHARD,
    /** Any partition can take the message. */
    ANY,
    /** Every partition receives the message. */
    ALL,
    /** There is only one physical node that can receive it. */
    DESIGNATED,
    /** By the client's session. */
    SESSION;

    /** Returns the name in plans. */
    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether the messages are own arrivals of a part behind a gate with barriers. */
  public boolean waitsForBarrier(Placement placement) {
    return placement
        .keyedGateTo(to)
        .filter(gate -> placement.hasBarriers(gate) && !gate.channels().contains(relation))
        .isPresent();
  }
}

package dev.dedalus.syntax;

import java.util.List;
import java.util.Optional;

/**
 * The clauses of a request that only a {@code service} has.
 *
 * @param otherwise the reply if no rule gives one
 * @param waits the replies that mean "not yet"
 */
public record Handling(Kind kind, Optional<String> otherwise, List<String> waits) {
  /** A request without such clauses. */
  public static final Handling PLAIN = of(Kind.REQUEST);

  /** The prefix of the relation that {@code fired TABLE} reads. */
  public static final String FIRED = "self::fired::";

  /** The prefix of the table into which a transaction writes the messages of a channel. */
  public static final String SENT = "self::sent::";

  /**
   * The origin of a transaction. The checker lowers channels and timers to requests that no client
   * can send.
   */
  public enum Kind {
    REQUEST,
    ALL_SHARDS,
    MESSAGE,
    TIMER
  }

  public Handling {
    waits = List.copyOf(waits);
  }

  /** Returns the handling without {@code otherwise} and {@code waits}. */
  public static Handling of(Kind kind) {
    return new Handling(kind, Optional.empty(), List.of());
  }

  /** Whether it is a message or a timer, for which no client waits. */
  public boolean isBackground() {
    return kind == Kind.MESSAGE || kind == Kind.TIMER;
  }

  /** Whether it is a read {@code from all shards}. */
  public boolean spansShards() {
    return kind == Kind.ALL_SHARDS;
  }

  /** Returns a text with the lowered names of channels and timers as the author writes them. */
  public static String shown(String text) {
    return text.replace(FIRED, "fired ").replace(SENT, "");
  }
}

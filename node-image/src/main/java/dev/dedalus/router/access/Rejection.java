package dev.dedalus.router.access;

import dev.dedalus.client.RefusalReason;
import java.util.Locale;

/**
 * The denial of a request or a connection.
 *
 * @param detail the explanation for the client and the log; it contains no part of a token that has
 *     not been verified
 */
public record Rejection(Cause cause, String detail) implements Verdict {
  /** The causes that the metrics distinguish. */
  public enum Cause {
    NO_TLS,
    NO_CREDENTIALS,
    INVALID_TOKEN,
    UNKNOWN_KEY,
    WRONG_AUDIENCE,
    INVALID_CERTIFICATE,
    EXPIRED,
    FORBIDDEN;

    /** Returns the value of the metric's label, such as {@code unknown key}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Returns the reason that clients see. */
  public RefusalReason reason() {
    return cause == Cause.FORBIDDEN ? RefusalReason.FORBIDDEN : RefusalReason.UNAUTHENTICATED;
  }
}

package dev.dedalus.client;

import java.util.Locale;
import java.util.Optional;

/**
 * The reason why a request received no reply, or why a router rejected a connection.
 *
 * <p>Seven reasons have a number on the wire, and clients fail on any other number. Each further
 * reason therefore refines one of the seven: it is sent with that reason's number, and its message
 * starts with a code, as in {@code key-reused: ...}. A client that does not know the code still
 * learns correctly whether the request may have taken effect.
 */
public enum RefusalReason {
  /** Too many requests are unanswered. The request was not sent; retry it later. */
  BUSY(1),
  /** No reply arrived in time. The request may still take effect. */
  TIME_OUT(2),
  /**
   * The destination is unreachable, or the connection broke. In the latter case, the request may
   * still take effect.
   */
  UNREACHABLE(3),
  /** The request's fields exceed the payload limit. */
  TOO_LARGE(4),
  /**
   * A frame violates the protocol (docs/reference/client-api.md). The router closes the connection.
   */
  MALFORMED(5),
  /** This router cannot serve the session, and closes the connection. */
  SESSION(6),
  /** The router is shutting down. The request was not sent; retry it at another router. */
  STOPPING(7),
  /**
   * A node's storage quota or its budget for stored answers is exceeded. This attempt had no
   * effect, but an earlier attempt with the same id may have taken effect.
   */
  QUOTA("quota", BUSY),
  /** The program rejected the request's fields. The request had no effect. */
  INVALID("invalid", MALFORMED),
  /** The idempotency key or the id belongs to a different request. This request had no effect. */
  KEY_REUSED("key-reused", MALFORMED),
  /** The program could not complete the request. The request may have taken effect. */
  FAILED("failed", TIME_OUT),
  /** The program replied, but the reply does not fit a frame. The request may have taken effect. */
  REPLY_TOO_LARGE("reply-too-large", TIME_OUT),
  /** The client's credentials are missing, invalid or expired. This attempt was not sent. */
  UNAUTHENTICATED("unauthenticated", MALFORMED),
  /** No rule allows the caller to send the request. This attempt was not sent. */
  FORBIDDEN("forbidden", MALFORMED),
  /** The request would violate a constraint on the stored data, and had no effect. */
  CONSTRAINT("constraint", MALFORMED),
  /**
   * The id is below its session's {@code low}, so its answer is gone. An earlier attempt may have
   * taken effect, and no further attempt will.
   */
  ANSWER_FREED("answer-freed", TIME_OUT);

  private static final RefusalReason[] REASONS = values();

  private final int number;
  private final String code;

  /** The start of a message on the wire; empty for a reason that has its own number. */
  private final String prefix;

  RefusalReason(int number) {
    this.number = number;
    this.code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    this.prefix = "";
  }

  RefusalReason(String code, RefusalReason refined) {
    this.number = refined.number;
    this.code = code;
    this.prefix = code + ": ";
  }

  /** Returns the reason's byte on the wire, from 1. Several reasons can share a number. */
  public int number() {
    return number;
  }

  /** Returns the reason's stable name in lower case, such as {@code key-reused}. */
  public String code() {
    return code;
  }

  /** Returns whether the request may have taken effect, or may still do so. */
  public boolean mayHaveTakenEffect() {
    return number == TIME_OUT.number || number == UNREACHABLE.number;
  }

  /** Returns the most general reason with this number, or empty if the number is unknown. */
  public static Optional<RefusalReason> of(int number) {
    return of(number, "");
  }

  /** Returns the reason that a number and a message on the wire denote, or empty if unknown. */
  public static Optional<RefusalReason> of(int number, String message) {
    RefusalReason found = null;
    for (RefusalReason reason : REASONS) {
      if (reason.number == number && message.startsWith(reason.prefix)) {
        found = reason;
      }
    }
    return Optional.ofNullable(found);
  }

  /** Returns the message on the wire for an explanation. */
  public String message(String detail) {
    return prefix.isEmpty() ? detail : prefix + detail;
  }

  /** Returns the explanation in a message on the wire. This is the inverse of {@link #message}. */
  public String detail(String message) {
    return message.substring(prefix.length());
  }
}

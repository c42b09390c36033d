package dev.dedalus.operator.apply;

import dev.dedalus.crds.status.EventReason;

/**
 * A Kubernetes event about a protocol, before it is written.
 *
 * @param reason one word, stable
 */
public record ProtocolEvent(boolean warning, String reason, String message) {
  /** An event whose reason determines its type. */
  public ProtocolEvent(EventReason reason, String message) {
    this(reason.isAlwaysWarning(), reason, message);
  }

  /** An event whose reason occurs both as a warning and as a normal event. */
  public ProtocolEvent(boolean warning, EventReason reason, String message) {
    this(warning, reason.name(), message);
  }
}

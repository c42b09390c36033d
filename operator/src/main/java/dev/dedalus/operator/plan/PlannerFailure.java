package dev.dedalus.operator.plan;

import dev.dedalus.crds.status.Reason;

/** Ends a check or a search without a result. The message is for the protocol's status. */
final class PlannerFailure extends RuntimeException {
  private final Reason reason;
  private final boolean isTransient;

  PlannerFailure(Reason reason, String message) {
    this(reason, message, false);
  }

  PlannerFailure(Reason reason, String message, boolean isTransient) {
    super(message);
    this.reason = reason;
    this.isTransient = isTransient;
  }

  /** Whether the same work may succeed later, because other protocols can have caused this. */
  boolean isTransient() {
    return isTransient;
  }

  Reason reason() {
    return reason;
  }
}

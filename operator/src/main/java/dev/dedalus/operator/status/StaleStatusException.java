package dev.dedalus.operator.status;

/** A status was not written, because another one was written since it was read. */
public final class StaleStatusException extends RuntimeException {
  private static final long serialVersionUID = 1;

  StaleStatusException(Throwable cause) {
    super("the status has changed during the reconcile", cause);
  }
}

package dev.dedalus.function;

/** A function failed or returned an invalid result. The message names it. */
public final class FunctionException extends RuntimeException {
  private static final long serialVersionUID = 1;

  FunctionException(String message) {
    super(message);
  }

  FunctionException(String message, Throwable cause) {
    super(message, cause);
  }
}

package dev.dedalus.certificate.sharding;

/** Signals that the keys of a program could not be proved independent. */
public final class SharedStateException extends Exception {

  private static final long serialVersionUID = 1;

  private SharedStateException(String message) {
    super(message);
  }

  static void require(boolean condition, String message) throws SharedStateException {
    if (!condition) {
      throw new SharedStateException(message);
    }
  }
}

package dev.dedalus.plan;

/**
 * Thrown if a text is not a valid plan or list of steps. The message is for users, and names the
 * place and the problem.
 */
public final class PlanFormatException extends Exception {
  private static final long serialVersionUID = 1;

  /**
   * Creates the exception.
   *
   * @param place such as {@code steps[2].keys}; empty for the whole text
   */
  PlanFormatException(String place, String message) {
    super(place.isEmpty() ? message : place + ": " + message);
  }
}

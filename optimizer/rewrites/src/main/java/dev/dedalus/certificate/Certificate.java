package dev.dedalus.certificate;

/** The result of checking a plan's certificate. */
public sealed interface Certificate {
  /**
   * The precondition of every step holds, and the steps produce the plan as it is stated.
   *
   * @param steps the number of steps
   */
  record Holds(int steps) implements Certificate {}

  /**
   * The certificate is invalid.
   *
   * @param step the number of the first invalid step, from 1; 0 if no particular step is at fault
   * @param condition the violated condition (docs/internals/rewrites.md#refusal-conditions); {@code
   *     evidence} or {@code outcome} if the plan states something other than what the checker
   *     derived; or {@code format}, {@code program} or {@code hash}
   * @param text the literal, head or plan entry at fault; may be empty
   * @param message one sentence
   */
  record Fails(int step, String condition, String text, String message) implements Certificate {
    /** The message and the text at fault, as in {@code r1 reads a timer (tick())}. */
    public String sentence() {
      return message + (text.isEmpty() ? "" : " (" + text + ")");
    }
  }
}

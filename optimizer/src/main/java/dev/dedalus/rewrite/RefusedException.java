package dev.dedalus.rewrite;

import dev.dedalus.analysis.AnalysisResult;
import dev.dedalus.analysis.Violation;

/** A precondition that does not hold, on its way to the verdict. */
final class RefusedException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Refusal refusal;

  private RefusedException(Refusal refusal) {
    super(refusal.message());
    this.refusal = refusal;
  }

  /** The step itself makes no sense. */
  static RefusedException wrongStep(Step step, String message) {
    return of(step, "step", message);
  }

  /** A condition that concerns no single rule is violated. */
  static RefusedException of(Step step, String condition, String message) {
    return new RefusedException(
        new Refusal(
            step.rewrite(), step.component(), step.rules(), condition, "", 0, message, false));
  }

  /** What was found, or why it was not. */
  static <T> T unlessFound(Step step, AnalysisResult<T> finding) throws RefusedException {
    return switch (finding) {
      case AnalysisResult.Found<T>(T value) -> value;
      case AnalysisResult.None<T>(Violation violation) -> throw of(step, violation);
    };
  }

  /** A condition is violated. */
  static RefusedException of(Step step, Violation violation) {
    return new RefusedException(
        new Refusal(
            step.rewrite(),
            step.component(),
            step.rules(),
            violation.condition(),
            violation.text(),
            violation.place().ownLine(),
            violation.message()
                + violation.place().includedLine().map(line -> " (" + line + ")").orElse(""),
            false));
  }

  Refusal refusal() {
    return refusal;
  }
}

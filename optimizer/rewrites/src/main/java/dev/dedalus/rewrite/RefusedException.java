package dev.dedalus.rewrite;

import dev.dedalus.analysis.AnalysisResult;
import dev.dedalus.analysis.Violation;

/** Passes a {@link Refusal} from the check that fails up to {@link Rewrite#precondition}. */
final class RefusedException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Refusal refusal;

  private RefusedException(Refusal refusal) {
    super(refusal.message());
    this.refusal = refusal;
  }

  /** Refuses a step whose own fields are invalid. */
  static RefusedException wrongStep(Step step, String message) {
    return of(step, "step", message);
  }

  /** Refuses a step because of a condition that concerns no single rule. */
  static RefusedException of(Step step, String condition, String message) {
    return new RefusedException(
        new Refusal(
            step.rewrite(), step.component(), step.rules(), condition, "", 0, message, false));
  }

  /** Returns the result of an analysis, or refuses the step with the analysis's violation. */
  static <T> T unlessFound(Step step, AnalysisResult<T> finding) throws RefusedException {
    return switch (finding) {
      case AnalysisResult.Found<T>(T value) -> value;
      case AnalysisResult.None<T>(Violation violation) -> throw of(step, violation);
    };
  }

  /** Refuses a step because of a violation. */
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

package dev.dedalus.analysis;

/** The result of an analysis, or the reason why there is none. */
public sealed interface AnalysisResult<T> {
  /** The analysis succeeded. */
  record Found<T>(T value) implements AnalysisResult<T> {}

  /** A violated condition prevents a result. */
  record None<T>(Violation violation) implements AnalysisResult<T> {}
}

package dev.dedalus.advice;

import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.SortedMap;

/**
 * A sequence of edits that makes a program faster, and that no check has refuted.
 *
 * @param component the bottleneck that the first edit relieves
 * @param change what to do, as one clause
 * @param storedData a sentence on whether a running protocol can migrate to the edited program
 * @param texts the changed files of the program
 * @param parameters the changed values of parameters that are set outside the program
 */
public record Advice(
    String component,
    String change,
    Speed speed,
    Effects effects,
    String storedData,
    List<TextDiff> texts,
    SortedMap<String, Value> parameters) {
  /**
   * The prediction for a plan.
   *
   * @param speedUp relative to the unoptimized, unedited program
   * @param gain relative to the best plan of the unedited program
   */
  public record Speed(int pods, double throughputPerSecond, double speedUp, double gain) {}

  /**
   * The change in behavior, in complete sentences.
   *
   * @param differences what clients could notice, or why that is unknown
   * @param history the events of a run that shows a difference, if one was found
   * @param notes other effects, and the checks that passed
   */
  public record Effects(List<String> differences, List<String> history, List<String> notes) {
    /** The differences as a paragraph. */
    public String text() {
      return differences.isEmpty()
          ? "No difference for clients was found."
          : String.join(" ", differences);
    }
  }

  /** Whether the author must judge a difference or an unproved claim before applying the edit. */
  public boolean needsReview() {
    return !effects.differences().isEmpty();
  }
}

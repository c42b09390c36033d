package dev.dedalus.advice;

import dev.dedalus.syntax.Span;
import java.util.List;

/**
 * An edit of a program that enables a rewrite which is now refused.
 *
 * @param component the component that can then be split
 * @param change what to do, as one sentence
 * @param meaning how the behavior changes for clients, in complete sentences
 * @param lines the changed and new statements, in the order of the text
 * @param pods the size of the plan after the edit, within the same budget as before
 * @param throughputPerSecond the predicted throughput of that plan
 * @param gain the speed-up over the plan without the edit
 * @param tests the results of the program's own tests after the edit
 */
public record Advice(
    String component,
    String change,
    String meaning,
    List<Line> lines,
    int pods,
    double throughputPerSecond,
    double gain,
    TestReport tests) {
  public Advice {
    lines = List.copyOf(lines);
  }

  /**
   * A statement after the edit.
   *
   * @param span where the statement is now; {@link Span#NONE} for a new one
   */
  public record Line(Span span, String text) {
    /** {@code line 7}, {@code FILE:7} for an included file, or {@code new}. */
    public String place() {
      return span.includedLine().orElse(span.line() == 0 ? "new" : "line " + span.line());
    }
  }
}

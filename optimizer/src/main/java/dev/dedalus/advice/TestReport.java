package dev.dedalus.advice;

import java.util.ArrayList;
import java.util.List;

/**
 * The effect of an edit on the program's own tests.
 *
 * @param passing the tests that pass after the edit
 * @param broken the tests that pass before the edit and fail after it
 * @param outdated the tests that no longer compile, because they use a relation whose columns
 *     change
 * @param failing the tests that fail both before and after the edit
 */
public record TestReport(
    List<String> passing, List<String> broken, List<String> outdated, List<String> failing) {
  /** The report for a program without tests. */
  public static final TestReport NONE = new TestReport(List.of(), List.of(), List.of(), List.of());

  public TestReport {
    passing = List.copyOf(passing);
    broken = List.copyOf(broken);
    outdated = List.copyOf(outdated);
    failing = List.copyOf(failing);
  }

  /** Whether the edit makes a passing test fail. */
  public boolean breaksTest() {
    return !broken.isEmpty();
  }

  /** The results in complete sentences, the worst first; empty for a program without tests. */
  public String text() {
    List<String> sentences = new ArrayList<>();
    if (breaksTest()) {
      sentences.add("Warning: this change breaks " + named(broken) + ".");
    }
    if (!outdated.isEmpty()) {
      sentences.add("Not run, because of the changed columns: " + named(outdated) + ".");
    }
    if (!failing.isEmpty()) {
      sentences.add("Failing with and without this change: " + named(failing) + ".");
    }
    if (!passing.isEmpty() && !breaksTest()) {
      sentences.add(
          "With this change, " + named(passing) + (passing.size() == 1 ? " passes." : " pass."));
    }
    return String.join(" ", sentences);
  }

  private static String named(List<String> tests) {
    return (tests.size() == 1 ? "the test " : "the tests ") + Names.listed(tests);
  }
}

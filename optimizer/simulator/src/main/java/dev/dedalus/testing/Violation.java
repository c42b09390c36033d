package dev.dedalus.testing;

import dev.dedalus.value.Fact;
import java.util.List;

/** Ends a run that has failed its test. */
final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String check;
  private final boolean safety;
  private final transient List<String> details;
  private transient List<Fact> inputs = List.of();
  private transient List<Fact> rows = List.of();

  private Violation(String check, boolean safety, String reason, List<String> details) {
    super(reason, null, false, false);
    this.check = check;
    this.safety = safety;
    this.details = List.copyOf(details);
  }

  /** Creates a failure that no continuation of the run could undo. */
  static Violation ofSafety(String check, String reason, List<String> details) {
    return new Violation(check, true, reason, details);
  }

  /** Creates a failure that counts only after the faults have stopped. */
  static Violation afterFaults(String check, String reason, List<String> details) {
    return new Violation(check, false, reason, details);
  }

  /**
   * Adds the offending rows of the test's rules, and the facts from which the rules derive them.
   */
  Violation derivedFrom(List<Fact> read, List<Fact> offending) {
    inputs = List.copyOf(read);
    rows = List.copyOf(offending);
    return this;
  }

  List<Fact> inputs() {
    return inputs;
  }

  List<Fact> rows() {
    return rows;
  }

  /** Identifies the check that failed. A shrunk run must fail the same check. */
  String check() {
    return check;
  }

  boolean isSafety() {
    return safety;
  }

  String reason() {
    return String.valueOf(getMessage());
  }

  /** Returns the offending rows or requests, one for each line. */
  List<String> details() {
    return details;
  }
}

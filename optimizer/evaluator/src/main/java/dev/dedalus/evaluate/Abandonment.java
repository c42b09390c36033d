package dev.dedalus.evaluate;

import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Locale;

/**
 * The reason why an engine has abandoned the {@link Containment contained rules} of a tick.
 *
 * @param request the names of the requests that those rules were evaluating
 * @param percent their share of the budget
 * @param rule the id of the rule that was running, or an empty string
 * @param summary a clause for the client, which reveals neither rules nor data
 * @param detail the complete error, for the log
 */
public record Abandonment(
    String request, long percent, Cause cause, String rule, String summary, String detail) {

  private static final String FUNCTION_FAILED = "a function failed";

  /** What could let another attempt succeed. */
  public enum Cause {
    /** A larger budget. */
    BUDGET,
    /** Waiting until the node has room. */
    BUSY,
    /** Neither: a function has thrown an exception, or a limit of the step is exceeded. */
    ERROR;

    /** Returns the name in {@code self::abandoned}. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Describes a {@link StepException} or an exception of a function. */
  public static Abandonment of(
      String request, long percent, RuntimeException failure, LimitErrors errors, int rule) {
    String message = String.valueOf(failure.getMessage());
    String detail = message + errors.quote(rule);
    String id = errors.id(rule);
    if (!(failure instanceof StepException exceeded)) {
      return new Abandonment(request, percent, Cause.ERROR, id, FUNCTION_FAILED, detail);
    }
    return switch (exceeded.limit()) {
      case BUDGET -> new Abandonment(request, percent, Cause.BUDGET, id, message, detail);
      case BUSY -> new Abandonment(request, percent, Cause.BUSY, id, message, message);
      case TICKS, ROWS, RANGE, MEMORY, WORK -> {
        String limit = exceeded.limit().name().toLowerCase(Locale.ROOT);
        String summary = "the request exceeded the step limit `" + limit + "`";
        yield new Abandonment(request, percent, Cause.ERROR, id, summary, message);
      }
    };
  }

  /**
   * Returns the error without the text of a function's exception, which can quote its arguments.
   */
  public String withoutData() {
    return summary.equals(FUNCTION_FAILED) ? summary + "; the node's log has the error" : detail;
  }

  /** Returns the row of {@code self::abandoned}. */
  public Fact fact() {
    return new Fact(
        Relation.ABANDONED, Row.of(Value.of(cause.text()), Value.of(rule), Value.of(summary)));
  }
}

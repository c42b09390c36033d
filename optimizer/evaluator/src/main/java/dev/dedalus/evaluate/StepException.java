package dev.dedalus.evaluate;

import java.util.List;

/**
 * Signals that a step exceeded one of its {@link StepLimits}. The step sends nothing. {@link
 * LimitErrors} writes the messages.
 */
public final class StepException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final Limit limit;
  private final transient List<String> relations;

  StepException(Limit limit, String message, List<String> relations) {
    super(message);
    this.limit = limit;
    this.relations = relations;
  }

  /** Returns the failure of a step whose reliable message could never be delivered. */
  public static StepException undeliverable(String relation) {
    return new StepException(
        Limit.MEMORY,
        "a message of %s exceeds 4 MiB; split the data into several messages".formatted(relation),
        List.of(relation));
  }

  /** Returns the limit that was exceeded. */
  public Limit limit() {
    return limit;
  }

  /** Returns the sorted names of the relations that were still changing or growing. */
  public List<String> relations() {
    return relations;
  }

  /** The limits of a step. */
  public enum Limit {
    /** The node did not become quiet. The limit depends on the step's arrivals and stored rows. */
    TICKS,
    /**
     * A relation gained too many rows. The limit depends on the step's arrivals and stored rows.
     */
    ROWS,
    /** A range had too many values. The limit is the same in every step. */
    RANGE,
    /** The rows would not fit in the heap of this process. */
    MEMORY,
    /** The rules did too much work; see {@link WorkMeter}. */
    WORK,
    /** A request exceeded its budget. This abandons the request, and never fails the step. */
    BUDGET,
    /** The node has no room for a request at present. This too only abandons the request. */
    BUSY
  }
}

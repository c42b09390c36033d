package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.JoinPlans;
import java.util.List;

/** A unit of work in a tick, which runs at most once, and only if it was scheduled. */
public sealed interface Stage {
  /** A transient rule, which is scheduled when the relation of its first literal gets a row. */
  record Rule(JoinPlans.Start start) implements Stage {}

  /** The work of an operator. It runs again if it schedules itself. */
  record Operator(Runnable operator) implements Stage {}

  /**
   * An aggregate or a numbering of a transient body. Most ticks handle one request, so the body has
   * one row, and the head is only a projection of it.
   *
   * @param rule the number of the rule, for errors
   * @param columns the columns of the head if the body has one row
   * @param operator evaluates a body of any size
   */
  record Reduction(int rule, int body, int head, List<Source> columns, Runnable operator)
      implements Stage {}

  /** The source of a column of a {@link Reduction}. */
  sealed interface Source {
    /** A column of the body. */
    record Column(int number) implements Source {}

    /** An integer, such as the count 1. */
    record Constant(long value) implements Source {}
  }
}

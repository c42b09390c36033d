package dev.dedalus.node;

import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepCounts;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.gate.EscapeTest;
import dev.dedalus.node.gate.UnsentMessages;
import dev.dedalus.quota.AnswerUsage;
import dev.dedalus.transport.RowSink;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.DurableRowSink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/** Executes the rules of a node, one step after another. */
interface RuleExecutor extends UnsentMessages {
  /**
   * The result of a step.
   *
   * @param sends the outgoing messages, except those that the executor has already sent
   * @param unsent the number of further messages that the executor holds for {@link #send}
   * @param batches the batches to send through a gate, in order
   */
  record Stepped(List<Message> sends, int unsent, List<StepBatch> batches, StepCounts counts) {}

  /**
   * Runs one step, or completes the one that {@link #begin} began. The first step has no arrivals.
   *
   * @param batch the input from a gate
   * @param most the maximum number of arrivals, including those queued in the executor
   * @throws dev.dedalus.evaluate.StepException if the step exceeds a limit
   */
  Stepped step(List<Fact> arrivals, StepBatch batch, int most);

  /** Begins a step that pauses between levels, at a gate with links up. */
  default PausedStep begin(List<Fact> arrivals, int most) {
    throw new UnsupportedOperationException("this executor cannot pause a step");
  }

  /** Returns whether one of the oldest messages that are queued in the executor fails a test. */
  default boolean hasEscaping(EscapeTest test, int most) {
    return false;
  }

  /**
   * Returns a sink that queues encoded messages directly in the executor. If empty, the caller
   * decodes the messages and passes them to {@link #step}.
   */
  default Optional<RowSink> rows() {
    return Optional.empty();
  }

  /** Returns the number of received messages that are queued in the executor. */
  default int waiting() {
    return 0;
  }

  /** Returns the size of the messages that are queued in the executor. */
  default long waitingBytes() {
    return 0;
  }

  /** Returns how many of the oldest queued messages it takes to reach a size, or all. */
  default int waitingWithin(long bytes) {
    return waiting();
  }

  /** Frees unused memory between two steps. */
  default void reclaim() {}

  /** Returns whether the rules read {@code self::clock}. */
  default boolean readsClock() {
    return false;
  }

  /** Returns the keyed timers, whose rows this executor derives. */
  RowTimers timers();

  /** Returns the number of rows that each relation retains across ticks. */
  Map<String, Long> rowsCarried();

  /** Returns the most heap space that the state needs, or empty if the executor cannot count it. */
  default OptionalLong peakStateBytes() {
    return OptionalLong.empty();
  }

  /** Returns selected rows of a relation whose first column is an integer. */
  default List<Row> rowsOf(String name, LongPredicate firstColumn) {
    return List.of();
  }

  /** Returns the size of a table of stored answers. */
  default AnswerUsage answerUsage(String table) {
    return AnswerUsage.NONE;
  }

  /** Passes the durable rows, as of the last step, to a sink. */
  default void handOut(DurableRowSink to) throws MalformedFrameException {}

  /** Returns whether a relation without columns was true in the last tick of the last step. */
  boolean holds(String relation);

  /** Returns the id and text of the rule that the step ran last. Any thread may call this. */
  default Optional<String> runningRule() {
    return Optional.empty();
  }
}

package dev.dedalus.evaluate;

import java.util.List;

/**
 * A step that pauses after each level of each tick, so that the processes of a joint step can
 * exchange the changes of their links (docs/internals/joint-steps.md#links-up).
 */
@FunctionalInterface
public interface PausedStep {
  /**
   * What a level has produced.
   *
   * @param changes the rows that have come and gone on outgoing links
   * @param isQuiet whether a tick has ended, and another one would change nothing by itself
   */
  record Output(List<StepBatch.Entry> changes, boolean isQuiet) {}

  /**
   * Runs the next level, and ends the tick after its last.
   *
   * @param changes rows that come or go in this tick, on incoming links of this or a higher level
   * @throws StepException if the step exceeds a limit
   */
  Output advance(List<StepBatch.Entry> changes);
}

package dev.dedalus.node.gate;

import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.gate.EscapeTest;

/**
 * The steps that the end of a gate with links up runs itself, because they pause between levels.
 */
public interface Stepper {
  /**
   * Begins a step.
   *
   * @param takesArrivals whether it takes the waiting arrivals and due timers
   */
  PausedStep begin(boolean takesArrivals);

  /** Completes that step, which then reaches {@link GateEnd#stepped}. */
  void complete();

  /** Returns whether one of the arrivals that the next step could take fails a test. */
  boolean hasEscapingArrival(EscapeTest test);
}

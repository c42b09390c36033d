package dev.dedalus.node.gate;

/**
 * Decides which of a node's own arrivals a step may take. They wait in two queues, as facts and as
 * encoded rows, and a step takes the oldest of each. By default, it may take all.
 */
public interface Barriers {
  /** The barriers of a node that is not behind a keyed gate. */
  Barriers NONE = new Barriers() {};

  /** Returns how many of the waiting facts a step may take. */
  default int facts(int waiting) {
    return waiting;
  }

  /** Returns how many of the waiting rows a step may take. */
  default int rows(int waiting) {
    return waiting;
  }

  /** Returns the time by which a timer must have been due to fire now. */
  default long dueBy(long now) {
    return now;
  }

  /** Records the arrivals that a step has taken. */
  default void took(int facts, int rows) {}

  /** Asks for a barrier, if some input needs one and none is awaited. */
  default void request(int waitingFacts, int waitingRows, boolean isTimerDue, long now) {}

  /** Whether the node awaits a marker, so that a due timer need not wake it. */
  default boolean isAwaited() {
    return false;
  }
}

package dev.dedalus.testing;

import java.util.List;

/**
 * One decision of a scheduler. A list of actions determines a run.
 *
 * <p>Every action is valid in every state: {@link TestRun} skips one that does not apply. A {@link
 * Shrinker} can therefore remove any of them.
 *
 * <p>A {@code process} is an index into the physical nodes of all shards, and a {@code node} is an
 * index into the logical nodes. A {@code target} selects the instance of a {@code to any} request.
 */
sealed interface Action {
  /** A step with these arrivals. In a timed test, it takes the timers that are due instead. */
  record Step(int process, List<Pick> messages, List<Pick> timers, int forgetting)
      implements Action {}

  /** A process takes a batch, an acknowledgement or a release at its gate. */
  record GateEvent(int process, int index) implements Action {}

  /** A message from another node is lost. */
  record Drop(int process, Pick message) implements Action {}

  /** The network duplicates a message of a channel that is declared {@code may repeat}. */
  record Repeat(int process, Pick message) implements Action {}

  /** The simulated clock advances. */
  record Elapse(long millis) implements Action {}

  /** A fault or a recovery of one node, in all shards. */
  record NodeEvent(NodeChange change, int node) implements Action {}

  /**
   * A node starts, but some of its processes do not commit their first step before its next crash.
   * As the first action of a run, this applies to the node's initial start.
   */
  record PartialStart(int node, List<Integer> uncommitted) implements Action {}

  /** Messages from the first nodes to the second nodes are lost until the next {@link Heal}. */
  record Partition(List<Integer> from, List<Integer> to, boolean twoWay) implements Action {}

  /** Ends all partitions, except those of the script. */
  record Heal() implements Action {}

  /** Splits the only shard. */
  record Split() implements Action {}

  /** From now on, the wall clock of a node is ahead by this much, or behind if it is negative. */
  record SetClock(int node, long offsetMillis) implements Action {}

  /** From now on, a request may do this much work on a node, however much data the node has. */
  record SetBudget(int node, int work) implements Action {}

  /** Executes one of the script's statements that can come next. */
  record Statement(int index, int target) implements Action {}

  /** A generated client sends its next request, and gives up the previous one if it is open. */
  record Send(int client, int template, int target) implements Action {}

  /** A generated client sends its open request again. */
  record Retry(int client, int target) implements Action {}

  /** What can happen to a node. */
  enum NodeChange {
    CRASH,
    START,
    PAUSE,
    RESUME,
    /** The node crashes and loses its disk. */
    LOSE_DISK,
    /** The node crashes, and stays down while progress is checked. */
    STAY_DOWN,
    /** {@code self::stopping()} arrives. The node runs on until a crash. */
    STOP
  }

  /** Whether the action makes something fail. */
  default boolean isFault() {
    return switch (this) {
      case Drop _, Repeat _, Partition _, Split _, SetClock _, SetBudget _, PartialStart _ -> true;
      case NodeEvent event ->
          event.change() != NodeChange.START && event.change() != NodeChange.RESUME;
      default -> false;
    };
  }
}

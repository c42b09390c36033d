package dev.dedalus.testing;

import java.util.List;

/**
 * Everything that determines a run of a test. After the last action, all faults end and the run
 * finishes under a fair schedule.
 *
 * @param shards the number of shards at the start
 * @param seed determines the jitter of timers and the last request of each generated client
 */
record Schedule(int shards, int seed, List<Action> actions) {
  Schedule {
    actions = List.copyOf(actions);
  }

  Schedule with(List<Action> others) {
    return new Schedule(shards, seed, others);
  }

  int faults() {
    return (int) actions.stream().filter(Action::isFault).count();
  }
}

package dev.dedalus.testing;

import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.syntax.ScriptEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reduces a failed run to few actions that fail the same check. It removes whole classes of
 * actions, then ever smaller ranges (delta debugging), then single arrivals, until nothing helps.
 */
final class Shrinker {
  /** The limit on the steps of all attempts together. The best run so far is the result. */
  static final long STEPS_MAX = 200_000;

  /**
   * An attempt counts as stalled after this many steps without progress. The full wait would be too
   * slow, so only the result is confirmed with it.
   */
  private static final List<Long> PROGRESS_STEPS = List.of(500L, 5_000L);

  private final TestSetup setup;
  private final String check;
  private final long progressSteps;
  private TestRun.Outcome best;
  private boolean finishes = true;
  private long stepsLeft = STEPS_MAX;

  private Shrinker(TestSetup setup, TestRun.Outcome failed, long progressSteps) {
    this.setup = setup;
    this.best = failed;
    this.check = failed.violation().orElseThrow().check();
    this.progressSteps = progressSteps;
  }

  /** Returns a run that fails the same check, and is at most as long. */
  static TestRun.Outcome shrink(TestSetup setup, TestRun.Outcome failed) {
    for (long progressSteps : PROGRESS_STEPS) {
      Shrinker shrinker = new Shrinker(setup, failed, progressSteps);
      shrinker.run();
      TestRun.Outcome confirmed =
          TestRun.run(
              setup,
              shrinker.best.schedule(),
              Narration.NONE,
              run -> run.finish(FairScheduler.STEPS_MAX));
      if (shrinker.failsAlike(confirmed)) {
        return confirmed;
      }
    }
    return failed;
  }

  private void run() {
    finishes = false;
    finishes = !best.violation().orElseThrow().isSafety() || !failsAlike(execute(best.schedule()));
    for (long before = Long.MAX_VALUE; cost(best.schedule()) < before && stepsLeft > 0; ) {
      before = cost(best.schedule());
      removeClasses();
      removeRanges();
      removeArrivals();
      if (before == cost(best.schedule())) {
        removePairs();
      }
    }
  }

  private TestRun.Outcome execute(Schedule schedule) {
    TestRun.Outcome outcome =
        TestRun.run(
            setup,
            schedule,
            Narration.NONE,
            finishes ? run -> run.finish(progressSteps) : TestRun::checkHistory);
    stepsLeft -= outcome.coverage().steps;
    return outcome;
  }

  private boolean failsAlike(TestRun.Outcome outcome) {
    return outcome.violation().filter(found -> found.check().equals(check)).isPresent();
  }

  /** Faults weigh more than steps, and steps more than their arrivals. */
  private static long cost(Schedule schedule) {
    long cost = schedule.shards();
    for (Action action : schedule.actions()) {
      cost += action.isFault() ? 8 : 3;
      if (action instanceof Action.Step step) {
        cost += step.messages().size() + step.timers().size() + Math.min(1, step.forgetting());
      }
    }
    return cost;
  }

  private boolean attempt(Schedule candidate) {
    if (stepsLeft <= 0 || candidate.equals(best.schedule())) {
      return false;
    }
    TestRun.Outcome outcome = execute(candidate);
    boolean better = failsAlike(outcome) && cost(outcome.schedule()) < cost(best.schedule());
    best = better ? outcome : best;
    return better;
  }

  private boolean attempt(List<Action> actions) {
    return attempt(best.schedule().with(actions));
  }

  private List<Action> actions() {
    return best.schedule().actions();
  }

  private void remove(Predicate<Action> removed) {
    attempt(actions().stream().filter(removed.negate()).toList());
  }

  private void removeClasses() {
    remove(action -> action instanceof Action.Elapse);
    remove(action -> action instanceof Action.Drop);
    remove(action -> action instanceof Action.Repeat);
    remove(action -> action instanceof Action.Partition || action instanceof Action.Heal);
    remove(action -> action instanceof Action.Retry);
    remove(action -> action instanceof Action.SetClock);
    remove(action -> action instanceof Action.SetBudget);
    for (Action.NodeChange change : Action.NodeChange.values()) {
      remove(action -> action instanceof Action.NodeEvent event && event.change() == change);
    }
    for (int client : IntStream.range(0, ScriptEvent.Clients.COUNT_MAX).toArray()) {
      remove(action -> action instanceof Action.Send send && send.client() == client);
    }
    int processes = setup.processes.size();
    for (int shard : IntStream.range(0, best.schedule().shards()).toArray()) {
      attempt(
          new Schedule(
              1,
              best.schedule().seed(),
              actions().stream()
                  .flatMap(action -> inShard(action, shard * processes, processes))
                  .toList()));
    }
    attempt(actions().stream().map(Shrinker::forgettingAll).toList());
    attempt(withElapsesMerged());
  }

  /** Moves an action of one shard to the first shard, and leaves out those of other shards. */
  private static Stream<Action> inShard(Action action, int first, int count) {
    return switch (action) {
      case Action.Step step when step.process() / count == first / count ->
          Stream.of(
              new Action.Step(
                  step.process() - first, step.messages(), step.timers(), step.forgetting()));
      case Action.Drop drop when drop.process() / count == first / count ->
          Stream.of(new Action.Drop(drop.process() - first, drop.message()));
      case Action.Repeat repeat when repeat.process() / count == first / count ->
          Stream.of(new Action.Repeat(repeat.process() - first, repeat.message()));
      case Action.Step _, Action.Drop _, Action.Repeat _ -> Stream.empty();
      default -> Stream.of(action);
    };
  }

  private static Action forgettingAll(Action action) {
    return action instanceof Action.Step step
        ? new Action.Step(
            step.process(), step.messages(), step.timers(), ManualScheduling.FORGET_ALL)
        : action;
  }

  private List<Action> withElapsesMerged() {
    List<Action> merged = new ArrayList<>();
    for (Action action : actions()) {
      if (action instanceof Action.Elapse(long more)
          && !merged.isEmpty()
          && merged.getLast() instanceof Action.Elapse(long millis)) {
        merged.set(merged.size() - 1, new Action.Elapse(millis + more));
      } else {
        merged.add(action);
      }
    }
    return merged;
  }

  /** In a timed test, a range is first removed without the time that passes in it. */
  private void removeRanges() {
    for (int length = Integer.highestOneBit(actions().size()); length > 0; length /= 2) {
      for (int end = actions().size(); end > 0; end = Math.min(end - length, actions().size())) {
        int start = Math.max(0, end - length);
        if (!attempt(without(start, end, false)) && setup.isTimed() && length > 1) {
          attempt(without(start, end, true));
        }
      }
    }
  }

  private List<Action> without(int start, int end, boolean keepsTime) {
    List<Action> rest = new ArrayList<>(actions());
    rest.subList(start, end).removeIf(action -> !(keepsTime && action instanceof Action.Elapse));
    return rest;
  }

  private void removeArrivals() {
    for (int index = 0; index < actions().size(); index++) {
      for (int arrival = 0;
          index < actions().size()
              && actions().get(index) instanceof Action.Step step
              && arrival < step.messages().size();
          arrival++) {
        List<Pick> fewer = new ArrayList<>(step.messages());
        fewer.remove(arrival);
        List<Action> changed = new ArrayList<>(actions());
        changed.set(
            index, new Action.Step(step.process(), fewer, step.timers(), step.forgetting()));
        arrival -= attempt(changed) ? 1 : 0;
      }
    }
  }

  /** Removes a fault together with its recovery, because the node would otherwise stay down. */
  private void removePairs() {
    for (int first = 0; first < actions().size(); first++) {
      if (actions().get(first) instanceof Action.NodeEvent fault) {
        for (int second = first + 1; second < actions().size(); second++) {
          if (actions().get(second) instanceof Action.NodeEvent next
              && next.node() == fault.node()) {
            List<Action> rest = without(second, second + 1, false);
            rest.remove(first);
            attempt(rest);
            break;
          }
        }
      }
    }
  }
}

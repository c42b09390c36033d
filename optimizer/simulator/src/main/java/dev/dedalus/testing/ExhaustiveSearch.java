package dev.dedalus.testing;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.testing.Action.NodeChange;
import dev.dedalus.value.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tries every schedule of a test within bounds, breadth first, with one shard. A state that was
 * reached before is not continued. States are compared by 64-bit hashes, and reached by repeating
 * the run from its start.
 *
 * <p>Every state without a deliverable message is also finished like any other run, which checks
 * progress, linearizability and the final state.
 */
public final class ExhaustiveSearch {
  /** The number of schedules that may wait to be tried. */
  static final int PENDING_MAX = 2_000_000;

  private static final int BATCH = 256;
  private static final Schedule START = new Schedule(1, 0, List.of());

  private final Bounds bounds;
  private final SearchTotals totals;

  /**
   * The limits of each schedule.
   *
   * @param faults crashes, lost messages, lost disks and retries; in a timed test, also delays
   * @param timers the timers that fire; in a timed test, how often the clock advances
   * @param batch the arrivals in one step
   */
  public record Bounds(int faults, int timers, int batch, boolean losesDisks) {}

  /** A schedule, as a list that shares its beginning, and how much of the bounds it has used. */
  private record Path(@Nullable Path parent, @Nullable Action last, int faults, int timers) {
    Path then(Action action, int moreFaults, int moreTimers) {
      return new Path(this, action, faults + moreFaults, timers + moreTimers);
    }

    Schedule schedule() {
      List<Action> actions = new ArrayList<>();
      for (Path path = this; path != null && path.last != null; path = path.parent) {
        actions.add(path.last);
      }
      return START.with(actions.reversed());
    }
  }

  private record Visit(TestRun.Outcome outcome, long state, List<Path> next) {}

  private ExhaustiveSearch(Bounds bounds, SearchTotals totals) {
    this.bounds = bounds;
    this.totals = totals;
  }

  /** Searches. A search that cannot try all schedules fails, because it has not shown its claim. */
  public static TestResult run(
      Placement placement, ScriptedTest test, Bounds bounds, Workers workers) {
    ParallelRuns runs = new ParallelRuns(placement, test, workers);
    SearchTotals totals = new SearchTotals(runs.setup());
    totals.setBounds(bounds);
    ExhaustiveSearch search = new ExhaustiveSearch(bounds, totals);
    Deque<Path> pending = new ArrayDeque<>(List.of(new Path(null, null, 0, 0)));
    while (!pending.isEmpty()) {
      if (!workers.hasTime() || totals.states().isFull() || pending.size() > PENDING_MAX) {
        String cause = workers.hasTime() ? "there are too many states" : "the time is up";
        return totals.inconclusive(
            "the search is incomplete, because "
                + cause
                + "; lower its bounds or shorten the script");
      }
      List<Path> batch = pending.stream().limit(BATCH).toList();
      for (Visit visit :
          runs.map(batch, search::visit, one -> one.outcome().violation().isPresent())) {
        pending.remove();
        totals.add(visit.outcome().coverage());
        if (visit.outcome().violation().isPresent()) {
          workers.found();
          return totals.failed(
              visit.outcome(), Shrinker.shrink(runs.setup(), visit.outcome()), Optional.empty());
        }
        if (totals.states().add(visit.state())) {
          pending.addAll(visit.next());
        }
      }
      workers.progress(totals.runs());
    }
    return totals.states().isFull()
        ? totals.inconclusive("the search is incomplete, because there are too many states")
        : totals.passed();
  }

  private Visit visit(TestSetup setup, Path path) {
    long[] state = new long[1];
    List<Path> next = new ArrayList<>();
    TestRun.Outcome outcome =
        TestRun.run(
            setup,
            path.schedule(),
            Narration.NONE,
            run -> {
              state[0] =
                  Fingerprint.mix(run.fingerprint(), Fingerprint.mix(path.faults(), path.timers()));
              if (!totals.states().contains(state[0])) {
                boolean quiet = isQuiet(run);
                addSuccessors(run, path, quiet, next);
                if (quiet) {
                  run.finish(FairScheduler.STEPS_MAX);
                }
              }
            });
    next.removeIf(one -> one.faults() > bounds.faults() || one.timers() > bounds.timers());
    return new Visit(outcome, state[0], next);
  }

  private static boolean isQuiet(TestRun run) {
    for (int index = 0; index < run.execution.processes().size(); index++) {
      ManualScheduling process = run.execution.processes().get(index).scheduling();
      if ((run.isRunning(index) && process.gateEvents() > 0)
          || (run.canStep(index) && !process.waiting().isEmpty())) {
        return false;
      }
    }
    return true;
  }

  private void addSuccessors(TestRun run, Path path, boolean quiet, List<Path> next) {
    long dueMillis = NodeTimers.NEVER;
    for (int index = 0; index < run.execution.processes().size(); index++) {
      if (run.isRunning(index)) {
        addSteps(run, index, path, next);
        dueMillis =
            Math.min(dueMillis, run.execution.processes().get(index).timers.nextDueMillis());
      }
    }
    if (run.setup.isTimed()
        && dueMillis != NodeTimers.NEVER
        && dueMillis > run.execution.nowMillis()) {
      boolean delays = !quiet || !run.script.next().isEmpty();
      next.add(
          path.then(new Action.Elapse(dueMillis - run.execution.nowMillis()), delays ? 1 : 0, 1));
    }
    addNodeEvents(run, path, next);
    List<ScriptEvent> statements = run.script.next();
    for (int index = 0;
        index < statements.size() && (quiet || !run.script.waitsForQuiet());
        index++) {
      int targets =
          statements.get(index).action() instanceof ScriptEvent.Ask ask && ask.to().isEmpty()
              ? targets(run, run.setup.request(ask.request()))
              : 1;
      for (int target = 0; target < targets; target++) {
        next.add(path.then(new Action.Statement(index, target), 0, 0));
      }
    }
    for (int client = 0; client < run.clients.count(); client++) {
      addRequests(run, client, path, next);
    }
  }

  private static int targets(TestRun run, Request request) {
    return request.target() == Request.Target.ANY
        ? run.setup.program.component(request.component()).instances()
        : 1;
  }

  /** A client that gives up its open request uses a fault, like one that retries. */
  private static void addRequests(TestRun run, int client, Path path, List<Path> next) {
    Optional<Fact> open = run.clients.open(client);
    for (int template = 0;
        template < run.clients.templates() && run.clients.hasRequestsLeft(client);
        template++) {
      for (int target = 0; target < targets(run, run.clients.request(template)); target++) {
        next.add(path.then(new Action.Send(client, template, target), open.isPresent() ? 1 : 0, 0));
      }
    }
    if (open.isPresent() && run.clients.retries()) {
      for (int target = 0;
          target < targets(run, run.setup.request(open.get().relation()));
          target++) {
        next.add(path.then(new Action.Retry(client, target), 1, 0));
      }
    }
  }

  private void addNodeEvents(TestRun run, Path path, List<Path> next) {
    for (int node = 0; node < run.setup.nodes.size(); node++) {
      for (NodeChange change :
          List.of(NodeChange.START, NodeChange.CRASH, NodeChange.STAY_DOWN, NodeChange.LOSE_DISK)) {
        Action.NodeEvent event = new Action.NodeEvent(change, node);
        if ((change != NodeChange.LOSE_DISK || bounds.losesDisks()) && run.allows(event)) {
          // A partial start has already counted the crash that ends it.
          boolean isCounted =
              change == NodeChange.CRASH && run.faults.isPartlyStarted(run.setup.nodes.get(node));
          next.add(path.then(event, event.isFault() && !isCounted ? 1 : 0, 0));
        }
      }
      if (path.last() == null || run.allows(new Action.NodeEvent(NodeChange.START, node))) {
        run.setup.partialStarts.systematic(node).forEach(start -> next.add(path.then(start, 1, 0)));
      }
    }
  }

  private void addSteps(TestRun run, int index, Path path, List<Path> next) {
    SimulatedProcess process = run.execution.processes().get(index);
    List<InFlight> waiting = process.scheduling().waiting();
    for (int event = 0; event < process.scheduling().gateEvents(); event++) {
      next.add(path.then(new Action.GateEvent(index, event), 0, 0));
    }
    for (int message = 0; message < waiting.size(); message++) {
      if (TestRun.canLose(process, waiting.get(message))) {
        next.add(path.then(new Action.Drop(index, Pick.ofMessage(waiting, message)), 1, 0));
      }
      if (run.canRepeat(waiting.get(message))) {
        next.add(path.then(new Action.Repeat(index, Pick.ofMessage(waiting, message)), 1, 0));
      }
    }
    if (!run.canStep(index)) {
      return;
    }
    List<NodeTimers.Timer> armed = process.timers.armed();
    if (run.setup.isTimed() && run.due(armed).length > 0) {
      next.add(
          path.then(
              new Action.Step(index, List.of(), List.of(), ManualScheduling.FORGET_ALL), 0, 0));
    }
    int timers = run.setup.isTimed() || path.timers() == bounds.timers() ? 0 : armed.size();
    forEachSubset(
        waiting.size() + timers,
        new ArrayList<>(),
        chosen -> {
          List<Pick> messages =
              chosen.stream()
                  .filter(i -> i < waiting.size())
                  .map(i -> Pick.ofMessage(waiting, i))
                  .toList();
          List<Pick> firing =
              chosen.stream()
                  .filter(i -> i >= waiting.size())
                  .map(i -> Pick.ofTimer(armed, i - waiting.size()))
                  .toList();
          next.add(
              path.then(
                  new Action.Step(index, messages, firing, ManualScheduling.FORGET_ALL),
                  0,
                  firing.size()));
          return next.size() <= PENDING_MAX;
        });
  }

  /**
   * Visits the extensions of a set of ascending indexes, for as long as the visitor asks for more.
   */
  private boolean forEachSubset(int count, List<Integer> chosen, Predicate<List<Integer>> visitor) {
    boolean more = true;
    for (int index = chosen.isEmpty() ? 0 : chosen.getLast() + 1;
        more && index < count && chosen.size() < bounds.batch();
        index++) {
      chosen.add(index);
      more = visitor.test(chosen) && forEachSubset(count, chosen, visitor);
      chosen.removeLast();
    }
    return more;
  }
}

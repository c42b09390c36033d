package dev.dedalus.testing;

import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Continues a run without faults of its own. Every message is delivered before time passes, and
 * timers fire in the order of their deadlines. It makes no random choice.
 */
final class FairScheduler {
  /** The number of steps after which a wait for quiet or for progress fails. */
  static final long STEPS_MAX = 100_000;

  /** How often all timers fire once more before a network that keeps changing counts as quiet. */
  static final int ROUNDS_MAX = 20;

  /** A wait for progress lasts this long, or {@link #PERIODS} of the longest armed timer. */
  static final long PATIENCE_MILLIS = 30_000;

  static final String UNANSWERED = "requests are not answered after the faults have stopped";

  private static final int PERIODS = 3;
  private static final long STABLE_MILLIS_MAX = 10_000;
  private static final long FIRST_RETRY_MILLIS = 250;
  private static final int SCRIPT_RETRIES = 3;
  private static final int PROBES = 6;
  private static final long PROBE_MILLIS = 100;

  private final TestRun run;

  FairScheduler(TestRun run) {
    this.run = run;
  }

  /** Returns a step of a process with all waiting messages and these timers. */
  private Action step(int process, int... timers) {
    SimulatedProcess own = run.execution.processes().get(process);
    List<InFlight> waiting = own.scheduling().waiting();
    return new Action.Step(
        process,
        IntStream.range(0, waiting.size())
            .mapToObj(index -> Pick.ofMessage(waiting, index))
            .toList(),
        Arrays.stream(timers).mapToObj(index -> Pick.ofTimer(own.timers.armed(), index)).toList(),
        ManualScheduling.FORGET_ALL);
  }

  /** Delivers messages until none is in flight to a running node. */
  private void drain() {
    long left = STEPS_MAX;
    for (long before = -1; before != left; ) {
      before = left;
      for (int process = 0; process < run.execution.processes().size(); process++) {
        ManualScheduling own = run.execution.processes().get(process).scheduling();
        if (run.isRunning(process) && own.gateEvents() > 0) {
          run.apply(new Action.GateEvent(process, 0));
          left--;
        } else if (!own.waiting().isEmpty() && run.canStep(process)) {
          run.apply(step(process));
          left--;
        }
      }
      if (left < 0) {
        throw notQuiet();
      }
    }
  }

  static Violation notQuiet() {
    return Violation.afterFaults(
        "quiet",
        "not quiet after " + STEPS_MAX + " steps: the nodes keep sending messages",
        List.of());
  }

  /** Fires the timers of the process with the earliest deadline, or lets time pass to the limit. */
  private void advance(long limitMillis) {
    int first = -1;
    long due = limitMillis;
    for (int process = 0; process < run.execution.processes().size(); process++) {
      long own = run.execution.processes().get(process).timers.nextDueMillis();
      if ((first < 0 ? own <= due : own < due) && run.canStep(process)) {
        first = process;
        due = own;
      }
    }
    run.apply(new Action.Elapse(Math.max(0, due - now())));
    if (first >= 0) {
      run.apply(step(first, run.due(run.execution.processes().get(first).timers.armed())));
      drain();
    }
  }

  private long now() {
    return run.execution.nowMillis();
  }

  private Stream<NodeTimers.Timer> armed() {
    return run.execution.processes().stream()
        .filter(process -> run.faults.isRunning(process.node))
        .flatMap(process -> process.timers.armed().stream());
  }

  private long longestPeriodMillis() {
    return armed().mapToLong(NodeTimers.Timer::periodMillis).max().orElse(0);
  }

  /** Lets time pass, for a {@code wait} statement. */
  void runFor(long millis) {
    long end = now() + millis;
    long stepsEnd = run.coverage.steps + STEPS_MAX;
    drain();
    while (now() < end || armed().anyMatch(timer -> timer.dueMillis() <= end)) {
      if (run.coverage.steps > stepsEnd) {
        throw Violation.afterFaults(
            "wait", "`wait " + millis + "ms` takes more than " + STEPS_MAX + " steps", List.of());
      }
      advance(end);
    }
  }

  /**
   * Delivers all messages. In a test that is not timed, also fires every timer, in rounds, until a
   * round changes no retained row and causes no reply.
   */
  void untilQuiet() {
    drain();
    for (int round = 0; round < ROUNDS_MAX && !waitsByClock(); round++) {
      long before = run.execution.progressHash();
      for (NodeTimers.Timer timer :
          armed().sorted(Comparator.comparingLong(NodeTimers.Timer::periodMillis)).toList()) {
        fireIfArmed(timer);
      }
      if (before == run.execution.progressHash()) {
        return;
      }
    }
  }

  /** Whether a statement waits while time passes, instead of firing all timers in rounds. */
  private boolean waitsByClock() {
    return run.setup.isTimed() || run.setup.service.isPresent();
  }

  private void fireIfArmed(NodeTimers.Timer timer) {
    for (int process = 0; process < run.execution.processes().size(); process++) {
      int index = run.execution.processes().get(process).timers.armed().indexOf(timer);
      if (index >= 0) {
        run.apply(step(process, index));
        drain();
      }
    }
  }

  /** In a timed test, runs until all timers have fired without a change, for 10 seconds at most. */
  void untilStable() {
    long end = now() + STABLE_MILLIS_MAX;
    while (run.setup.isTimed() && now() < end && longestPeriodMillis() > 0) {
      long before = run.execution.progressHash();
      long lastDue = armed().mapToLong(NodeTimers.Timer::dueMillis).max().orElseThrow();
      runFor(Math.clamp(lastDue - now(), 1, end - now()));
      if (before == run.execution.progressHash()) {
        return;
      }
    }
  }

  /** Waits for the replies to the script's requests, but does not insist on them. */
  void awaitScriptReplies(boolean retries) {
    if (waitsByClock()) {
      runUntil(
          () -> !run.script.awaitsReply(), retries ? run.script::retry : attempt -> {}, STEPS_MAX);
      return;
    }
    untilQuiet();
    for (int attempt = 0; attempt < SCRIPT_RETRIES && run.script.awaitsReply(); attempt++) {
      run.script.retry(attempt);
      untilQuiet();
    }
  }

  /**
   * Runs until all {@code eventually} properties hold, and each generated client has received
   * replies to its open request and to one more.
   *
   * @return the failure, if that does not happen
   */
  Optional<Violation> awaitProgress(long stepsMax) {
    BitSet sentLast = new BitSet();
    long start = now();
    BooleanSupplier done = () -> finishClients(sentLast) && run.monitor.unmetProgress().isEmpty();
    if (runUntil(done, attempt -> retryClients(sentLast, attempt), stepsMax)) {
      return Optional.empty();
    }
    run.narration.note(
        () -> "the trace ends " + (now() - start) + " ms after the faults, without progress");
    List<String> open =
        IntStream.range(0, run.clients.count())
            .mapToObj(run.clients::open)
            .flatMap(Optional::stream)
            .map(run.setup::showRequest)
            .toList();

    return run.monitor
        .unmetProgress()
        .or(() -> Optional.of(Violation.afterFaults("replies", UNANSWERED, open)));
  }

  /**
   * Runs until the messages are executed, the due timers have fired and the waiters are woken. Then
   * ends all waits.
   */
  Optional<Violation> awaitRouter(SimulatedRouter router, long stepsMax) {
    boolean isDone = settle(router, stepsMax);
    // Faults make a router try all its waiters, which would hide a lost wake-up.
    for (int probe = 0;
        probe < PROBES && isDone && router.hasWaits() && run.clients.count() > 0;
        probe++) {
      int client = probe % run.clients.count();
      if (run.clients.open(client).isEmpty()) {
        run.apply(
            new Action.Send(
                client,
                Math.floorMod(Fingerprint.mix(run.seed, ~probe), run.clients.templates()),
                probe));
      }
      runFor(probe < PROBES - 1 ? PROBE_MILLIS : 10 * PROBE_MILLIS);
      isDone = settle(router, stepsMax);
    }
    router.endWaits();
    return isDone
        ? Optional.empty()
        : Optional.of(
            Violation.afterFaults(
                "background",
                "a message, a timer, a wake-up or a reply is missing after the faults have stopped",
                router.outstanding(run.execution.clocks().slowestMillis())));
  }

  private boolean settle(SimulatedRouter router, long stepsMax) {
    long time = run.execution.clocks().slowestMillis();
    return runUntil(
        () ->
            router.outstanding(time).isEmpty()
                && IntStream.range(0, run.clients.count())
                    .mapToObj(run.clients::open)
                    .flatMap(Optional::stream)
                    .allMatch(router::isParked),
        attempt -> retryClients(new BitSet(), attempt),
        stepsMax);
  }

  /** Lets idle clients send their last request, and returns whether all clients are done. */
  private boolean finishClients(BitSet sentLast) {
    boolean done = true;
    for (int client = 0; client < run.clients.count(); client++) {
      if (!sentLast.get(client) && run.clients.open(client).isEmpty()) {
        sendLast(sentLast, client, 0);
        drain();
      }
      done &= sentLast.get(client) && run.clients.open(client).isEmpty();
    }
    return done;
  }

  private void sendLast(BitSet sentLast, int client, int attempt) {
    sentLast.set(client);
    int template = Math.floorMod(Fingerprint.mix(run.seed, client), run.clients.templates());
    run.apply(new Action.Send(client, template, client + attempt));
  }

  private void retryClients(BitSet sentLast, int attempt) {
    for (int client = 0; client < run.clients.count(); client++) {
      if (run.clients.open(client).isPresent()) {
        if (run.clients.retries()) {
          run.apply(new Action.Retry(client, client + attempt));
        } else {
          sendLast(sentLast, client, attempt);
        }
      }
    }
  }

  /** Lets time pass until a condition holds, with retries at growing intervals. */
  private boolean runUntil(BooleanSupplier done, IntConsumer retry, long stepsMax) {
    long start = now();
    long stepsEnd = run.coverage.steps + stepsMax;
    long patience = PATIENCE_MILLIS;
    long interval = FIRST_RETRY_MILLIS;
    long retryAt = start + interval;
    drain();
    for (int attempt = 0; !done.getAsBoolean(); ) {
      patience = Math.max(patience, PERIODS * longestPeriodMillis());
      if (now() - start >= patience || run.coverage.steps >= stepsEnd) {
        return false;
      }
      if (now() >= retryAt) {
        if (run.setup.service.isPresent()) {
          // A failed step may have released the servers that stayed down.
          run.stopFaults();
        }
        retry.accept(++attempt);
        drain();
        interval = Math.min(interval * 2, patience / 10);
        retryAt = now() + interval;
      } else {
        advance(retryAt);
      }
    }
    return true;
  }
}

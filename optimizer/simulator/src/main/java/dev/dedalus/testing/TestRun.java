package dev.dedalus.testing;

import dev.dedalus.evaluate.Abandonment;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.semantics.Relation;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.TimerPeriods;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.testing.Action.NodeChange;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The {@link Execution} of a test, which a scheduler drives action by action. The invariants are
 * checked after each action. The run logs the actions as they took effect, so the log repeats the
 * run exactly.
 *
 * <p>The steps with which a statement waits for quiet are not logged. They are part of the
 * statement, because a run without them would not follow the script.
 */
final class TestRun {
  final TestSetup setup;
  final Execution execution;
  final StepRecorder steps;
  final ActiveFaults faults;
  final History history;
  final GeneratedClients clients;
  final ScriptProgress script;
  final PropertyMonitor monitor;
  final RunCoverage coverage;
  final Narration narration;
  final int seed;

  private final Optional<ServiceMonitor> service;
  private final FairScheduler fair;
  private final List<Action> log;
  private boolean logging = true;
  private boolean finishing;
  private boolean disturbed;
  private int checkedVersion;

  /**
   * How a run ended.
   *
   * @param schedule repeats the run; for a violation of safety, it ends with the violation
   */
  record Outcome(Schedule schedule, Optional<Violation> violation, RunCoverage coverage) {}

  private TestRun(
      TestSetup setup,
      Schedule start,
      RunCoverage coverage,
      List<Action> log,
      Narration narration) {
    this.setup = setup;
    this.seed = start.seed();
    this.coverage = coverage;
    this.log = log;
    this.narration = narration;
    this.steps = new StepRecorder(setup, coverage, narration);
    this.execution =
        new Execution(setup.compiled, start.shards(), seed, TimerPeriods.DECLARED, steps);
    this.faults = new ActiveFaults(setup, execution, steps, coverage, narration);
    this.history = execution.history();
    if (setup.comparesRejections()) {
      history.recordReusedIds();
    }
    this.clients = new GeneratedClients(setup, history, narration);
    this.script = new ScriptProgress(setup, history, faults, clients, narration);
    this.monitor = new PropertyMonitor(setup, execution, steps, faults);
    this.service = setup.service.map(checker -> new ServiceMonitor(checker, this));
    this.fair = new FairScheduler(this);
  }

  /**
   * Runs a test.
   *
   * @param start the actions with which the run begins
   * @param rest continues the run, and usually ends with {@link #finish}
   */
  static Outcome run(TestSetup setup, Schedule start, Narration narration, Consumer<TestRun> rest) {
    RunCoverage coverage = new RunCoverage();
    List<Action> log = new ArrayList<>();
    Optional<Violation> violation = Optional.empty();
    try {
      TestRun run = new TestRun(setup, start, coverage, log, narration);
      coverage.states.add(run.execution.rowsHash());
      run.observe();
      start.actions().forEach(run::apply);
      rest.accept(run);
      coverage.answeredRequests =
          run.history.operations().stream().filter(one -> one.reply().isPresent()).count();
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (StepException | FunctionException exceeded) {
      violation =
          Optional.of(
              Violation.ofSafety("step", "a node failed: " + exceeded.getMessage(), List.of()));
    }
    return new Outcome(start.with(log), violation, coverage);
  }

  /** Applies an action, unless it does not apply in the current state. */
  void apply(Action action) {
    int logged = log.size();
    steps.setPosition(logging && !finishing ? logged + 1 : 0);
    if (logging) {
      log.add(action);
    }
    if (execute(action)) {
      disturbed |= action.isFault();
      observe();
    } else if (logging) {
      log.remove(logged);
    }
  }

  private void observe() {
    history.collectReplies();
    service.ifPresent(ServiceMonitor::update);
    service.flatMap(one -> one.router).ifPresent(router -> router.react(disturbed && !finishing));
    monitor.update();
  }

  private void logAs(Action resolved) {
    if (logging) {
      log.set(log.size() - 1, resolved);
    }
  }

  private boolean execute(Action action) {
    return switch (action) {
      case Action.Step step -> isRunning(step.process()) && step(step);
      case Action.GateEvent event -> isRunning(event.process()) && gateEvent(event);
      case Action.Drop drop -> drop.process() < execution.processes().size() && drop(drop);
      case Action.Repeat repeat ->
          repeat.process() < execution.processes().size() && repeat(repeat);
      case Action.Elapse(long millis) -> elapse(millis);
      case Action.NodeEvent event -> change(event);
      case Action.Partition cut ->
          faults.partition(nodes(cut.from()), nodes(cut.to()), cut.twoWay());
      case Action.PartialStart start -> faults.startPartially(start, log.size() == 1);
      case Action.Heal _ -> faults.heal();
      case Action.Split _ -> faults.split();
      case Action.SetClock(int node, long millis) ->
          node < setup.nodes.size() && faults.setClock(setup.nodes.get(node), millis);
      case Action.SetBudget budget -> faults.setBudget(budget);
      case Action.Statement statement -> statement(statement);
      case Action.Send send -> send(send);
      case Action.Retry(int client, int target) ->
          client < clients.count() && clients.retry(client, target);
    };
  }

  boolean isRunning(int process) {
    return process < execution.processes().size()
        && faults.isRunning(execution.processes().get(process).node);
  }

  /** Whether a process runs, and its gate lets it take messages and timers. */
  boolean canStep(int process) {
    return isRunning(process) && execution.processes().get(process).scheduling().isOpen();
  }

  private List<NodeValue> nodes(List<Integer> indexes) {
    return indexes.stream()
        .filter(index -> index < setup.nodes.size())
        .map(setup.nodes::get)
        .toList();
  }

  private boolean step(Action.Step step) {
    if (!canStep(step.process())) {
      return false;
    }
    SimulatedProcess process = execution.processes().get(step.process());
    List<InFlight> waiting = process.scheduling().waiting();
    List<NodeTimers.Timer> armed = process.timers.armed();
    int[] messages = Pick.found(step.messages(), pick -> pick.findMessage(waiting));
    int[] timers =
        setup.isTimed() ? due(armed) : Pick.found(step.timers(), pick -> findTimer(pick, armed));
    if (messages.length + timers.length == 0) {
      return false;
    }
    List<InFlight> taken = new ArrayList<>();
    List<Pick> messagePicks = new ArrayList<>();
    for (int index : messages) {
      taken.add(waiting.get(index));
      messagePicks.add(Pick.ofMessage(waiting, index));
    }
    List<NodeTimers.Timer> firing = new ArrayList<>();
    List<Pick> timerPicks = new ArrayList<>();
    for (int index : timers) {
      firing.add(armed.get(index));
      countIfEarly(armed.get(index));
      timerPicks.add(Pick.ofTimer(armed, index));
    }
    logAs(
        new Action.Step(
            step.process(),
            messagePicks,
            setup.isTimed() ? List.of() : timerPicks,
            step.forgetting()));
    guarded(process, () -> execution.step(process, taken, firing, step.forgetting()));
    return true;
  }

  /**
   * Runs a step. If it fails on a server, undoes it and restarts the node in that shard, as the
   * runtime does.
   */
  private void guarded(SimulatedProcess process, Runnable step) {
    try {
      step.run();
    } catch (StepException | FunctionException failure) {
      // The servers of a service skip the request that fails, which the model then confirms.
      if (service.isEmpty()) {
        throw failure;
      }
      steps.stepFailed();
      SimulatedNetwork shard = execution.network().network(process.shard);
      shard.failStep(process.physical, process.scheduling().state().facts());
      shard.start(process.node);
    }
    if (steps.hasFailedStep() || steps.hasAbandoned(Abandonment.Cause.ERROR)) {
      // They skip a command that cannot finish only when its leaders are up.
      faults.releaseStayingDown();
    }
  }

  private int findTimer(Pick pick, List<NodeTimers.Timer> armed) {
    int index = pick.findTimer(armed);
    boolean isEarly = index >= 0 && armed.get(index).dueMillis() > execution.nowMillis();
    return isEarly && !setup.mayFireEarly(armed.get(index)) ? -1 : index;
  }

  /** Returns the indexes of the timers whose deadline has passed. */
  int[] due(List<NodeTimers.Timer> armed) {
    return IntStream.range(0, armed.size())
        .filter(index -> armed.get(index).dueMillis() <= execution.nowMillis())
        .toArray();
  }

  private void countIfEarly(NodeTimers.Timer timer) {
    if (logging && !finishing && timer.dueMillis() > execution.nowMillis()) {
      coverage.count(FaultKind.EARLY_TIMER);
    }
  }

  private boolean gateEvent(Action.GateEvent event) {
    SimulatedProcess process = execution.processes().get(event.process());
    int events = process.scheduling().gateEvents();
    if (events > 0) {
      execution.takeGateEvent(process, event.index() % events);
    }
    return events > 0;
  }

  /** Whether a message crosses the network between two nodes, where it can be lost. */
  static boolean canLose(SimulatedProcess receiver, InFlight message) {
    return message.sender() != null && !receiver.node.equals(message.sender());
  }

  private boolean drop(Action.Drop drop) {
    SimulatedProcess process = execution.processes().get(drop.process());
    List<InFlight> waiting = process.scheduling().waiting();
    int index = drop.message().findMessage(waiting);
    if (index < 0 || !canLose(process, waiting.get(index))) {
      return false;
    }
    logAs(new Action.Drop(drop.process(), Pick.ofMessage(waiting, index)));
    coverage.count(FaultKind.LOST_MESSAGE);
    process.scheduling().drop(waiting.get(index));
    return true;
  }

  /** Whether the program allows the network to duplicate a message. */
  boolean canRepeat(InFlight message) {
    return setup.program.repeating().contains(message.message().relation());
  }

  private boolean repeat(Action.Repeat repeat) {
    SimulatedProcess process = execution.processes().get(repeat.process());
    List<InFlight> waiting = process.scheduling().waiting();
    int index = repeat.message().findMessage(waiting);
    if (index < 0 || !canRepeat(waiting.get(index))) {
      return false;
    }
    InFlight message = waiting.get(index);
    logAs(new Action.Repeat(repeat.process(), Pick.ofMessage(waiting, index)));
    coverage.count(FaultKind.REPEATED_MESSAGE);
    narration.note(() -> "a message on " + message.message().relation() + " is duplicated");
    process.scheduling().repeat(message);
    return true;
  }

  private boolean elapse(long millis) {
    execution.elapse(millis);
    if (setup.isTimed() || setup.hasTimedService()) {
      narration.time(execution.clocks().elapsedMillis());
    }
    return millis > 0;
  }

  /** Whether a node can change in this way now. A node stays down only after the script's end. */
  boolean allows(Action.NodeEvent event) {
    return event.node() < setup.nodes.size()
        && (event.change() != NodeChange.STAY_DOWN || (script.next().isEmpty() && checksProgress()))
        && faults.allows(event.change(), setup.nodes.get(event.node()));
  }

  private boolean change(Action.NodeEvent event) {
    boolean allowed = allows(event);
    if (allowed) {
      NodeValue node = setup.nodes.get(event.node());
      faults.apply(event.change(), node);
      for (SimulatedProcess process : execution.processes()) {
        if (event.change() == NodeChange.STOP
            && process.node.equals(node)
            && setup.placement.announcesStop(process.physical)
            && process.scheduling().isOpen()) {
          guarded(
              process,
              () ->
                  process
                      .scheduling()
                      .deliver(
                          List.of(), List.of(Relation.stopping()), ManualScheduling.FORGET_ALL));
        }
      }
    }
    return allowed;
  }

  private boolean send(Action.Send send) {
    boolean started = send.client() < clients.count();
    if (started) {
      clients.send(send.client(), send.template(), send.target());
    }
    return started;
  }

  private boolean statement(Action.Statement statement) {
    if (script.next().isEmpty()) {
      return false;
    }
    int index = statement.index() % script.next().size();
    ScriptEvent.Action action = script.next().get(index).action();
    boolean wasLogging = logging;
    logging = false;
    if (script.waitsForQuiet()) {
      // A scripted fault relies on the state that the system reaches when nothing else fails.
      awaitQuiet(!(action instanceof ScriptEvent.Ask));
    }
    script.execute(index, statement.target());
    if (action instanceof ScriptEvent.Wait wait) {
      wait.millis().ifPresent(service.isPresent() ? execution.clocks()::skip : fair::runFor);
    }
    logging = wasLogging;
    return true;
  }

  /** Waits for quiet. If injected faults may have cost a reply, ends them and retries. */
  private void awaitQuiet(boolean stopsFaults) {
    if (stopsFaults) {
      stopFaults();
    }
    fair.untilQuiet();
    if (script.awaitsReply() && (disturbed || service.isPresent())) {
      stopFaults();
      fair.awaitScriptReplies(true);
    } else if (script.awaitsReply() && setup.isTimed()) {
      fair.awaitScriptReplies(false);
    }
    if (script.awaitsReply() && service.isPresent()) {
      throw Violation.afterFaults("replies", FairScheduler.UNANSWERED, script.open());
    }
    script.giveUp();
  }

  void stopFaults() {
    faults.recoveries().forEach(this::apply);
  }

  private boolean checksProgress() {
    return setup.test.clients().isPresent()
        || setup.test.properties().stated().stream()
            .anyMatch(property -> property.kind() != TestProperties.Kind.NEVER);
  }

  /**
   * Executes the rest of the script, ends the injected faults, and makes the remaining checks.
   *
   * @param progressStepsMax the number of steps after which a run without progress fails
   */
  void finish(long progressStepsMax) {
    checkHistory();
    finishing = true;
    while (!script.next().isEmpty()) {
      apply(new Action.Statement(0, 0));
    }
    int decided = log.size();
    try {
      settle(progressStepsMax);
    } catch (Violation found) {
      if (!found.isSafety() || !logging) {
        log.subList(decided, log.size()).clear();
      }
      throw found;
    }
  }

  private void settle(long progressStepsMax) {
    stopFaults();
    if (disturbed) {
      narration.note(() -> "the injected faults have stopped");
    }
    // No action can repeat the end of the waits.
    logging &= !setup.needsRouter;
    Optional<Violation> stalled =
        service
            .flatMap(one -> one.router)
            .flatMap(router -> fair.awaitRouter(router, progressStepsMax))
            .or(() -> fair.awaitProgress(progressStepsMax));
    checkHistory();
    if (stalled.isPresent()) {
      throw stalled.get();
    }
    if (setup.checksFinalState()) {
      // These steps retry the script's requests, which no action can repeat.
      logging = false;
      faults.releaseStayingDown();
      awaitQuiet(true);
      fair.untilStable();
      checkHistory();
      monitor.checkFinalState(coverage);
    } else if (service.isPresent()) {
      logging = false;
      awaitQuiet(true);
      checkHistory();
    }
  }

  /** Checks that the requests and replies so far are linearizable, if the test has a model. */
  void checkHistory() {
    int version = history.version() + service.map(ServiceMonitor::version).orElse(0);
    if (checkedVersion == version) {
      return;
    }
    checkedVersion = version;
    coverage.historyUndecided |= !service.map(ServiceMonitor::checkHistory).orElse(true);
    if (setup.model.isEmpty()) {
      return;
    }
    setup.model.get().cover(history.operations(), coverage);
    LinearizationSearch.Verdict verdict = setup.model.get().check(history.operations());
    coverage.historyUndecided |= verdict == LinearizationSearch.Verdict.UNDECIDED;
    if (verdict == LinearizationSearch.Verdict.NOT_LINEARIZABLE) {
      throw Violation.ofSafety(
          "linearizable",
          "the history is not linearizable",
          history.operations().stream().map(setup::show).toList());
    }
  }

  /** Returns a hash of everything that determines the future of the run and its verdict. */
  long fingerprint() {
    long hash = Fingerprint.mix(faults.fingerprint(), script.fingerprint() + (disturbed ? 1 : 0));
    hash =
        Fingerprint.mix(
            hash, Fingerprint.mix(history.fingerprint(setup.readsOrder()), monitor.fingerprint()));
    for (SimulatedProcess process : execution.processes()) {
      hash = Fingerprint.mix(hash, process.fingerprint(setup.isTimed(), execution.nowMillis()));
    }
    return hash;
  }
}

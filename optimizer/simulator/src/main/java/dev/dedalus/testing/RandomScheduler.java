package dev.dedalus.testing;

import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Continues a run at random, as a discrete-event simulation with a {@link FaultMix}.
 *
 * <p>Most steps of a protocol are routine, such as heartbeats. Faults and requests therefore follow
 * unusual steps more often: those whose set of fired rules has been rare in this run.
 */
final class RandomScheduler {
  private static final int GIVE_UP_ONE_IN = 4;
  private static final int REPEAT_ONE_IN = 4;
  private static final int TARGETS = 120;

  /** A run without further requests ends after this many events per process without a change. */
  private static final int STAGNANT_EVENTS = 16;

  private final TestRun run;
  private final FaultMix mix;
  private final boolean injects;
  private final SplittableRandom random;
  private final FaultInjector injector;
  private final IdentityHashMap<InFlight, Long> arrivalMillis = new IdentityHashMap<>();
  private final Map<String, Channel> channels = new HashMap<>();
  private final Map<Long, Integer> signatures = new HashMap<>();
  private final long[] clientMillis = new long[ScriptEvent.Clients.COUNT_MAX];
  private long statementMillis;
  private int eventsSinceChange;

  private record Channel(double lossRate, double delayRate) {}

  RandomScheduler(TestRun run, FaultMix.Scope scope, SplittableRandom random) {
    this.run = run;
    this.mix = FaultMix.draw(run.setup, scope, random);
    this.injects = scope != FaultMix.Scope.NONE;
    this.random = random;
    this.injector = new FaultInjector(run, mix, random);
    Arrays.setAll(clientMillis, client -> afterThinking());
    this.statementMillis = nextStatementMillis();
  }

  /** In a timed test without faults, only the script's own {@code wait} statements take time. */
  private long nextStatementMillis() {
    return (run.setup.isTimed() && !injects) || random.nextInt(3) == 0 ? now() : afterThinking();
  }

  /** Runs up to this many events. It stops earlier if nothing is left to do. */
  void run(int events) {
    for (int event = 0; event < events && !isStagnant(); event++) {
      eventsSinceChange++;
      injector.onTime();
      actIfDue();
      if (eventsSinceChange % mix.patience() == 0) {
        provoke();
      }
      if (random.nextDouble() < mix.earlyTimerRate()) {
        fireEarly();
      } else if (!stepAny() && !advance()) {
        break;
      }
    }
    injector.leaveSomeDown();
  }

  /** Does something that is likely to end a stretch of routine steps. */
  private void provoke() {
    int choice = random.nextInt(3);
    if (choice == 0 && mix.requestRate() > 0 && run.clients.count() > 0) {
      act(random.nextInt(run.clients.count()), random.nextInt(TARGETS));
    } else if (choice == 1 && mix.earlyTimerRate() > 0) {
      fireEarly();
    } else if (choice == 2) {
      injector.change();
    }
  }

  private boolean isStagnant() {
    return eventsSinceChange > STAGNANT_EVENTS * run.execution.processes().size()
        && run.script.next().isEmpty()
        && IntStream.range(0, run.clients.count()).noneMatch(this::hasWork);
  }

  private long now() {
    return run.execution.nowMillis();
  }

  private long afterThinking() {
    return now() + random.nextLong(mix.thinkMillis() + 1);
  }

  private void actIfDue() {
    if (statementMillis <= now() && !run.script.next().isEmpty() && random.nextInt(4) == 0) {
      nextStatement();
    }
    for (int client = 0; client < run.clients.count(); client++) {
      if (clientMillis[client] <= now()) {
        act(client, random.nextInt(TARGETS));
      }
    }
  }

  private void nextStatement() {
    run.apply(
        new Action.Statement(random.nextInt(run.script.next().size()), random.nextInt(TARGETS)));
    statementMillis = nextStatementMillis();
  }

  private void act(int client, int target) {
    boolean waiting = run.clients.open(client).isPresent();
    boolean givesUp = injects && (!run.clients.retries() || random.nextInt(GIVE_UP_ONE_IN) == 0);
    if (run.clients.hasRequestsLeft(client) && (!waiting || givesUp)) {
      run.apply(new Action.Send(client, random.nextInt(run.clients.templates()), target));
    } else if (waiting) {
      run.apply(new Action.Retry(client, target));
    }
    clientMillis[client] = afterThinking() + 1;
  }

  private boolean hasWork(int client) {
    boolean waiting = run.clients.open(client).isPresent();
    return run.clients.hasRequestsLeft(client) || (waiting && run.clients.retries());
  }

  /**
   * Fires a random timer before its deadline, up to three times in a row, because a failure
   * detector may count its periods. Timers with unusually long periods are chosen less often.
   */
  private void fireEarly() {
    int chosenProcess = -1;
    int chosenTimer = -1;
    double total = 0;
    for (int process = 0; process < run.execution.processes().size(); process++) {
      List<NodeTimers.Timer> armed = run.execution.processes().get(process).timers.armed();
      for (int timer = 0; timer < armed.size() && run.canStep(process); timer++) {
        double weight =
            Math.min(1, 4.0 * run.setup.timeScaleMillis / armed.get(timer).periodMillis());
        total += weight;
        if (random.nextDouble() * total < weight) {
          chosenProcess = process;
          chosenTimer = timer;
        }
      }
    }
    if (chosenProcess >= 0) {
      fireRepeatedly(
          chosenProcess,
          run.execution.processes().get(chosenProcess).timers.armed().get(chosenTimer));
    }
  }

  private void fireRepeatedly(int process, NodeTimers.Timer timer) {
    for (int left = 1 + random.nextInt(3); left > 0 && run.canStep(process); left--) {
      int index = run.execution.processes().get(process).timers.armed().indexOf(timer);
      if (index >= 0) {
        step(process, List.of(), index);
      }
    }
  }

  /** Runs a step of a random process that has something to take, and returns whether one has. */
  private boolean stepAny() {
    int count = run.execution.processes().size();
    int chosen = -1;
    int busy = 0;
    for (int process = 0; process < count; process++) {
      if (run.isRunning(process) && isBusy(process) && random.nextInt(++busy) == 0) {
        chosen = process;
      }
    }
    if (chosen < 0) {
      return false;
    }
    SimulatedProcess process = run.execution.processes().get(chosen);
    int gateEvents = process.scheduling().gateEvents();
    if (gateEvents > 0 && (!hasArrivals(process) || random.nextBoolean())) {
      run.apply(new Action.GateEvent(chosen, random.nextInt(gateEvents)));
    } else {
      deliver(chosen, process);
    }
    return true;
  }

  private boolean isBusy(int index) {
    SimulatedProcess process = run.execution.processes().get(index);
    List<InFlight> waiting = process.scheduling().waiting();
    for (int i = waiting.size() - 1; i >= 0 && !arrivalMillis.containsKey(waiting.get(i)); i--) {
      decideFate(index, process, i);
    }
    return process.scheduling().gateEvents() > 0 || hasArrivals(process);
  }

  /** Loses, delays or passes a message that the scheduler sees for the first time. */
  private void decideFate(int index, SimulatedProcess process, int position) {
    List<InFlight> waiting = process.scheduling().waiting();
    InFlight message = waiting.get(position);
    Channel channel = channels.computeIfAbsent(message.message().relation(), name -> drawChannel());
    if (TestRun.canLose(process, message) && random.nextDouble() < channel.lossRate()) {
      run.apply(new Action.Drop(index, Pick.ofMessage(waiting, position)));
    } else if (random.nextDouble() < channel.delayRate()) {
      run.coverage.count(FaultKind.DELAYED_MESSAGE);
      arrivalMillis.put(message, now() + 1 + random.nextLong(mix.delayMillis()));
    } else {
      arrivalMillis.put(message, now());
      repeatSometimes(index, process, position);
    }
  }

  /** May duplicate a message whose channel allows it. The copy arrives later. */
  private void repeatSometimes(int index, SimulatedProcess process, int position) {
    List<InFlight> waiting = process.scheduling().waiting();
    if (injects && run.canRepeat(waiting.get(position)) && random.nextInt(REPEAT_ONE_IN) == 0) {
      run.apply(new Action.Repeat(index, Pick.ofMessage(waiting, position)));
      arrivalMillis.putIfAbsent(
          process.scheduling().waiting().getLast(), now() + 1 + random.nextLong(mix.delayMillis()));
    }
  }

  private Channel drawChannel() {
    if (random.nextDouble() >= mix.badChannelRate()) {
      return new Channel(mix.lossRate(), mix.delayRate());
    }
    return injects && random.nextBoolean()
        ? new Channel(Math.min(1, random.nextDouble(0.4, 1.3)), mix.delayRate())
        : new Channel(mix.lossRate(), 0.7);
  }

  private long nextArrivalMillis(SimulatedProcess process) {
    long next = process.timers.nextDueMillis();
    for (InFlight message : process.scheduling().waiting()) {
      next = Math.min(next, arrivalMillis.getOrDefault(message, 0L));
    }
    return next;
  }

  private boolean hasArrivals(SimulatedProcess process) {
    return nextArrivalMillis(process) <= now() && process.scheduling().isOpen();
  }

  /** Delivers one, about half or all of the messages that have arrived, or a timer that is due. */
  private void deliver(int index, SimulatedProcess process) {
    List<InFlight> waiting = process.scheduling().waiting();
    List<Integer> arrived = new ArrayList<>();
    for (int i = 0; i < waiting.size(); i++) {
      if (arrivalMillis.getOrDefault(waiting.get(i), 0L) <= now()) {
        arrived.add(i);
      }
    }
    int[] due = run.due(process.timers.armed());
    boolean fires = due.length > 0 && (arrived.isEmpty() || random.nextInt(4) == 0);
    Collections.shuffle(arrived, random);
    int count =
        arrived.isEmpty() || random.nextBoolean() ? 1 : 1 + random.nextInt(2 * arrived.size());
    List<Pick> picks = arrived.stream().limit(count).map(i -> Pick.ofMessage(waiting, i)).toList();
    step(index, picks, fires ? due[random.nextInt(due.length)] : -1);
  }

  private void step(int index, List<Pick> messages, int timer) {
    SimulatedProcess process = run.execution.processes().get(index);
    List<Pick> timers =
        timer < 0 ? List.of() : List.of(Pick.ofTimer(process.timers.armed(), timer));
    int forgetting = random.nextBoolean() ? ManualScheduling.FORGET_ALL : 1 + random.nextInt(3);
    run.apply(new Action.Step(index, messages, timers, forgetting));
    long signature = run.steps.lastSignature();
    if (run.steps.lastStepDecided()) {
      injector.afterDecision(run.setup.nodes.indexOf(process.node));
    }
    if (signature != 0) {
      eventsSinceChange = 0;
      react(process.node, 1 / Math.sqrt(signatures.merge(signature, 1, Integer::sum)));
    }
  }

  /** May follow a step with a fault or a request, most often at the same node. */
  private void react(NodeValue node, double rarity) {
    if (random.nextDouble() < mix.faultRate() * rarity) {
      List<NodeValue> nodes = run.setup.nodes;
      injector.inject(random.nextInt(4) == 0 ? random.nextInt(nodes.size()) : nodes.indexOf(node));
    }
    if (random.nextDouble() < mix.requestRate() * rarity) {
      if (!run.script.next().isEmpty() && !run.script.waitsForQuiet()) {
        nextStatement();
      } else if (run.clients.count() > 0) {
        act(random.nextInt(run.clients.count()), node.ordinal());
      }
    }
  }

  /** Advances the clock to the next event, and returns whether there is one. */
  private boolean advance() {
    long next = run.script.next().isEmpty() ? NodeTimers.NEVER : statementMillis;
    for (int client = 0; client < run.clients.count(); client++) {
      next = hasWork(client) ? Math.min(next, clientMillis[client]) : next;
    }
    for (int process = 0; process < run.execution.processes().size(); process++) {
      if (run.canStep(process)) {
        next = Math.min(next, nextArrivalMillis(run.execution.processes().get(process)));
      }
    }
    if (next == NodeTimers.NEVER && !injector.hasActiveFaults()) {
      return false;
    }
    run.apply(new Action.Elapse(Math.max(0, Math.min(next, injector.nextEventMillis()) - now())));
    return true;
  }
}

package dev.dedalus.advice.compare;

import dev.dedalus.semantics.Component;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.ExecutionListener;
import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.value.Value.NodeValue;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;

/**
 * Schedules an {@link Execution} by a {@link Schedule}, which gives each message its delay, and a
 * node takes all messages and timers of one millisecond in one step.
 */
final class LockstepScheduler {
  /** The number of steps after which a run is cut off. */
  static final int STEPS_MAX = 5_000;

  /** After so many firings in a round, a timer's period doubles each time, so waiting is cheap. */
  private static final int PUNCTUAL_FIRINGS = 16;

  private final Simulator simulator;
  private final Schedule schedule;
  private final List<Long> periodsMillis;

  private final IdentityHashMap<InFlight, Long> arrivalMillis = new IdentityHashMap<>();

  /** The periods that each timer has begun in this round. */
  private final IdentityHashMap<NodeTimers.Timer, Integer> periodCounts = new IdentityHashMap<>();

  private final Execution execution;
  private Schedule.Timing timing = new Schedule.Timing(0, 0, 1);
  private boolean stalls;
  private long roundStartMillis;

  LockstepScheduler(Simulator simulator, Schedule schedule) {
    this.simulator = simulator;
    this.schedule = schedule;
    this.periodsMillis = simulator.periodsMillis();
    this.execution =
        new Execution(
            simulator.compiled(),
            simulator.shards(),
            0,
            this::nextPeriodMillis,
            ExecutionListener.NONE);
  }

  Execution execution() {
    return execution;
  }

  private long nextPeriodMillis(SimulatedProcess process, NodeTimers.Timer timer, long nowMillis) {
    long jitter =
        timer.jitterMillis()
            * Schedule.draw(100, timing.networkSeed(), process.node.ordinal(), nowMillis)
            / 100;
    long period = Math.max(1, (timer.periodMillis() + jitter) * schedule.timerPercent() / 100);
    int firings = periodCounts.merge(timer, 1, Integer::sum) - 1;
    return period << Math.max(0, firings - PUNCTUAL_FIRINGS);
  }

  /** Sets the timing of all messages that are sent from now on, and makes timers punctual again. */
  void startRound(Schedule.Timing next, boolean withStalls) {
    timing = next;
    stalls = withStalls;
    roundStartMillis = execution.nowMillis();
    for (SimulatedProcess process : execution.processes()) {
      for (NodeTimers.Timer timer : process.timers.armed()) {
        if (periodCounts.getOrDefault(timer, 0) > PUNCTUAL_FIRINGS + 1) {
          periodCounts.remove(timer);
          process.timers.restart(timer, roundStartMillis);
        } else {
          periodCounts.put(timer, 1);
        }
      }
    }
  }

  /** Crashes and restarts the nodes that the round's timing chooses, in every shard. */
  void restartNodes() {
    List<Component> components = simulator.program().components();
    for (int index = 0; index < components.size(); index++) {
      for (NodeValue node : components.get(index).nodes()) {
        if (timing.crashes(index, components.size(), node.ordinal())) {
          execution.network().networks().forEach(shard -> shard.crash(node));
          execution.network().networks().forEach(shard -> shard.start(node));
        }
      }
    }
  }

  /**
   * Advances the clock to the next event, but not beyond a limit, and runs the steps that are due.
   */
  void advance(long limitMillis) {
    boolean isCutOff = execution.steps() >= STEPS_MAX;
    execution.elapse(
        (isCutOff ? limitMillis : Math.min(limitMillis, scheduleMessages()))
            - execution.nowMillis());
    if (!isCutOff) {
      execution.processes().forEach(this::step);
    }
  }

  /** Gives new messages their arrival times, and returns the time of the next message or timer. */
  private long scheduleMessages() {
    long next = Long.MAX_VALUE;
    for (SimulatedProcess process : execution.processes()) {
      for (InFlight message : process.scheduling().waiting()) {
        next = Math.min(next, arrivalMillis.computeIfAbsent(message, this::chooseArrival));
      }
      next = Math.min(next, process.timers.nextDueMillis());
    }
    return next;
  }

  private long chooseArrival(InFlight message) {
    int sender = Objects.requireNonNullElse(message.sender(), NodeValue.NOBODY).ordinal();
    int receiver = ((NodeValue) message.message().location()).ordinal();
    long sent = execution.nowMillis() - roundStartMillis;
    long stall = stalls ? timing.stallMillis(sender, receiver, sent, periodsMillis) : 0;
    return execution.nowMillis() + timing.delayMillis(sender, receiver, sent) + stall;
  }

  private void step(SimulatedProcess process) {
    long now = execution.nowMillis();
    List<InFlight> messages =
        process.scheduling().waiting().stream()
            .filter(message -> arrivalMillis.getOrDefault(message, Long.MAX_VALUE) <= now)
            .toList();
    List<NodeTimers.Timer> due =
        process.timers.armed().stream().filter(timer -> timer.dueMillis() <= now).toList();
    if (!messages.isEmpty() || !due.isEmpty()) {
      execution.step(
          process,
          messages,
          due,
          schedule.forgets() ? ManualScheduling.FORGET_ALL : ManualScheduling.FORGET_NONE);
    }
  }
}

package dev.dedalus.simulation;

import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Schedules an execution without regard to the durations of timers. A timer fires a fixed number of
 * times, and once more in each round.
 */
public final class RoundScheduler {
  private static final int IDLE_ONE_IN = 8;
  private static final int TIMER_ONE_IN = 8;

  private final Execution execution;
  private final SplittableRandom random;
  private final Order order;
  private final int initialFirings;
  private final Runnable beforeStep;
  private final IdentityHashMap<NodeTimers.Timer, Integer> firingsLeft = new IdentityHashMap<>();
  private int turn = -1;

  /** The order of steps. */
  public enum Order {
    /** A random process takes a random part of its messages, and sometimes nothing. */
    RANDOM,
    /**
     * The processes take turns, and each takes all messages of one sender. That needs few steps.
     */
    IN_TURNS
  }

  /**
   * Creates a scheduler.
   *
   * @param initialFirings how often each timer fires after it is armed, without a round
   * @param beforeStep can end a run by throwing an exception
   */
  public RoundScheduler(
      Execution execution,
      SplittableRandom random,
      Order order,
      int initialFirings,
      Runnable beforeStep) {
    this.execution = execution;
    this.random = random;
    this.order = order;
    this.initialFirings = initialFirings;
    this.beforeStep = beforeStep;
  }

  /** Lets every armed timer fire once more, and then drains. */
  public void round() {
    IdentityHashMap<NodeTimers.Timer, Integer> before = new IdentityHashMap<>(firingsLeft);
    firingsLeft.clear();
    execution
        .processes()
        .forEach(process ->
            process
                .timers
                .armed()
                .forEach(timer ->
                    firingsLeft.put(timer, before.getOrDefault(timer, initialFirings) + 1)));
    drain();
  }

  /** Runs until no message is in flight, and no timer has a firing left. */
  public void drain() {
    run(Long.MAX_VALUE);
  }

  /** Runs at most this many steps. */
  public void run(long steps) {
    for (long step = 0; step < steps; step++) {
      List<SimulatedProcess> all = execution.processes();
      int[] busy = IntStream.range(0, all.size()).filter(index -> isBusy(all.get(index))).toArray();
      if (busy.length == 0) {
        return;
      }
      beforeStep.run();
      if (order == Order.IN_TURNS) {
        turn = IntStream.of(busy).filter(index -> index > turn).findFirst().orElse(busy[0]);
        step(all.get(turn));
      } else if (random.nextInt(IDLE_ONE_IN) > 0) {
        step(all.get(busy[random.nextInt(busy.length)]));
      } else {
        idle(all.get(random.nextInt(all.size())));
      }
    }
  }

  /** Whether no message is in flight, and no timer has a firing left. */
  public boolean isQuiet() {
    return execution.processes().stream().noneMatch(this::isBusy);
  }

  private boolean isBusy(SimulatedProcess process) {
    return process.isUp() && (process.scheduling().gateEvents() > 0 || hasArrivals(process));
  }

  private boolean hasArrivals(SimulatedProcess process) {
    return process.scheduling().isOpen()
        && !(process.scheduling().waiting().isEmpty() && timersLeft(process).isEmpty());
  }

  private List<NodeTimers.Timer> timersLeft(SimulatedProcess process) {
    if (initialFirings == 0 && firingsLeft.isEmpty()) {
      return List.of();
    }
    return process.timers.armed().stream()
        .filter(timer -> firingsLeft.getOrDefault(timer, initialFirings) > 0)
        .toList();
  }

  private void step(SimulatedProcess process) {
    int gateEvents = process.scheduling().gateEvents();
    if (gateEvents > 0 && (!hasArrivals(process) || random.nextBoolean())) {
      execution.takeGateEvent(process, random.nextInt(gateEvents));
      return;
    }
    List<InFlight> waiting = process.scheduling().waiting();
    List<InFlight> messages = waiting.isEmpty() ? List.of() : choose(waiting);
    List<NodeTimers.Timer> left = timersLeft(process);
    boolean fires =
        !left.isEmpty()
            && (order == Order.IN_TURNS
                ? waiting.isEmpty()
                : messages.size() == waiting.size() || random.nextInt(TIMER_ONE_IN) == 0);
    List<NodeTimers.Timer> timers =
        fires ? List.of(left.get(random.nextInt(left.size()))) : List.of();
    timers.forEach(
        timer -> firingsLeft.put(timer, firingsLeft.getOrDefault(timer, initialFirings) - 1));
    execution.step(process, messages, timers, forgetting());
  }

  private List<InFlight> choose(List<InFlight> waiting) {
    if (order == Order.IN_TURNS) {
      return waiting.stream()
          .filter(each -> Objects.equals(each.sender(), waiting.getFirst().sender()))
          .toList();
    }
    return switch (random.nextInt(3)) {
      case 0 -> List.of(waiting.get(random.nextInt(waiting.size())));
      case 1 -> waiting.stream().filter(_ -> random.nextBoolean()).toList();
      default -> List.copyOf(waiting);
    };
  }

  private void idle(SimulatedProcess process) {
    if (process.isUp() && process.scheduling().isOpen()) {
      execution.step(process, List.of(), List.of(), forgetting());
    }
  }

  /** Returns the seed of a random subset of the rows that a step may forget. */
  private int forgetting() {
    return random.nextInt(ManualScheduling.FORGET_NONE + 1, Integer.MAX_VALUE);
  }
}

package dev.dedalus.advice.compare;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Component;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedClocks;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Drives a {@link ShardedNetwork} by a simulated clock. A {@link Schedule} gives each message its
 * delay, and a node takes all messages and timers of one millisecond in one step.
 */
final class TimedNetwork {
  /** The number of steps after which a run is cut off. */
  static final int STEPS_MAX = 5_000;

  /** After so many firings in a round, a timer's period doubles each time, so waiting is cheap. */
  private static final int PUNCTUAL_FIRINGS = 16;

  private final Simulator simulator;
  private final Schedule schedule;
  private final List<Long> periodsMillis;
  private final Map<Address, Node> nodes = new LinkedHashMap<>();
  private final IdentityHashMap<InFlight, Long> arrivalMillis = new IdentityHashMap<>();
  private final Map<Node, ManualScheduling> controls = new LinkedHashMap<>();
  private final ShardedNetwork network;
  private Schedule.Timing timing = new Schedule.Timing(0, 0, 1);
  private boolean stalls;
  private long roundStartMillis;
  private long nowMillis;
  private int steps;

  private record Address(Shard shard, PhysicalNode node) {}

  /** The armed timers of a node, by their names and the rows that they wait for. */
  private static final class Node {
    private final Map<Fact, Timer> timers = new LinkedHashMap<>();
  }

  private final class Timer {
    private final Fact arrival;
    private final Declaration.Timer declared;
    private final int ordinal;
    private int firings;
    private long dueMillis;

    Timer(PhysicalNode node, Fact arrival) {
      this.arrival = arrival;
      this.declared = simulator.timer(node.component(), arrival.relation());
      this.ordinal = node.logical().ordinal();
      this.dueMillis = nextMillis();
    }

    long nextMillis() {
      long jitter =
          declared.jitterMillis()
              * Schedule.draw(100, timing.networkSeed(), ordinal, nowMillis)
              / 100;
      long period = Math.max(1, (declared.periodMillis() + jitter) * schedule.timerPercent() / 100);
      return nowMillis + (period << Math.max(0, firings - PUNCTUAL_FIRINGS));
    }
  }

  TimedNetwork(Simulator simulator, Schedule schedule) {
    this.simulator = simulator;
    this.schedule = schedule;
    this.periodsMillis = simulator.periodsMillis();
    SimulationSettings settings =
        SimulationSettings.of(0)
            .withManualTimers()
            .withClocks(
                (_, _) -> new ClockReading(SimulatedClocks.START_MILLIS + nowMillis, nowMillis));
    this.network =
        new ShardedNetwork(simulator.functions(), simulator.shards(), settings, TimerListener::new);
    nodes.forEach((address, node) ->
        controls.put(node, new ManualScheduling(network.network(address.shard), address.node)));
  }

  ShardedNetwork network() {
    return network;
  }

  long nowMillis() {
    return nowMillis;
  }

  int steps() {
    return steps;
  }

  /** Sets the timing of all messages that are sent from now on, and makes timers punctual again. */
  void startRound(Schedule.Timing next, boolean withStalls) {
    timing = next;
    stalls = withStalls;
    roundStartMillis = nowMillis;
    for (Node node : nodes.values()) {
      for (Timer timer : node.timers.values()) {
        boolean isLate = timer.firings > PUNCTUAL_FIRINGS;
        timer.firings = 0;
        timer.dueMillis = isLate ? timer.nextMillis() : timer.dueMillis;
      }
    }
  }

  /** Crashes and restarts the nodes that the round's timing chooses, in every shard. */
  void restartNodes() {
    List<Component> components = simulator.program().components();
    for (int index = 0; index < components.size(); index++) {
      for (NodeValue node : components.get(index).nodes()) {
        if (timing.crashes(index, components.size(), node.ordinal())) {
          network.networks().forEach(shard -> shard.crash(node));
          network.networks().forEach(shard -> shard.start(node));
        }
      }
    }
  }

  /**
   * Advances the clock to the next event, but not beyond a limit, and runs the steps that are due.
   */
  void advance(long limitMillis) {
    if (steps >= STEPS_MAX) {
      nowMillis = limitMillis;
      return;
    }
    nowMillis = Math.min(limitMillis, scheduleMessages());
    controls.forEach(this::step);
  }

  /** Gives new messages their arrival times, and returns the time of the next message or timer. */
  private long scheduleMessages() {
    long next = Long.MAX_VALUE;
    for (Map.Entry<Node, ManualScheduling> entry : controls.entrySet()) {
      for (InFlight message : entry.getValue().waiting()) {
        next = Math.min(next, arrivalMillis.computeIfAbsent(message, this::chooseArrival));
      }
      for (Timer timer : entry.getKey().timers.values()) {
        next = Math.min(next, timer.dueMillis);
      }
    }
    return next;
  }

  private long chooseArrival(InFlight message) {
    int sender = Objects.requireNonNullElse(message.sender(), NodeValue.NOBODY).ordinal();
    int receiver = ((NodeValue) message.message().location()).ordinal();
    long sent = nowMillis - roundStartMillis;
    long stall = stalls ? timing.stallMillis(sender, receiver, sent, periodsMillis) : 0;
    return nowMillis + timing.delayMillis(sender, receiver, sent) + stall;
  }

  private void step(Node node, ManualScheduling control) {
    List<InFlight> messages = new ArrayList<>();
    for (InFlight message : control.waiting()) {
      if (arrivalMillis.getOrDefault(message, Long.MAX_VALUE) <= nowMillis) {
        messages.add(message);
      }
    }
    List<Fact> firing = new ArrayList<>();
    for (Timer timer : node.timers.values()) {
      if (timer.dueMillis <= nowMillis) {
        firing.add(timer.arrival);
        timer.firings++;
        timer.dueMillis = timer.nextMillis();
      }
    }
    if (!messages.isEmpty() || !firing.isEmpty()) {
      control.deliver(
          messages,
          firing,
          schedule.forgets() ? ManualScheduling.FORGET_ALL : ManualScheduling.FORGET_NONE);
    }
  }

  /** Returns the rows that all nodes retain. */
  Stream<Fact> retainedRows() {
    return controls.values().stream().flatMap(control -> control.state().facts().stream());
  }

  /** Counts the steps of one shard, and arms and cancels its timers. */
  private final class TimerListener implements NetworkListener {
    private final Shard shard;

    TimerListener(Shard shard) {
      this.shard = shard;
    }

    @Override
    public void evaluated(
        PhysicalNode node, boolean first, List<Fact> arrivals, StepResult result) {
      Map<Fact, Timer> timers =
          nodes.computeIfAbsent(new Address(shard, node), _ -> new Node()).timers;
      if (first) {
        timers.clear();
        Placement placement = simulator.functions().placement();
        for (String name : placement.unkeyedTimers(placement.part(node.part()))) {
          Fact arrival = new Fact(name, Row.EMPTY);
          timers.put(arrival, new Timer(node, arrival));
        }
      }
      for (TimerRowChange change : result.standing()) {
        Fact row = new Fact(change.timer(), change.row());
        timers.remove(row);
        if (change.stands()) {
          timers.put(row, new Timer(node, new Fact(change.timer(), change.key())));
        }
      }
    }

    @Override
    public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
      steps++;
    }

    @Override
    public void lost(Message message) {}
  }
}

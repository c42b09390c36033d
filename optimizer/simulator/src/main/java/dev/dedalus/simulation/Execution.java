package dev.dedalus.simulation;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * One simulated run of a placement: the processes of all shards, the simulated time, and the
 * clients' requests. Nothing happens until a scheduler calls it.
 */
public final class Execution {
  private final CompiledPlacement compiled;
  private final long seed;
  private final TimerPeriods periods;
  private final ExecutionListener listener;
  private final Map<Shard, List<SimulatedProcess>> byShard = new HashMap<>();
  private final NodeClocks clocks = new NodeClocks(this::nowMillis);
  private final ShardedNetwork network;
  private final History history;
  private List<SimulatedProcess> processes = List.of();
  private long nowMillis;
  private long steps;

  /**
   * Starts all nodes. Their first steps have run afterwards.
   *
   * @throws dev.dedalus.evaluate.StepException if a first step exceeds a limit
   */
  public Execution(
      CompiledPlacement compiled,
      int shards,
      long seed,
      TimerPeriods periods,
      ExecutionListener listener) {
    this(compiled, shards, SimulationSettings.of(seed), periods, listener);
  }

  /** Starts all nodes, with the seed and the limits of some settings. */
  public Execution(
      CompiledPlacement compiled,
      int shards,
      SimulationSettings base,
      TimerPeriods periods,
      ExecutionListener listener) {
    this.compiled = compiled;
    this.seed = base.seed();
    this.periods = periods;
    this.listener = listener;
    SimulationSettings settings = base.withManualTimers().withClocks(clocks);
    this.network = new ShardedNetwork(compiled.functions(), shards, settings, ShardListener::new);
    this.history = new History(compiled.program(), network);
    attach();
  }

  private void attach() {
    List<SimulatedProcess> all = new ArrayList<>();
    for (Shard shard : network.shards()) {
      processes(shard).forEach(process -> process.attach(network.network(shard)));
      all.addAll(processes(shard));
    }
    processes = all;
  }

  /** Returns the network, through which a scheduler injects faults. */
  public ShardedNetwork network() {
    return network;
  }

  public History history() {
    return history;
  }

  public NodeClocks clocks() {
    return clocks;
  }

  /** Returns the processes, shard by shard; none during the initial first steps. */
  public List<SimulatedProcess> processes() {
    return processes;
  }

  public List<SimulatedProcess> processes(Shard shard) {
    return Objects.requireNonNull(byShard.get(shard));
  }

  /** Returns the time by which timers fire. */
  public long nowMillis() {
    return nowMillis;
  }

  /** Advances the time. No timer fires by itself. */
  public void elapse(long millis) {
    nowMillis += millis;
  }

  /** Returns the number of steps of all processes so far. */
  public long steps() {
    return steps;
  }

  /**
   * Runs a step of a process that is up and whose gate is open, and records its replies.
   *
   * @param timers armed timers, which need not be due
   * @param forgetting as in {@link ManualScheduling#deliver}
   * @throws dev.dedalus.evaluate.StepException if the step exceeds a limit
   */
  public void step(
      SimulatedProcess process,
      List<InFlight> messages,
      List<NodeTimers.Timer> timers,
      int forgetting) {
    List<Fact> firing = new ArrayList<>();
    for (NodeTimers.Timer timer : timers) {
      process.timers.restart(timer, nowMillis);
      firing.add(timer.arrival());
    }
    process.scheduling().deliver(messages, firing, forgetting);
    history.collectReplies();
  }

  /**
   * Lets a process take one of its {@link ManualScheduling#gateEvents}, and records its replies.
   */
  public void takeGateEvent(SimulatedProcess process, int index) {
    process.scheduling().takeGateEvent(index);
    history.collectReplies();
  }

  /** Splits all shards, as {@link ShardedNetwork#split} describes. */
  public void split(int count) {
    network.split(count);
    attach();
  }

  /** Whether all nodes of all shards are up and ready. */
  public boolean isReady() {
    return network.networks().stream().allMatch(SimulatedNetwork::isReady);
  }

  /** Returns a hash of the retained rows of all processes. */
  public long rowsHash() {
    long hash = 0;
    for (SimulatedProcess process : processes) {
      hash = Fingerprint.mix(hash, process.rowsHash());
    }
    return hash;
  }

  /** Returns a hash that changes with any retained row and with each reply. */
  public long progressHash() {
    return Fingerprint.mix(rowsHash(), history.replyCount());
  }

  private final class ShardListener implements NetworkListener {
    private final Map<PhysicalNode, SimulatedProcess> own = new LinkedHashMap<>();
    private final NetworkListener recorder;

    private ShardListener(Shard shard) {
      this.recorder = listener.inShard(shard);
      for (PhysicalNode physical : compiled.placement().nodes()) {
        long ownSeed = Fingerprint.mix(Fingerprint.mix(seed, shard.index()), own.size());
        own.put(physical, new SimulatedProcess(compiled, shard, physical, ownSeed, periods));
      }
      byShard.put(shard, List.copyOf(own.values()));
    }

    @Override
    public TickListener stepping(
        PhysicalNode node, NodeState before, List<Fact> arrivals, StepBatch batch) {
      return listener.ticks(
          Objects.requireNonNull(own.get(node)), recorder.stepping(node, before, arrivals, batch));
    }

    @Override
    public void evaluated(
        PhysicalNode node, boolean first, List<Fact> arrivals, StepResult result) {
      SimulatedProcess process = Objects.requireNonNull(own.get(node));
      steps++;
      recorder.evaluated(node, first, arrivals, result);
      listener.evaluated(
          Execution.this, process, arrivals, result, process.stepped(first, result, nowMillis));
    }

    @Override
    public void crashed(NodeValue node, Set<Fact> kept) {
      recorder.crashed(node, kept);
      listener.crashed(node);
      own.values().stream()
          .filter(each -> each.node.equals(node))
          .forEach(each -> each.timers.clear());
    }

    @Override
    public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
      recorder.stepped(node, arrivals, sends);
    }

    @Override
    public void lost(Message message) {
      recorder.lost(message);
    }

    @Override
    public void released(PhysicalNode node, List<Message> sends) {
      recorder.released(node, sends);
    }

    @Override
    public void handedOver(PhysicalNode before, int batches) {
      recorder.handedOver(before, batches);
    }

    @Override
    public void applied(PhysicalNode behind, PhysicalNode before) {
      recorder.applied(behind, before);
    }
  }
}

package dev.dedalus.testing;

import dev.dedalus.evaluate.Abandonment;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The processes of all shards in one run, and the simulated clock. */
final class SimulatedCluster {
  private final TestSetup setup;
  private final RunCoverage coverage;
  private final Narration narration;
  private final int seed;
  private final Map<Shard, List<SimulatedProcess>> byShard = new HashMap<>();
  private final Set<NodeValue> touched = new HashSet<>();
  private final NodeClocks clocks = new NodeClocks(this::nowMillis);
  private final StampRecorder stamps = new StampRecorder();
  private final ShardedNetwork network;
  private List<SimulatedProcess> processes = List.of();
  private long nowMillis;
  private int position;
  private boolean hasFailedStep;
  private final Set<Abandonment.Cause> abandoned = EnumSet.noneOf(Abandonment.Cause.class);
  private long lastSignature;
  private boolean lastStepDecided;
  private Optional<NodeValue> courierTarget = Optional.empty();

  /** Starts all nodes. Their first steps have run afterwards. */
  SimulatedCluster(
      TestSetup setup, int shards, int seed, RunCoverage coverage, Narration narration) {
    this.setup = setup;
    this.coverage = coverage;
    this.narration = narration;
    this.seed = seed;
    SimulationSettings settings = SimulationSettings.of(seed).withManualTimers().withClocks(clocks);
    this.network = new ShardedNetwork(setup.functions, shards, settings, ShardListener::new);
    attach();
  }

  private void attach() {
    List<SimulatedProcess> all = new ArrayList<>();
    for (Shard shard : network.shards()) {
      processes(shard).forEach(process -> process.attach(network.network(shard)));
      all.addAll(processes(shard));
    }
    processes = all;
    coverage.sharded |= network.shards().size() > 1;
  }

  ShardedNetwork network() {
    return network;
  }

  /** Returns the processes, shard by shard. */
  List<SimulatedProcess> processes() {
    return processes;
  }

  List<SimulatedProcess> processes(Shard shard) {
    return Objects.requireNonNull(byShard.get(shard));
  }

  void split(int count) {
    network.split(count);
    attach();
  }

  /** Undoes a step that has failed, and restarts its node in that shard, as the runtime does. */
  void restartAfterFailure(SimulatedProcess process) {
    hasFailedStep = true;
    for (Shard shard : network.shards()) {
      if (processes(shard).contains(process)) {
        network.network(shard).failStep(process.physical, process.scheduling().state().facts());
        network.network(shard).start(process.node);
      }
    }
  }

  boolean hasFailedStep() {
    return hasFailedStep;
  }

  boolean hasAbandoned(Abandonment.Cause cause) {
    return abandoned.contains(cause);
  }

  NodeClocks clocks() {
    return clocks;
  }

  StampRecorder stamps() {
    return stamps;
  }

  /** Returns the time by which timers fire. */
  long nowMillis() {
    return nowMillis;
  }

  void elapse(long millis) {
    nowMillis += millis;
  }

  /** Sets the number of actions to which features are attributed; 0 stops their recording. */
  void setPosition(int actions) {
    position = actions;
  }

  /** Returns the nodes that have stepped or crashed since the last call. */
  List<NodeValue> takeTouched() {
    List<NodeValue> taken = List.copyOf(touched);
    touched.clear();
    return taken;
  }

  void touch(NodeValue node) {
    touched.add(node);
  }

  /** Returns a hash of the rules that the last step fired, or 0 if it changed no retained row. */
  long lastSignature() {
    return lastSignature;
  }

  /** Whether the last step has answered or abandoned a request. */
  boolean lastStepDecided() {
    return lastStepDecided;
  }

  /** Returns the node that has received a delivery or an acknowledgement since the last call. */
  Optional<NodeValue> takeCourierTarget() {
    Optional<NodeValue> taken = courierTarget;
    courierTarget = Optional.empty();
    return taken;
  }

  /** Returns a hash of the retained rows of all processes. */
  long rowsHash() {
    long hash = 0;
    for (SimulatedProcess process : processes) {
      hash = Fingerprint.mix(hash, process.rowsHash());
    }
    return hash;
  }

  private final class ShardListener implements NetworkListener {
    private final Map<PhysicalNode, SimulatedProcess> own = new LinkedHashMap<>();
    private final Map<String, List<SimulatedProcess>> byPart = new HashMap<>();
    private final Shard shard;
    private final NetworkListener recorder;

    private ShardListener(Shard shard) {
      this.shard = shard;
      this.recorder = narration.inShard(shard);
      for (PhysicalNode physical : setup.processes) {
        long jitterSeed = Fingerprint.mix(Fingerprint.mix(seed, shard.index()), own.size());
        SimulatedProcess process = new SimulatedProcess(setup, physical, jitterSeed);
        own.put(physical, process);
        byPart.computeIfAbsent(physical.part(), none -> new ArrayList<>()).add(process);
      }
      byShard.put(shard, List.copyOf(own.values()));
    }

    @Override
    public TickListener stepping(
        PhysicalNode node, NodeState before, List<Fact> arrivals, StepBatch batch) {
      TickListener rows = recorder.stepping(node, before, arrivals, batch);
      return setup.hasTimedService() || setup.needsRouter ? stamps.listen(shard, node, rows) : rows;
    }

    @Override
    public void evaluated(
        PhysicalNode node, boolean first, List<Fact> arrivals, StepResult result) {
      SimulatedProcess process = Objects.requireNonNull(own.get(node));
      boolean changed = process.stepped(first, result, nowMillis);
      touched.add(process.node);
      coverage.steps++;
      if (setup.needsRouter
          && arrivals.stream()
              .map(Fact::relation)
              .anyMatch(name ->
                  name.equals(RouterProtocol.name(ToServer.Deliver.class))
                      || name.equals(RouterProtocol.name(ToServer.Acknowledge.class)))) {
        courierTarget = Optional.of(process.node);
      }
      lastStepDecided =
          !result.counts().abandoned().isEmpty()
              || result.sends().stream()
                  .anyMatch(send -> send.location() instanceof Value.ClientValue);
      result.counts().abandoned().forEach(one -> abandoned.add(one.cause()));
      long signature = node.part().hashCode();
      for (String rule : result.counts().fired()) {
        coverage.firedRules.add(rule);
        signature = Fingerprint.mix(signature, rule.hashCode());
      }
      lastSignature = changed ? signature | 1 : 0;
      if (changed && !processes.isEmpty()) {
        coverage.states.add(rowsHash());
      }
      if (changed && position > 0) {
        addShapes(node);
        if (arrivals.size() <= 1) {
          coverage.features.putIfAbsent(signature, position);
        }
      }
    }

    /** Records how the durable relations of a part's instances differ: each, and all together. */
    private void addShapes(PhysicalNode node) {
      Component component = setup.program.component(node.component());
      List<SimulatedProcess> peers = Objects.requireNonNull(byPart.get(node.part()));
      long[] ofPeers = new long[peers.size()];
      for (String relation : Objects.requireNonNull(own.get(node)).relations()) {
        if (GeneratedNames.isWritten(relation) && component.keeps(relation)) {
          long ofRelation = node.part().hashCode();
          for (int peer = 0; peer < ofPeers.length; peer++) {
            long shape = peers.get(peer).shape(relation, peers);
            ofRelation += shape;
            ofPeers[peer] += shape;
          }
          coverage.features.putIfAbsent(ofRelation, position);
        }
      }
      long combined = 0;
      for (long shapes : ofPeers) {
        combined += Fingerprint.mix(node.part().hashCode(), shapes);
      }
      coverage.combinedFeatures.putIfAbsent(combined, position);
    }

    @Override
    public void crashed(NodeValue node, Set<Fact> kept) {
      recorder.crashed(node, kept);
      touched.add(node);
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

package dev.dedalus.testing;

import dev.dedalus.evaluate.Abandonment;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.ExecutionListener;
import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records what the steps of a test's run have done, for its checks, its coverage and its scheduler.
 */
final class StepRecorder implements ExecutionListener {
  private static final Set<String> COURIER_CHANNELS =
      Set.of(
          RouterProtocol.name(ToServer.Deliver.class),
          RouterProtocol.name(ToServer.Acknowledge.class));

  private final TestSetup setup;
  private final RunCoverage coverage;
  private final Narration narration;
  private final Set<NodeValue> touched = new HashSet<>();
  private final StampRecorder stamps = new StampRecorder();
  private final Set<Abandonment.Cause> abandoned = EnumSet.noneOf(Abandonment.Cause.class);
  private int position;
  private boolean hasFailedStep;
  private long lastSignature;
  private boolean lastStepDecided;
  private Optional<NodeValue> courierTarget = Optional.empty();

  StepRecorder(TestSetup setup, RunCoverage coverage, Narration narration) {
    this.setup = setup;
    this.coverage = coverage;
    this.narration = narration;
  }

  @Override
  public NetworkListener inShard(Shard shard) {
    coverage.sharded |= shard.count() > 1;
    return narration.inShard(shard);
  }

  @Override
  public TickListener ticks(SimulatedProcess process, TickListener ofShard) {
    return setup.hasTimedService() || setup.needsRouter
        ? stamps.listen(process.shard, process.physical, ofShard)
        : ofShard;
  }

  @Override
  public void evaluated(
      Execution execution,
      SimulatedProcess process,
      List<Fact> arrivals,
      StepResult result,
      boolean changed) {
    touched.add(process.node);
    coverage.steps++;
    if (setup.needsRouter
        && arrivals.stream().map(Fact::relation).anyMatch(COURIER_CHANNELS::contains)) {
      courierTarget = Optional.of(process.node);
    }
    lastStepDecided =
        !result.counts().abandoned().isEmpty()
            || result.sends().stream()
                .anyMatch(send -> send.location() instanceof Value.ClientValue);
    result.counts().abandoned().forEach(one -> abandoned.add(one.cause()));
    long signature = process.physical.part().hashCode();
    for (String rule : result.counts().fired()) {
      coverage.firedRules.add(rule);
      signature = Fingerprint.mix(signature, rule.hashCode());
    }
    lastSignature = changed ? signature | 1 : 0;
    if (changed && !execution.processes().isEmpty()) {
      coverage.states.add(execution.rowsHash());
    }
    if (changed && position > 0) {
      addShapes(execution, process);
      if (arrivals.size() <= 1) {
        coverage.features.putIfAbsent(signature, position);
      }
    }
  }

  /** Records how the durable relations of a part's instances differ: each, and all together. */
  private void addShapes(Execution execution, SimulatedProcess process) {
    PhysicalNode node = process.physical;
    Component component = setup.program.component(node.component());
    List<SimulatedProcess> peers =
        execution.processes(process.shard).stream()
            .filter(peer -> peer.physical.part().equals(node.part()))
            .toList();
    long[] ofPeers = new long[peers.size()];
    for (String relation : process.relations()) {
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
  public void crashed(NodeValue node) {
    touched.add(node);
  }

  void stepFailed() {
    hasFailedStep = true;
  }

  boolean hasFailedStep() {
    return hasFailedStep;
  }

  boolean hasAbandoned(Abandonment.Cause cause) {
    return abandoned.contains(cause);
  }

  StampRecorder stamps() {
    return stamps;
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
}

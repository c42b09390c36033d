package dev.dedalus.faults;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Makes chosen steps fail. As on a real node, a failed step leaves no trace, and the node restarts
 * from the durable state of its previous step, with {@code self::failed()}.
 */
final class StepFailures {
  private final Map<PhysicalNode, List<Fact>> committed = new HashMap<>();
  private Optional<Choice> choice = Optional.empty();
  private Optional<PhysicalNode> stepping = Optional.empty();
  private int count;

  private record Choice(
      Shard shard,
      SimulatedNetwork network,
      List<NodeValue> nodes,
      BiPredicate<NodeValue, Message> matches) {}

  private static final class FailedStep extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Replaces the earlier choice. */
  void begin(
      Shard shard,
      SimulatedNetwork network,
      List<NodeValue> nodes,
      BiPredicate<NodeValue, Message> matches) {
    choice = Optional.of(new Choice(shard, network, nodes, matches));
  }

  int count() {
    return count;
  }

  /** Notes the step that begins, because its exception would not name the node. */
  void stepping(Shard shard, PhysicalNode node) {
    boolean chosen =
        choice.isPresent()
            && choice.get().shard().equals(shard)
            && choice.get().nodes().contains(node.logical());
    stepping = chosen ? Optional.of(node) : Optional.empty();
  }

  /** Interrupts the current {@link #run} if this step is to fail. */
  void failIfChosen(PhysicalNode node, List<Message> sends) {
    if (stepping.equals(Optional.of(node))
        && sends.stream()
            .anyMatch(send -> choice.orElseThrow().matches().test(node.logical(), send))) {
      throw new FailedStep();
    }
  }

  /**
   * Runs a simulation, and resumes it after each failed step.
   *
   * @param simulation takes the action before each event, and returns whether it has become quiet
   */
  boolean run(Runnable beforeEvent, Predicate<Runnable> simulation) {
    while (true) {
      try {
        return simulation.test(() -> {
          beforeEvent.run();
          choice.ifPresent(this::recordCommitted);
        });
      } catch (FailedStep | StepException | FunctionException failed) {
        PhysicalNode node = stepping.orElseThrow(() -> failed);
        count++;
        SimulatedNetwork network = choice.orElseThrow().network();
        network.failStep(node, committed.getOrDefault(node, List.of()));
        network.start(node.logical());
      }
    }
  }

  private void recordCommitted(Choice chosen) {
    for (NodeValue node : chosen.nodes()) {
      PhysicalNode process = FaultyCluster.process(node);
      committed.put(process, chosen.network().state(process).facts());
    }
  }
}

package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.gate.JointPartition;
import dev.dedalus.gate.MessageKind;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Runs a {@link JointPartition} in a simulated network. Its prepared changes are the rows after the
 * step. It can take its own arrivals for as long as the coordinator's request is in flight.
 */
final class SimulatedJointPartition extends SimulatedKeyedGate {
  private final int partition;
  private final Connection connection;
  private final boolean hasBarriers;
  private final ArrivalGroups groups = new ArrivalGroups();
  private final List<Message> held = new ArrayList<>();
  private JointPartition<Integer> protocol;
  private Optional<ClockReading> jointClock = Optional.empty();

  /** The states before and after a joint step that has not committed here. */
  private Optional<NodeState> before = Optional.empty();

  private Optional<NodeState> after = Optional.empty();
  private boolean hasChanges;

  /** What the prepared file has held since a crash. */
  private Optional<Prepared> prepared = Optional.empty();

  private record Prepared(long number, List<Fact> rows) {}

  SimulatedJointPartition(Placement placement, Gate gate, int partition, Connection connection) {
    super(placement, gate);
    this.partition = partition;
    this.connection = connection;
    this.hasBarriers = placement.hasBarriers(gate);
    this.protocol = recover();
  }

  private JointPartition<Integer> recover() {
    return new JointPartition<>(
        placement,
        gate,
        partition,
        List.copyOf(stored),
        this::journal,
        number -> prepared.filter(file -> file.number() == number).isPresent(),
        connection.feedback()::add);
  }

  @Override
  List<Message> start(Host host) {
    protocol = recover();
    return List.of();
  }

  @Override
  List<Fact> crash(Predicate<String> keeps) {
    if (hasChanges) {
      List<Fact> rows = after.orElseThrow().facts();
      rows.removeIf(row -> !keeps.test(row.relation()));
      prepared = Optional.of(new Prepared(protocol.nextNumber(), rows));
    }
    endJointStep();
    protocol = recover();
    return groups.clear();
  }

  private void endJointStep() {
    before = Optional.empty();
    after = Optional.empty();
    hasChanges = false;
    held.clear();
  }

  @Override
  Optional<NodeState> uncommitted() {
    return before;
  }

  @Override
  List<Message> held() {
    return List.copyOf(held);
  }

  @Override
  Optional<ClockReading> clock(Host host, boolean readsClock, boolean hasArrivals) {
    return protocol.isFrozen()
        ? jointClock
        : super.clock(host, readsClock, hasArrivals).map(protocol::localClock);
  }

  @Override
  boolean isOpen() {
    return protocol.mayStep();
  }

  @Override
  List<Message> deliver(List<Fact> arrivals, Host host) {
    if (!hasBarriers) {
      return host.step(arrivals, StepBatch.EMPTY);
    }
    groups.add(arrivals, protocol);
    return List.of();
  }

  private boolean hasCoveredGroup() {
    return protocol.mayStep() && groups.hasCovered(protocol);
  }

  @Override
  int events() {
    return (connection.stream().isEmpty() ? 0 : 1) + (hasCoveredGroup() ? 1 : 0);
  }

  @Override
  List<Message> take(int event, Host host) {
    if (event == 0 && hasCoveredGroup()) {
      return host.step(groups.take(), StepBatch.EMPTY);
    }
    // The rows of a batch have no effect before their JOIN.
    MessageKind kind;
    do {
      kind = MessageKind.of(connection.stream().element());
      protocol.received(connection.stream().remove());
    } while (kind == MessageKind.BATCH || kind == MessageKind.CLOCK);
    if (protocol.mustReplay()) {
      host.recover(prepared.orElseThrow().rows());
      protocol.replay(this::journal);
    }
    protocol.acknowledge();
    List<Message> sends = List.of();
    if (protocol.mayJoin()) {
      join(host);
    } else if (protocol.mayCommit()) {
      var _ = protocol.commit();
      sends = host.release(held());
      endJointStep();
    }
    groups.request(protocol);
    return sends;
  }

  private void join(Host host) {
    JointPartition.JointStep step = protocol.join();
    jointClock = step.clock();
    for (StepBatch batch : step.batches()) {
      var _ = host.step(List.of(), batch);
      jointClock = Optional.empty();
    }
    prepared = Optional.empty();
    protocol.vote(hasChanges);
  }

  @Override
  List<Message> stepped(NodeState earlier, List<Fact> arrivals, StepResult result) {
    groups.withdrawTimers(result);
    if (!protocol.isFrozen()) {
      return result.sends();
    }
    before = before.or(() -> Optional.of(earlier));
    after = Optional.of(result.state());
    hasChanges |= !earlier.isStarted() || !result.carried().isEmpty();
    held.addAll(result.sends());
    return List.of();
  }

  @Override
  public String toString() {
    return List.of(stored, protocol, groups, held, before, hasChanges, prepared).toString();
  }
}

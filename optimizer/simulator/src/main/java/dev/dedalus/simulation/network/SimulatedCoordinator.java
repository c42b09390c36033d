package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.gate.JointCoordinator;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Runs a {@link JointCoordinator} in a simulated network. The last vote and the commit are separate
 * events.
 */
final class SimulatedCoordinator extends SimulatedKeyedGate {
  private final List<Connection> connections;
  private final boolean forwardsClock;
  private JointCoordinator protocol;
  private Optional<OpenStep> open = Optional.empty();
  private Optional<ClockReading> reading = Optional.empty();
  private boolean hasStarted;

  private record OpenStep(NodeState before, List<Fact> arrivals, List<Message> sends) {}

  SimulatedCoordinator(Placement placement, Gate gate, List<Connection> connections) {
    super(placement, gate);
    this.connections = connections;
    this.forwardsClock = placement.readsClock(placement.part(gate.to()));
    this.protocol = recover(() -> 0);
  }

  private JointCoordinator recover(LongSupplier elapsedMillis) {
    return new JointCoordinator(
        placement,
        gate,
        List.copyOf(stored),
        this::journal,
        (partition, row) -> connections.get(partition).stream().add(row),
        elapsedMillis);
  }

  @Override
  List<Message> start(Host host) {
    protocol = recover(() -> host.readClock().elapsedMillis());
    protocol.recover();
    return List.of();
  }

  @Override
  List<Fact> crash(Predicate<String> keeps) {
    List<Fact> lost = open.map(OpenStep::arrivals).orElse(List.of());
    open = Optional.empty();
    hasStarted = false;
    protocol = recover(() -> 0);
    connections.forEach(Connection::reset);
    return lost;
  }

  @Override
  Optional<NodeState> uncommitted() {
    return open.map(OpenStep::before);
  }

  @Override
  Optional<ClockReading> clock(Host host, boolean readsClock, boolean hasArrivals) {
    reading = super.clock(host, readsClock || forwardsClock, hasArrivals);
    return reading.filter(_ -> readsClock);
  }

  @Override
  boolean isOpen() {
    return hasStarted && protocol.mayStep();
  }

  @Override
  List<Message> deliver(List<Fact> arrivals, Host host) {
    return host.step(arrivals, StepBatch.EMPTY);
  }

  @Override
  int events() {
    return (int) withFeedback(connections).count() + (protocol.mayCommit() ? 1 : 0);
  }

  @Override
  List<Message> take(int event, Host host) {
    int[] partitions = withFeedback(connections).toArray();
    if (event == partitions.length) {
      List<Message> sends = open.orElseThrow().sends();
      open = Optional.empty();
      protocol.commit();
      return host.release(sends);
    }
    protocol.received(partitions[event], connections.get(partitions[event]).feedback().remove());
    return hasStarted || !protocol.mayStep() ? List.of() : host.step(List.of(), StepBatch.EMPTY);
  }

  @Override
  List<Message> stepped(NodeState before, List<Fact> arrivals, StepResult result) {
    hasStarted = true;
    protocol.stepped(result.batches(), reading.filter(_ -> forwardsClock));
    if (!protocol.isOpen()) {
      return result.sends();
    }
    open = Optional.of(new OpenStep(before, List.copyOf(arrivals), result.sends()));
    return List.of();
  }

  @Override
  public String toString() {
    return List.of(stored, protocol, connections, open).toString();
  }
}

package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.gate.KeyedUpstream;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Runs a {@link KeyedUpstream} in a simulated network. The last vote of a joint step and its commit
 * are separate events.
 */
final class SimulatedUpstream extends SimulatedKeyedGate {
  /** Small enough that a few batches make the upstream node wait. */
  private static final long WINDOW_BYTES = 16 * 1024;

  private final List<Connection> connections;
  private KeyedUpstream protocol;
  private boolean hasStarted;

  /** The state before the latest step, its arrivals, and its messages if they wait. */
  private Optional<NodeState> before = Optional.empty();

  private List<Fact> arrivals = List.of();
  private List<Message> sends = List.of();
  private Optional<PausedStep> paused = Optional.empty();

  SimulatedUpstream(Placement placement, Gate gate, List<Connection> connections) {
    super(placement, gate);
    this.connections = connections;
    this.protocol = recover(() -> 0);
  }

  private KeyedUpstream recover(LongSupplier elapsedMillis) {
    return new KeyedUpstream(
        placement,
        gate,
        List.copyOf(stored),
        this::journal,
        (partition, row) -> connections.get(partition).stream().add(row),
        WINDOW_BYTES,
        elapsedMillis);
  }

  @Override
  List<Message> start(Host host) {
    protocol = recover(() -> host.readClock().elapsedMillis());
    protocol.resend();
    return firstStep(host);
  }

  private List<Message> firstStep(Host host) {
    return hasStarted || !protocol.mayStep() ? List.of() : deliver(List.of(), host);
  }

  @Override
  List<Fact> crash(Predicate<String> keeps) {
    List<Fact> lost = protocol.isOpen() ? arrivals : List.of();
    hasStarted = false;
    paused = Optional.empty();
    protocol = recover(() -> 0);
    connections.forEach(Connection::reset);
    return lost;
  }

  @Override
  Optional<NodeState> uncommitted() {
    return before.filter(_ -> protocol.isOpen());
  }

  @Override
  Optional<ClockReading> stepping(
      Host host, NodeState state, List<Fact> taken, boolean readsClock) {
    before = Optional.of(state);
    arrivals = List.copyOf(taken);
    sends = List.of();
    Optional<ClockReading> reading =
        Optional.of(host)
            .filter(_ ->
                (readsClock || protocol.forwardsClock())
                    && (!taken.isEmpty() || protocol.isWanted()))
            .map(Host::readClock);
    protocol.setClock(reading);
    return reading.filter(_ -> readsClock);
  }

  @Override
  boolean isOpen() {
    return hasStarted && protocol.mayStep();
  }

  @Override
  List<Message> deliver(List<Fact> taken, Host host) {
    if (!gate.hasLinksUp()) {
      return host.step(taken, StepBatch.EMPTY);
    }
    paused = Optional.of(host.begin(taken));
    return advance(host);
  }

  private List<Message> advance(Host host) {
    return protocol.tryAdvance(paused.orElseThrow())
        ? host.step(List.of(), StepBatch.EMPTY)
        : List.of();
  }

  private IntStream withFeedback() {
    return IntStream.range(0, connections.size())
        .filter(partition -> !connections.get(partition).feedback().isEmpty());
  }

  @Override
  int events() {
    return (int) withFeedback().count()
        + (protocol.mayCommit() || (isOpen() && protocol.isWanted()) ? 1 : 0);
  }

  @Override
  List<Message> take(int event, Host host) {
    int[] partitions = withFeedback().toArray();
    if (event < partitions.length) {
      protocol.received(partitions[event], connections.get(partitions[event]).feedback().remove());
      return protocol.mayAdvance() ? advance(host) : firstStep(host);
    }
    if (!protocol.mayCommit()) {
      return deliver(List.of(), host);
    }
    protocol.commit();
    return host.release(sends);
  }

  @Override
  List<Message> stepped(StepResult result) {
    hasStarted = true;
    paused = Optional.empty();
    protocol.stepped(result.batches());
    sends = result.sends();
    return protocol.isOpen() ? List.of() : sends;
  }

  @Override
  boolean coordinates() {
    return protocol.isOpen();
  }

  @Override
  public String toString() {
    return List.of(
            stored,
            protocol,
            connections,
            protocol.isOpen() ? List.of(before, arrivals, sends) : "")
        .toString();
  }
}

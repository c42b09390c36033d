package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.gate.KeyedDownstream;
import dev.dedalus.gate.MessageKind;
import dev.dedalus.gate.MissingSteps;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs a {@link KeyedDownstream} in a simulated network. Its prepared changes are the rows after
 * the step. It can take its own arrivals for as long as the upstream node's next message is in
 * flight.
 */
final class SimulatedPartition extends SimulatedKeyedGate {
  /**
   * A connection delivers these together with the next message, because they have no effect alone.
   */
  private static final Set<MessageKind> PREFIXES = EnumSet.of(MessageKind.CLOCK, MessageKind.JOIN);

  private final int partition;
  private final Connection connection;
  private final ArrivalGroups groups;
  private final List<Message> held = new ArrayList<>();
  private KeyedDownstream<Integer> protocol;
  private Optional<PausedStep> paused = Optional.empty();

  /** The states before and after a joint step that has not committed here, and its arrivals. */
  private Optional<NodeState> before = Optional.empty();

  private Optional<NodeState> after = Optional.empty();
  private List<Fact> brought = List.of();
  private boolean hasChanges;
  private OptionalLong voted = OptionalLong.empty();

  /** What the prepared file has held since a crash. */
  private Optional<Prepared> prepared = Optional.empty();

  private record Prepared(long number, List<Fact> rows) {}

  SimulatedPartition(Placement placement, Gate gate, int partition, Connection connection) {
    super(placement, gate);
    this.partition = partition;
    this.connection = connection;
    this.groups = new ArrivalGroups(placement.hasBarriers(gate));
    this.protocol = recover();
  }

  private KeyedDownstream<Integer> recover() {
    return new KeyedDownstream<>(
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
    voted.ifPresent(number -> {
      List<Fact> rows = after.orElseThrow().facts();
      rows.removeIf(row -> !keeps.test(row.relation()));
      prepared = Optional.of(new Prepared(number, rows));
    });
    List<Fact> lost = new ArrayList<>(brought);
    lost.addAll(groups.clear());
    endJointStep();
    protocol = recover();
    return lost;
  }

  private void endJointStep() {
    before = Optional.empty();
    after = Optional.empty();
    paused = Optional.empty();
    brought = List.of();
    hasChanges = false;
    voted = OptionalLong.empty();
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
  Optional<ClockReading> stepping(
      Host host, NodeState state, List<Fact> arrivals, boolean readsClock) {
    if (protocol.isFrozen() && before.isEmpty()) {
      before = Optional.of(state);
      hasChanges = !state.isStarted();
    }
    return protocol.takeClock(() ->
        Optional.of(host).filter(_ -> readsClock && !arrivals.isEmpty()).map(Host::readClock));
  }

  @Override
  boolean isOpen() {
    return protocol.mayStep();
  }

  @Override
  List<Message> deliver(List<Fact> arrivals, Host host) {
    if (groups.isImmediate() && !escapes(arrivals)) {
      return host.step(arrivals, StepBatch.EMPTY);
    }
    groups.add(arrivals, protocol);
    return List.of();
  }

  private boolean escapes(List<Fact> arrivals) {
    return arrivals.stream()
        .anyMatch(fact -> protocol.escapeTest().escapes(fact.relation(), fact.row()::get));
  }

  private boolean mayTakeGroup() {
    return protocol.mayStep() && groups.hasCovered(protocol);
  }

  @Override
  int events() {
    return (connection.stream().isEmpty() ? 0 : 1) + (mayTakeGroup() ? 1 : 0);
  }

  @Override
  List<Message> take(int event, Host host) {
    if (event == 0 && mayTakeGroup()) {
      if (!escapes(groups.peek())) {
        return host.step(groups.take(), StepBatch.EMPTY);
      }
      protocol.escape();
      return List.of();
    }
    MessageKind kind;
    do {
      kind = MessageKind.of(connection.stream().element());
      protocol.received(connection.stream().remove());
    } while (PREFIXES.contains(kind));
    protocol.missing().ifPresent(steps -> replay(steps, host));
    List<Message> sends = protocol.mayCommit() ? commit(host) : run(host);
    protocol.acknowledge();
    groups.request(protocol);
    return sends;
  }

  private void replay(MissingSteps steps, Host host) {
    if (steps.prepared().isPresent()) {
      host.recover(prepared.orElseThrow().rows());
    } else {
      host.replay(steps);
    }
    var _ = protocol.replayed(this::journal);
  }

  private List<Message> run(Host host) {
    if (protocol.mayJoin()) {
      brought = protocol.join() && groups.hasCovered(protocol) ? groups.take() : List.of();
      paused = gate.hasLinksUp() ? Optional.of(host.begin(brought)) : Optional.empty();
    }
    if (protocol.mayAdvance()) {
      protocol.advance(paused.orElseThrow());
    }
    return protocol.next().map(batch -> host.step(List.of(), batch)).orElse(List.of());
  }

  private List<Message> commit(Host host) {
    var _ = protocol.commit();
    List<Message> sends = host.release(held());
    endJointStep();
    return sends;
  }

  @Override
  List<Message> stepped(StepResult result) {
    protocol.stepped(result.batches());
    groups.withdrawTimers(result);
    if (!protocol.isFrozen()) {
      return result.sends();
    }
    after = Optional.of(result.state());
    hasChanges |= !result.carried().isEmpty();
    held.addAll(result.sends());
    if (protocol.mustVote()) {
      prepared = Optional.empty();
      voted = protocol.vote(hasChanges);
    }
    return List.of();
  }

  @Override
  public String toString() {
    return List.of(stored, protocol, groups, held, before, brought, hasChanges, prepared)
        .toString();
  }
}

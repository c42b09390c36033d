package dev.dedalus.equivalence.protocols;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * A random run of a placement in the simulated network. Any process can crash at any point, up to
 * three times in a round. Its restart group resets with it, while the other parts keep their
 * messages. Some members may fail to commit their first steps before the next crash.
 */
final class FaultyRun implements NetworkListener {
  private static final int ROUNDS = 4;
  private static final int EVENTS_MAX = 5_000;

  /** Few values, so that requests conflict. */
  private static final int VALUES = 4;

  private final Placement placement;
  private final SplittableRandom random;
  private final SimulatedNetwork network;
  private final Map<PhysicalNode, ManualScheduling> processes = new LinkedHashMap<>();
  private final Map<PhysicalNode, Set<TimerRowChange>> timedRows = new HashMap<>();
  private final List<Round.Input> inputs = new ArrayList<>();
  private final List<Round.Hint> hints = new ArrayList<>();
  private final List<NodeValue> crashes = new ArrayList<>();
  private final Set<NodeValue> lossy = new LinkedHashSet<>();
  private final Deque<Runnable> agenda = new ArrayDeque<>();
  private final Set<ManualScheduling> stalled = new HashSet<>();
  private int requests;

  private FaultyRun(Placement placement, long seed) {
    this.placement = placement;
    this.random = new SplittableRandom(seed);
    this.network =
        new SimulatedNetwork(placement, SimulationSettings.of(seed).withManualTimers(), this);
    placement.nodes().forEach(node -> processes.put(node, new ManualScheduling(network, node)));
  }

  /** Runs a placement whose requests have only integer fields. */
  static List<Round> of(Placement placement, long seed) {
    FaultyRun run = new FaultyRun(placement, seed);
    return IntStream.range(0, ROUNDS).mapToObj(number -> run.round(number < ROUNDS - 1)).toList();
  }

  /**
   * Runs a placement with a gate so that crashes tend to lose batches. In each of three rounds, the
   * part behind the gate stalls until a crash. Requests for two keys then show the recovered rows.
   */
  static List<Round> stalling(Placement placement, long seed) {
    FaultyRun run = new FaultyRun(placement, seed);
    List<Round> rounds = new ArrayList<>(List.of(run.round(false)));
    for (int i = 1; i < ROUNDS; i++) {
      rounds.add(run.stalledRound());
      Request probe = placement.program().requests().getLast();
      run.agenda.add(() -> run.request(probe, () -> VALUES - 2));
      run.agenda.add(() -> run.request(probe, () -> VALUES - 1));
      rounds.add(run.finishRound());
    }
    return rounds;
  }

  private Round stalledRound() {
    Gate gate = placement.gates().getFirst();
    for (int i = random.nextInt(1, 3); i > 0; i--) {
      request();
    }
    if (random.nextInt(3) == 0) {
      fireTimer();
    }
    processes.forEach((node, process) -> {
      if (node.part().equals(gate.to()) && random.nextInt(4) > 0) {
        stalled.add(process);
      }
    });
    runUntilQuiet();
    stalled.clear();
    crash(gate.to());
    if (random.nextBoolean()) {
      agenda.add(() -> crash(gate.from()));
    }
    return finishRound();
  }

  private <T> T any(Collection<T> some) {
    return List.copyOf(some).get(random.nextInt(some.size()));
  }

  private Round round(boolean mayCrash) {
    List<Runnable> actions =
        new ArrayList<>(Collections.nCopies(random.nextInt(1, 3), this::request));
    if (random.nextBoolean()) {
      actions.add(this::fireTimer);
    }
    if (mayCrash && random.nextBoolean()) {
      actions.addAll(Collections.nCopies(random.nextInt(1, 3), this::crash));
    }
    Collections.shuffle(actions, random);
    agenda.addAll(actions);
    return finishRound();
  }

  private Round finishRound() {
    runUntilQuiet();
    Map<NodeValue, Set<Fact>> rows = new HashMap<>();
    processes.forEach((node, process) ->
        rows.computeIfAbsent(node.logical(), _ -> new HashSet<>()).addAll(process.state().facts()));
    Round round =
        new Round(
            List.copyOf(inputs),
            List.copyOf(crashes),
            Set.copyOf(lossy),
            replies(),
            List.copyOf(hints),
            rows);
    List.of(inputs, crashes, lossy, hints).forEach(Collection::clear);
    return round;
  }

  private void runUntilQuiet() {
    for (int event = 0; event < EVENTS_MAX; event++) {
      List<ManualScheduling> busy =
          processes.values().stream()
              .filter(one -> !stalled.contains(one))
              .filter(one -> one.gateEvents() > 0 || hasMessages(one))
              .toList();
      if (!agenda.isEmpty() && (busy.isEmpty() || random.nextInt(3) == 0)) {
        agenda.removeFirst().run();
      } else if (busy.isEmpty()) {
        return;
      } else {
        step(any(busy));
      }
    }
    throw new IllegalStateException("the run does not end");
  }

  private static boolean hasMessages(ManualScheduling process) {
    return process.isOpen() && !process.waiting().isEmpty();
  }

  private void step(ManualScheduling process) {
    if (process.gateEvents() > 0 && (!hasMessages(process) || random.nextBoolean())) {
      process.takeGateEvent(random.nextInt(process.gateEvents()));
    } else {
      List<InFlight> some = half(process.waiting());
      process.deliver(
          some.isEmpty() ? List.of(any(process.waiting())) : some, List.of(), forgetting());
    }
  }

  private <T> List<T> half(List<T> all) {
    return all.stream().filter(_ -> random.nextBoolean()).toList();
  }

  private int forgetting() {
    return random.nextInt(4) == 0 ? ManualScheduling.FORGET_NONE : ManualScheduling.FORGET_ALL;
  }

  private Set<Message> replies() {
    return new LinkedHashSet<>(network.replies());
  }

  private void request() {
    request(any(placement.program().requests()), () -> random.nextInt(VALUES));
  }

  private void request(Request request, IntSupplier fields) {
    CheckedProgram program = placement.program();
    ClientValue client = new ClientValue(0, random.nextInt(1, 3));
    List<Value> row = new ArrayList<>(List.of(client, Value.of(requests++)));
    while (row.size() < program.global(request.relation()).arity()) {
      row.add(Value.of(fields.getAsInt()));
    }
    List<NodeValue> nodes = program.component(request.component()).nodes();
    List<NodeValue> targets =
        switch (request.target()) {
          case ALL, ONLY -> nodes;
          case ANY -> List.of(any(nodes));
        };
    for (NodeValue node : targets) {
      inputs.add(
          new Round.Input(node, new Fact(request.relation(), Row.of(row)), replies(), false));
      network.submit(client, request.relation(), row.subList(1, row.size()), node);
    }
  }

  private void fireTimer() {
    List<Runnable> firings = new ArrayList<>();
    processes.forEach((node, process) -> {
      if (process.isOpen()) {
        placement
            .unkeyedTimers(placement.part(node.part()))
            .forEach(timer -> firings.add(() -> fire(node, new Fact(timer, Row.EMPTY))));
        timedRows
            .getOrDefault(node, Set.of())
            .forEach(row -> firings.add(() -> fire(node, new Fact(row.timer(), row.key()))));
      }
    });
    if (!firings.isEmpty()) {
      any(firings).run();
    }
  }

  private void fire(PhysicalNode node, Fact timer) {
    if (placement.partsOf(node.component()).stream()
            .filter(part -> part.reads(timer.relation()))
            .count()
        > 1) {
      // The unsplit node also sends the other roles' messages, which may remain in flight.
      lossy.add(node.logical());
    }
    inputs.add(new Round.Input(node.logical(), timer, Set.of(), true));
    process(node).deliver(List.of(), List.of(timer), forgetting());
  }

  private ManualScheduling process(PhysicalNode node) {
    return Objects.requireNonNull(processes.get(node));
  }

  private void crash() {
    crash(any(placement.parts()).name());
  }

  private void crash(String part) {
    PhysicalNode victim =
        any(processes.keySet().stream().filter(node -> node.part().equals(part)).toList());
    lossy.add(victim.logical());
    List<PhysicalNode> group = new ArrayList<>(CarryingParts.othersOf(placement, victim));
    group.add(victim);
    if (group.size() == 1 && !CarryingParts.nodes(placement).contains(victim)) {
      List.copyOf(process(victim).waiting()).forEach(process(victim)::drop);
      return;
    }
    List<PhysicalNode> uncommitted =
        !crashes.isEmpty() || random.nextBoolean()
            ? List.of()
            : half(group).stream()
                // Behind a gate, a crash before the first batch already loses the first step.
                .filter(node -> placement.gateAt(node.part()).isEmpty())
                .filter(
                    node -> CarryingParts.commitsSeparately(placement, placement.part(node.part())))
                .toList();
    restart(group, uncommitted);
    if (!uncommitted.isEmpty()) {
      agenda.addLast(() -> restart(group, List.of()));
    }
  }

  private void restart(List<PhysicalNode> group, List<PhysicalNode> uncommitted) {
    NodeValue logical = group.getFirst().logical();
    // The network crashes a whole logical node, so the other parts get their messages back.
    List<Runnable> survivors = new ArrayList<>();
    processes.forEach((node, process) -> {
      half(process.waiting()).stream()
          .filter(message -> logical.equals(message.sender()))
          .forEach(process::drop);
      if (node.logical().equals(logical) && !group.contains(node)) {
        process.waiting().forEach(message -> survivors.add(() -> process.repeat(message)));
      }
    });
    hints.add(new Round.Crashed(logical, group.stream().anyMatch(this::awaitsReplay)));
    network.crash(logical);
    crashes.add(logical);
    group.forEach(timedRows::remove);
    uncommitted.forEach(node -> process(node).blockFirstCommit());
    network.start(logical);
    survivors.forEach(Runnable::run);
  }

  /** Whether a process has restarted with an outbox, and cannot take its first step yet. */
  private boolean awaitsReplay(PhysicalNode node) {
    return !process(node).state().isStarted()
        && placement
            .gateAt(node.part())
            .filter(gate -> process(node).gateState().contains(gate.outbox().name()))
            .isPresent();
  }

  @Override
  public void evaluated(PhysicalNode node, boolean first, List<Fact> arrivals, StepResult result) {
    if (!arrivals.isEmpty()) {
      hints.add(new Round.Stepped(node.logical(), arrivals));
    }
    result.carried().stream()
        .filter(change -> change.sign() < 0)
        .forEach(change ->
            hints.add(
                new Round.Removed(node.logical(), new Fact(change.relation(), change.row()))));
    timedRows.put(node, UnsplitNode.timedRows(timedRows.getOrDefault(node, Set.of()), result));
  }

  @Override
  public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {}

  @Override
  public void lost(Message message) {}
}

package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.gate.MessageKind;
import dev.dedalus.node.GateMutation.Mutant;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs the processes of a joint gate with their real step loops, engines and WALs, in rounds of a
 * few concurrent inputs. A process can crash, or its disk lose power, between any two events, also
 * during a recovery. Some rounds end with a migration to another plan.
 */
final class LinkedRun extends GateWorld {
  private static final NodeValue STORE = new NodeValue("store", 0);
  private static final ClientValue CLIENT = new ClientValue(0, 1);
  private static final int ROUNDS = 24;
  private static final int INPUTS_MAX = 3;
  private static final int VALUES = 4;
  private static final int EVENTS_MAX = 20_000;
  private static final int EARLY_EVENTS_MAX = 8;

  int crashes;
  int jointSteps;
  int escapes;
  int pushes;

  private final long seed;
  private final SplittableRandom random;
  private final List<Placement> plans;
  private final UnsplitOutcomes unsplit;
  private final Map<String, GateProcess> processes = new TreeMap<>();
  private final SortedMap<String, Deque<Delivery>> connections = new TreeMap<>();
  private final List<Message> sent = new ArrayList<>();

  /** The partitions that lack a committed step, where crashes are most revealing. */
  private final Set<String> behind = new HashSet<>();

  private Placement placement;
  private long millis;
  private long incarnation = 1;
  private int requests;

  private record Delivery(String from, GateProcess to, WireMessage message) {}

  private interface Event {
    void happen() throws IOException, MalformedFrameException;
  }

  private record Action(GateProcess process, Event event) {}

  /** Prepares a run with some plans of one program. */
  LinkedRun(List<Placement> plans, long seed) {
    super(Mutant.NONE);
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.plans = plans;
    this.placement = plans.getFirst();
    this.unsplit = new UnsplitOutcomes(placement.program(), STORE);
  }

  @Override
  long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  void run() throws IOException, MalformedFrameException {
    deploy(Optional.empty());
    for (int round = 0; round < ROUNDS; round++) {
      boolean fires = random.nextInt(5) == 0 && unsplit.timerRows() <= INPUTS_MAX;
      List<Fact> inputs = fires ? advanceClock() : submit(INPUTS_MAX);
      long begin = millis;
      boolean hasLate = !fires && inputs.size() < INPUTS_MAX && random.nextBoolean();
      List<Fact> late = hasLate ? submitLate() : List.of();
      int starts = settle(random.nextInt(3) == 0 ? 0.01 : 0);
      unsplit.take(new UnsplitOutcomes.Round(inputs, late, fires, begin, starts > 0));
      check(starts, starts > 0);
      if (random.nextInt(ROUNDS) == 0) {
        placement = plans.get(random.nextInt(plans.size()));
        deploy(Optional.of(rows()));
      }
    }
  }

  private void deploy(Optional<Set<Fact>> rows) throws IOException, MalformedFrameException {
    processes.clear();
    for (PhysicalNode node : placement.nodes()) {
      if (node.logical().equals(STORE)) {
        processes.put(
            node.name(), new GateProcess(this, placement, node, rows, seed, seed % 4 > 0));
      }
    }
    restart();
    check(1 + settle(0), false);
  }

  private void check(int starts, boolean hasCrashed) throws IOException {
    if (starts > 0) {
      unsplit.start(starts);
    }
    unsplit.require(rows(), sent, hasCrashed);
    sent.clear();
  }

  private Set<Fact> rows() throws IOException {
    Set<Fact> rows = new HashSet<>();
    for (GateProcess process : processes.values()) {
      process.durableRows().stream()
          .filter(fact -> !Gate.stores(fact.relation()))
          .forEach(fact -> assertTrue(rows.add(fact), () -> "two processes have " + fact));
    }
    return rows;
  }

  private void restart() throws IOException {
    connections.clear();
    behind.clear();
    incarnation++;
    cancelPowerFailures();
    for (GateProcess process : processes.values()) {
      process.start(incarnation, random.nextInt(4) == 0);
    }
  }

  private void cancelPowerFailures() {
    processes.values().stream()
        .filter(process -> !process.isDown)
        .forEach(process -> process.disk.failAt(Integer.MAX_VALUE));
  }

  /** Lets the period of every timer pass, and returns the events of the periodic ones. */
  private List<Fact> advanceClock() {
    millis += 1_000;
    Placement written = Placement.asWritten(placement.program());
    return written.unkeyedTimers(written.part(STORE.component())).stream()
        .map(timer -> new Fact(timer, Row.EMPTY))
        .toList();
  }

  /** Adds a request a millisecond later, while the earlier ones are in progress. */
  private List<Fact> submitLate() throws IOException, MalformedFrameException {
    for (int i = random.nextInt(EARLY_EVENTS_MAX); i > 0 && !actions().isEmpty(); i--) {
      List<Action> actions = actions();
      actions.get(random.nextInt(actions.size())).event().happen();
    }
    millis++;
    return submit(1);
  }

  private List<Fact> submit(int most) {
    List<Fact> inputs = new ArrayList<>();
    List<Request> kinds = placement.program().requests();
    for (int i = random.nextInt(most); i >= 0; i--) {
      Relation relation =
          placement
              .program()
              .global(
                  random.nextBoolean()
                      ? "put"
                      : kinds.get(random.nextInt(kinds.size())).relation());
      List<Value> columns = new ArrayList<>(List.of(CLIENT, Value.of(requests++)));
      random
          .ints(relation.arity() - columns.size(), 0, VALUES)
          .forEach(value -> columns.add(Value.of(value)));
      Row row = Row.of(columns);
      inputs.add(new Fact(relation.name(), row));
      for (PhysicalNode to : new Routing(placement).route(relation.name(), STORE, row)) {
        enqueue("router-" + i, to.name(), new WireMessage(relation, Optional.empty(), row, 0));
      }
    }
    return inputs;
  }

  private void enqueue(String from, String to, WireMessage message) {
    connections
        .computeIfAbsent(from + " " + to, _ -> new ArrayDeque<>())
        .add(new Delivery(from, Objects.requireNonNull(processes.get(to)), message));
  }

  @Override
  void send(GateProcess from, String to, WireMessage message) {
    if (processes.containsKey(to)) {
      MessageKind kind = GateMutation.kind(message).orElseThrow();
      jointSteps += kind == MessageKind.COMMIT ? 1 : 0;
      escapes += kind == MessageKind.WANT ? 1 : 0;
      pushes += kind == MessageKind.BATCH ? 1 : 0;
      if (kind == MessageKind.COMMIT || kind == MessageKind.BATCH) {
        behind.add(to);
      } else if (kind == MessageKind.TAKEN) {
        behind.remove(from.node.name());
      }
      enqueue(from.node.name(), to, message);
    } else {
      sent.add(
          new Message(
              message.relation().name(),
              message.client().<Value>map(client -> client).orElse(new NodeValue("peer", 0)),
              message.row()));
    }
  }

  /** Runs until nothing can happen, and returns how often the group has restarted. */
  private int settle(double crashRate) throws IOException, MalformedFrameException {
    int starts = 0;
    for (int event = 0; event < EVENTS_MAX; event++) {
      List<Action> actions = actions();
      boolean isDown = processes.values().stream().anyMatch(process -> process.isDown);
      if (isDown && (actions.isEmpty() || random.nextInt(4) == 0)) {
        restart();
        starts++;
        crashes++;
      } else if (actions.isEmpty()) {
        cancelPowerFailures();
        return starts;
      } else {
        happen(actions.get(random.nextInt(actions.size())), starts < 2 ? crashRate : 0);
      }
    }
    throw new AssertionError("the processes never become quiet");
  }

  private void happen(Action action, double crashRate) throws IOException, MalformedFrameException {
    GateProcess process = action.process();
    try {
      if (random.nextDouble() >= crashRate * (behind.contains(process.node.name()) ? 20 : 1)) {
        action.event().happen();
      } else if (random.nextBoolean()) {
        process.isDown = true;
      } else {
        process.disk.failAt(1 + random.nextInt(3));
      }
    } catch (SimulatedDisk.PowerFailure failure) {
      process.isDown = true;
    }
  }

  private List<Action> actions() {
    List<Action> actions = new ArrayList<>();
    for (GateProcess process : processes.values()) {
      if (!process.isDown && process.wantsPass()) {
        actions.add(new Action(process, process::pass));
      }
      if (!process.isDown && process.hasWrite()) {
        actions.add(new Action(process, process::endWrite));
      }
    }
    for (Deque<Delivery> connection : connections.values()) {
      Delivery next = connection.peek();
      if (next != null && !next.to().isDown) {
        actions.add(
            new Action(
                next.to(), () -> next.to().receive(next.from(), connection.remove().message())));
      }
    }
    return actions;
  }
}

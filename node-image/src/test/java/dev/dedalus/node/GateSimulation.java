package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.node.GateMutation.Mutant;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * One run of a logical node with a gate, under requests, crashes, power failures, backups, fences
 * and migrations. Every process, disk and direction of a connection has its own speed, which
 * changes from time to time.
 */
final class GateSimulation extends GateWorld {
  private static final int BUSY_MILLIS = 500;
  private static final int STALL_MILLIS = 2_000;
  private static final int MILLIS_MAX = 10_000;
  private static final int QUIET_MILLIS = 60;
  private static final int ACTIONS_PER_MILLI = 4;
  private static final int OPEN_MAX = 12;
  private static final int KEYS = 6;
  private static final ClientValue CLIENT = new ClientValue(0, 1);

  int migrations;
  int backups;

  private final GateKind kind;
  private final long seed;
  private final SplittableRandom random;
  private final double crashRate;

  /** A joint step takes more actions than a batch, so such a run is denser and shorter. */
  private final int pace;

  private final GateHistory history = new GateHistory();
  private final Map<String, Double> speeds = new HashMap<>();
  private final List<GateProcess> processes = new ArrayList<>();
  private final Map<String, GateLink> links = new TreeMap<>();
  private final List<Arrival> requests = new ArrayList<>();
  private Placement placement;
  private Optional<Cut> cut = Optional.empty();
  private long millis;
  private int incarnation;

  private record Arrival(GateProcess at, WireMessage request) {}

  /** A copy that has begun, with the processes that have yet to hear of it. */
  private record Cut(long start, boolean migrates, boolean drains, List<GateProcess> unasked) {}

  private interface Event {
    void happen() throws IOException, MalformedFrameException;
  }

  /** Something that a process can do next. */
  private record Action(String name, GateProcess process, Event event) {}

  GateSimulation(GateKind kind, Mutant mutant, long seed) {
    super(mutant);
    this.kind = kind;
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.crashRate = List.of(0.0, 0.01, 0.03).get(random.nextInt(3));
    this.placement = kind.placement(1 + random.nextInt(3));
    this.pace = placement.gates().getFirst().isJoint() ? 4 : 1;
  }

  @Override
  long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /**
   * Runs the simulation, and throws an {@link AssertionError} if a client could notice the gate.
   */
  void run() throws IOException, MalformedFrameException {
    deploy(Optional.empty());
    for (; millis < BUSY_MILLIS / Math.sqrt(pace); millis++) {
      if (random.nextInt(40) == 0) {
        speeds.clear();
      }
      disturb();
      for (int i = 0; i < ACTIONS_PER_MILLI * pace; i++) {
        var _ = act(true);
      }
    }
    processes.forEach(GateSimulation::cancelPowerFailure);
    settle();
    requireProgress(history.open(incarnation).isEmpty(), "requests are unanswered");
    if (placement.gates().stream().anyMatch(Gate::isJoint)) {
      recoverSlowly();
    }
    beginCut(false);
    settle();
    history.check();
  }

  /** The processes look silent to each other, and only one of them gets a request afterwards. */
  private void recoverSlowly() throws IOException, MalformedFrameException {
    restart();
    for (int i = random.nextInt(20); i > 0; i--) {
      var _ = act(true);
    }
    millis += STALL_MILLIS;
    submit(kind.requests().get(random.nextInt(kind.requests().size())));
    settle();
    requireProgress(history.open(incarnation).isEmpty(), "a slow recovery never ends");
  }

  private static void cancelPowerFailure(GateProcess process) {
    if (!process.isDown) {
      process.disk.failAt(Integer.MAX_VALUE);
    }
  }

  private void settle() throws IOException, MalformedFrameException {
    for (int quiet = 0; quiet < QUIET_MILLIS; millis++) {
      quiet = act(false) ? 0 : quiet + 1;
      requireProgress(millis < MILLIS_MAX, "the node never becomes quiet");
    }
    requireProgress(cut.isEmpty(), "a copy is stuck");
  }

  /** A run that is stuck fails the real code, but does not count as catching a mutant. */
  private static void requireProgress(boolean holds, String problem) {
    if (!holds) {
      throw new IllegalStateException(problem);
    }
  }

  private void deploy(Optional<Set<Fact>> rows) throws IOException {
    processes.clear();
    for (PhysicalNode node : placement.nodes()) {
      processes.add(new GateProcess(this, placement, node, rows, seed, seed % 8 == 0));
    }
    restart();
  }

  /** Resets the group. Whatever is in flight is lost, and a copy fails. */
  private void restart() throws IOException {
    incarnation++;
    requests.clear();
    if (cut.isPresent()) {
      endCut();
    }
    processes.forEach(GateSimulation::cancelPowerFailure);
    links.clear();
    for (GateProcess process : processes) {
      process.start(incarnation + 1, mutant == Mutant.NONE && random.nextInt(4) == 0);
    }
    for (GateProcess process : processes) {
      long applied =
          process.durableRows().stream()
              .filter(fact -> fact.relation().endsWith("'applied"))
              .mapToLong(fact -> ((Value.IntValue) fact.row().get(1)).value())
              .sum();
      links.put(process.node.name(), new GateLink(mutant, placement.gateAt("store"), applied));
    }
  }

  private void disturb() throws MalformedFrameException {
    GateProcess any = processes.get(random.nextInt(processes.size()));
    if (random.nextDouble() < crashRate && !any.isDown) {
      if (random.nextBoolean()) {
        any.isDown = true;
      } else {
        any.disk.failAt(1 + random.nextInt(3));
      }
    } else if (random.nextInt(80) < pace && cut.isEmpty()) {
      beginCut(random.nextInt(4) == 0);
    } else if (history.open(incarnation).size() < OPEN_MAX && random.nextBoolean()) {
      submit(kind.requests().get(random.nextInt(kind.requests().size())));
    } else if (any.hasWrite() && !any.isDown && random.nextInt(100) < pace * pace) {
      burst(any);
    }
  }

  /** Gives a process that is writing so many requests that its next pass overlaps the write. */
  private void burst(GateProcess process) throws MalformedFrameException {
    boolean isUpstream = process.node.part().equals(GateKind.UPSTREAM);
    for (int i = 0; i < StepSize.MIN * (isUpstream ? 1 : processes.size()); i++) {
      submit(isUpstream ? kind.requests().getFirst() : "put");
      if (requests.getLast().at().equals(process)) {
        process.receive("router-0", requests.removeLast().request());
      }
    }
  }

  private void submit(String wanted) {
    // Reads would expose this mutant's volatile rows before its messages.
    String request =
        mutant == Mutant.REPLAY_SENDS_MESSAGES && wanted.equals("get") ? "tell" : wanted;
    Relation relation = placement.program().global(request);
    List<Long> keys = random.longs(relation.arity() - 2, 0, KEYS).boxed().toList();
    List<Value> columns = new ArrayList<>();
    columns.add(CLIENT);
    columns.add(Value.of(history.begin(request, keys, millis, incarnation)));
    keys.forEach(key -> columns.add(Value.of(key)));
    Row row = Row.of(columns);
    PhysicalNode to =
        new Routing(placement).route(request, new NodeValue("store", 0), row).getFirst();
    requests.add(
        new Arrival(
            processes.get(placement.nodes().indexOf(to)),
            new WireMessage(relation, Optional.empty(), row, 0)));
  }

  /** Takes a message that has left a process. */
  @Override
  void send(GateProcess from, String to, WireMessage message) {
    if (message.client().isEmpty()) {
      boolean isDown = from.node.part().equals(GateKind.UPSTREAM);
      Objects.requireNonNull(links.get(isDown ? to : from.node.name())).send(message, isDown);
    } else if (mutant != Mutant.REPLAY_LEAVES_VOLATILE_ROWS
        || history.incarnationOf(message.row()) == incarnation) {
      history.replied(message.row(), millis, incarnation);
    }
  }

  private void beginCut(boolean migrates) {
    boolean skipsDrain =
        migrates
            ? mutant == Mutant.MIGRATION_WITHOUT_DRAINING
            : mutant == Mutant.BACKUP_WITHOUT_DRAINING
                || (mutant == Mutant.BACKUP_DRAINS_ONLY_LOGGED_BATCHES
                    && !placement.gateAt("store").map(Gate::isLogged).orElse(true));
    processes.forEach(process -> process.setFenced(migrates));
    cut =
        Optional.of(
            new Cut(
                millis,
                migrates,
                !skipsDrain || millis >= BUSY_MILLIS / Math.sqrt(pace),
                new ArrayList<>(processes)));
  }

  private void endCut() {
    cut = Optional.empty();
    for (GateProcess process : processes) {
      process.setFenced(false);
      process.endPause();
    }
  }

  private void copy(Cut taken) throws IOException {
    Set<Fact> rows = new HashSet<>();
    for (GateProcess process : processes) {
      rows.addAll(process.durableRows());
    }
    assertTrue(
        !taken.drains() || rows.stream().noneMatch(fact -> fact.relation().endsWith(Gate.OUTBOX)));
    rows.removeIf(fact -> Gate.stores(fact.relation()));
    endCut();
    // A migration that is rolled back only lifts its fences.
    if (taken.migrates() && random.nextInt(4) > 0) {
      migrations++;
      placement = kind.placement(random.nextInt(4));
      deploy(Optional.of(rows));
    } else if (!taken.migrates()) {
      backups++;
      history.copied(taken.start(), millis, rows);
    }
  }

  /** Lets something happen, and returns whether anything could. */
  private boolean act(boolean stalls) throws IOException, MalformedFrameException {
    List<Action> actions = actions();
    if (actions.isEmpty()) {
      return false;
    }
    Action action = actions.get(random.nextInt(actions.size()));
    double speed =
        speeds.computeIfAbsent(
            action.name() + action.process().node.name(), _ -> random.nextInt(4) == 0 ? 0.03 : 1);
    try {
      if (!stalls || random.nextDouble() < speed) {
        action.event().happen();
      }
    } catch (SimulatedDisk.PowerFailure failure) {
      action.process().isDown = true;
    }
    return true;
  }

  private List<Action> actions() {
    List<Action> actions = new ArrayList<>();
    for (GateProcess process : processes) {
      if (process.isDown) {
        actions.add(new Action("reset", process, this::restart));
      } else {
        addOwnActions(process, actions);
      }
    }
    for (Arrival arrival : requests) {
      if (!arrival.at().isDown) {
        actions.add(
            new Action(
                "request",
                arrival.at(),
                () -> {
                  requests.remove(arrival);
                  arrival.at().receive("router-0", arrival.request());
                }));
      }
    }
    if (cut.isPresent()
        && processes.stream().allMatch(one -> one.isPaused() && !one.hasWrite() && !one.isDown)) {
      actions.add(new Action("copy", processes.getFirst(), () -> copy(cut.orElseThrow())));
    }
    return actions;
  }

  private void addOwnActions(GateProcess process, List<Action> actions) {
    if (process.wantsPass()) {
      actions.add(new Action("pass", process, () -> process.pass()));
    }
    if (process.hasWrite()) {
      actions.add(new Action("fsync", process, process::endWrite));
    }
    cut.filter(one -> one.unasked().contains(process))
        .ifPresent(one ->
            actions.add(
                new Action(
                    "pause",
                    process,
                    () -> {
                      one.unasked().remove(process);
                      process.requestPause(one.drains());
                    })));
    for (GateProcess other : processes) {
      boolean isUpstream = process.node.part().equals(GateKind.UPSTREAM);
      if (isUpstream != other.node.part().equals(GateKind.UPSTREAM)) {
        GateLink link =
            Objects.requireNonNull(links.get((isUpstream ? other : process).node.name()));
        Deque<WireMessage> queue = isUpstream ? link.up : link.down;
        String from = other.node.name();
        if (!queue.isEmpty()) {
          actions.add(new Action(from, process, () -> process.receive(from, queue.remove())));
        }
      }
    }
  }
}

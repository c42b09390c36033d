package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.history.Operation;
import dev.dedalus.node.MigrationEvents.Event;
import dev.dedalus.node.MigrationEvents.Phase;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.PaxosResize;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.transfer.SimulatedDataNetwork;
import dev.dedalus.transfer.SimulatedPort;
import dev.dedalus.transfer.SimulatedScheduler;
import dev.dedalus.transfer.SimulatedScheduler.SimulatedProcess;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A live migration by the product's {@link PreCopyTransfer}, in the order of
 * docs/operate/migration.md, with injected faults. If the coordinator fails before the commit, its
 * successor restores the old routers and then retries or rolls back. After the commit, the
 * successor releases the new nodes.
 */
final class SimulatedMigration implements AutoCloseable {
  private static final int SLICES_MAX = 128;
  private static final int CALLS_MAX = 40;
  private static final int WAITS_MAX = 6;
  private static final int OBSTACLE_WAITS_MAX = 100;
  private static final int LAG_TURNS = 10;
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Longer than a node stays paused for a coordinator. */
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(6);

  private static final List<Event> FAULTS =
      List.of(
          Event.COORDINATOR_DIES,
          Event.COORDINATOR_DIES,
          Event.NEW_NODE_FAILS,
          Event.NEW_NODE_FAILS,
          Event.OLD_NODE_FAILS,
          Event.COORDINATOR_STALLS,
          Event.COORDINATOR_IS_DEPOSED);

  /** Deliberate errors, which show that the checks can fail. */
  enum Mistake {
    NONE,
    /** The old routers answer clients during the last delta. */
    LATE_CUTOVER,
    /** The changes since the last round under load are not transferred. */
    NO_LAST_DELTA,
    /** A node is not copied. */
    ONE_LEFT_OUT,
    /** The old routers keep running after the commit. */
    TWO_PLANS,
    /** The rules change whatever the positions of the replicas are. */
    NO_POSITION_GUARD,
    /** A fenced node runs again after a restart. */
    FORGETFUL_FENCE,
    /** The fences are lifted after a commit that has timed out, although it has succeeded. */
    ROLLBACK_AFTER_COMMIT,
    /** A router that stops reports its open requests as not sent. */
    SENT_AS_UNSENT,
    /** A router that stops keeps the memory of an open request. */
    LEAKED_RESERVATION
  }

  private enum State {
    WAITING_FOR_NODES,
    RUNNING,
    FAILED,
    LIFTING_FENCES,
    ROLLING_BACK,
    FINISHED
  }

  /** A fault that is injected a number of scheduler steps into a phase. */
  private record Fault(Event event, Phase phase, int steps) {}

  private final SimulatedPlan from;
  private final Placement next;
  private final Optional<PaxosResize> resize;
  private final Conversion conversion;
  private final boolean compiled;
  private final Mistake mistake;
  private final MigrationEvents events;
  private final SplittableRandom random;
  private final SimulatedScheduler scheduler;

  /** Empty if the old routers stop instead, which tests the transfer and routers without fences. */
  private final Optional<SimulatedCutover> cutover;

  private final SimulatedDataNetwork network;
  private final List<Operation> held = new ArrayList<>();
  private final List<SimulatedSource> sources = new ArrayList<>();
  private final List<SimulatedTarget> waiting = new ArrayList<>();
  private final List<SimulatedSource> released = new ArrayList<>();
  private final SortedMap<String, ShardHost> targetNames = new TreeMap<>();
  private final Map<String, Endpoint> targetPorts = new TreeMap<>();
  private final SortedMap<NodeValue, SortedSet<String>> oldRows = new TreeMap<>();
  private final SortedMap<NodeValue, SortedSet<String>> newRows = new TreeMap<>();
  private final List<Fault> faults = new ArrayList<>();
  private SimulatedProcess coordinator;
  private State state = State.WAITING_FOR_NODES;
  private Phase phase = Phase.BULK_COPY;
  private int stepsInPhase;
  private int crashesBefore;
  private boolean disturbed;
  private boolean hasRouters;
  private String lastFailure = "none";
  private Optional<SimulatedPlan> after = Optional.empty();

  SimulatedMigration(
      SimulatedPlan from,
      Placement next,
      boolean compiled,
      Mistake mistake,
      MigrationEvents events,
      SplittableRandom random) {
    this.from = from;
    this.next = next;
    SchemaChange change =
        SchemaChange.between(DurableSchema.of(from.placement()), DurableSchema.of(next));
    assertEquals(Optional.empty(), change.refusal(List.of()));
    this.resize = change.resize();
    this.conversion = change.conversion();
    this.compiled = compiled;
    this.mistake = mistake;
    this.events = events;
    this.random = random;
    this.scheduler = new SimulatedScheduler(random);
    this.network = new SimulatedDataNetwork(scheduler, random, () -> note(Event.DIRECT_READ));
    this.coordinator = scheduler.process();
    boolean fences =
        switch (mistake) {
          case LATE_CUTOVER, NO_LAST_DELTA, TWO_PLANS, SENT_AS_UNSENT, LEAKED_RESERVATION -> false;
          case FORGETFUL_FENCE, ROLLBACK_AFTER_COMMIT -> true;
          case NONE, ONE_LEFT_OUT, NO_POSITION_GUARD -> random.nextInt(4) > 0;
        };
    this.cutover =
        fences
            ? Optional.of(new SimulatedCutover(from, scheduler, mistake, this::note, random))
            : Optional.empty();
  }

  /** Whether only one of the two plans runs, and all its nodes have been released. */
  boolean isOver() {
    return (state == State.FINISHED && waiting.isEmpty())
        || (state == State.ROLLING_BACK && !from.isPaused());
  }

  /** Returns the new plan once the migration has committed. */
  Optional<SimulatedPlan> after() {
    return after;
  }

  /** Whether the new routers run and hold their requests. */
  boolean hasRouters() {
    return hasRouters;
  }

  /** Sends a request to one of the new routers. */
  void hold(Operation asked) {
    held.add(asked);
  }

  /**
   * Runs the coordinator and the nodes' transfer code for a while.
   *
   * @param calm whether to inject no faults
   */
  void advance(boolean calm) throws IOException {
    if (calm) {
      faults.clear();
    }
    supervise();
    if (state == State.FAILED) {
      takeOver(calm);
    }
    if (state == State.WAITING_FOR_NODES && (after.isPresent() || from.isReady())) {
      startCoordinator(calm);
    }
    for (int slices = 1 + random.nextInt(SLICES_MAX); slices > 0 && scheduler.step(); slices--) {
      supervise();
      injectFaults();
      supervise();
    }
  }

  private void startNodes() {
    crashesBefore = from.crashes();
    for (PhysicalNode node : from.logged()) {
      SimulatedPort port = new SimulatedPort(scheduler);
      sources.add(new SimulatedSource(scheduler, port, network, from, node, this::note, random));
    }
    if (mistake == Mistake.ONE_LEFT_OUT) {
      sources.remove(random.nextInt(sources.size()));
    }
    for (PhysicalNode node : next.nodes()) {
      if (WalSchema.isLogged(next, node)) {
        SimulatedTarget target =
            new SimulatedTarget(
                scheduler,
                network,
                next,
                node,
                () -> after.isPresent(),
                () -> TimeUnit.NANOSECONDS.toMillis(from.now()),
                random);
        waiting.add(target);
        targetNames.put(node.name(), ShardHost.of(next, node));
        targetPorts.put(node.name(), target.port());
      }
    }
  }

  private void startCoordinator(boolean calm) {
    if (targetNames.isEmpty()) {
      startNodes();
    }
    if (after.isEmpty()) {
      enter(Phase.BULK_COPY);
      faults.clear();
      if (!calm) {
        planFaults();
      }
    }
    state = State.RUNNING;
    coordinator = scheduler.process();
    SimulatedProcess self = coordinator;
    coordinator.start(() -> {
      try {
        coordinate(calm);
        state = self.equals(coordinator) ? State.FINISHED : state;
      } catch (IOException failed) {
        if (!self.equals(coordinator)) {
          return;
        }
        // A change of the program also fails if its nodes stay slow or down.
        boolean isPostponed = String.valueOf(failed.getMessage()).contains("cannot change yet");
        if (!disturbed && !isPostponed && from.crashes() == crashesBefore) {
          throw new AssertionError("the migration failed without a fault", failed);
        }
        lastFailure = failed.toString();
        if (lastFailure.contains("were not copied within")) {
          note(Event.PAUSE_EXPIRES);
        }
        state = State.FAILED;
      }
    });
  }

  private void coordinate(boolean calm) throws IOException {
    TransferContext context =
        new TransferContext(scheduler, Optional.empty(), _ -> note(Event.RELAY));
    RestoreCoordinator restore =
        new RestoreCoordinator(SimulatedTarget.ID, targetNames, targetPorts, conversion, context);
    if (after.isPresent()) {
      var _ = restore.release();
      return;
    }
    SortedMap<String, ShardHost> names = new TreeMap<>();
    Map<String, Endpoint> ports = new TreeMap<>();
    for (SimulatedSource source : sources) {
      names.put(source.node().name(), ShardHost.of(from.placement(), source.node()));
      ports.put(source.node().name(), source.port());
    }
    List<ReplicatedLog> logs = new RuleChange(from.placement().program(), next.program()).logs();
    try (PreCopyTransfer transfer =
        new PreCopyTransfer(
            restore, resize, mistake == Mistake.NO_POSITION_GUARD ? List.of() : logs)) {
      transfer.begin(names, ports);
      enter(Phase.DELTAS);
      serveClients();
      transfer.catchUp();
      for (ReplicatedLog log : logs) {
        from.lag(log);
        IntStream.range(0, LAG_TURNS).forEach(_ -> serveClients());
      }
      hasRouters = cutover.isEmpty();
      serveClients();
      enter(Phase.LAST_DELTA);
      logs.stream().filter(from::hasLag).forEach(_ -> note(Event.REPLICA_LAGS));
      if (cutover.isPresent()) {
        cutover.get().run(transfer, calm, this::awaitCommit, this::commit);
        return;
      }
      from.routers().set(mistake == Mistake.LATE_CUTOVER);
      if (mistake != Mistake.NO_LAST_DELTA) {
        copyLastChanges(transfer);
      }
      awaitCommit();
      commit();
      transfer.release();
    }
  }

  private void copyLastChanges(PreCopyTransfer transfer) throws IOException {
    transfer.transferDelta();
    for (int waits = 0; transfer.obstacle().isPresent(); waits++) {
      if (waits == OBSTACLE_WAITS_MAX) {
        throw transfer.postponed(Duration.ofNanos(waits * WAIT_NANOS), transfer.obstacle().get());
      }
      scheduler.sleep(WAIT_NANOS);
      transfer.transferDelta();
    }
  }

  private void awaitCommit() {
    enter(Phase.BEFORE_COMMIT);
    serveClients();
  }

  /** Lets time pass. Each wait ends a call of {@link #advance}, so that clients get their turn. */
  private void serveClients() {
    for (int waits = 1 + random.nextInt(WAITS_MAX); waits > 0; waits--) {
      scheduler.sleep(WAIT_NANOS);
    }
  }

  private void commit() {
    note(Event.COMMIT);
    if (targetNames.size() != sources.size()) {
      note(targetNames.size() > sources.size() ? Event.SPLIT : Event.MERGE);
    }
    sources.forEach(source -> add(oldRows, source.node(), inherited(source)));
    from.routers().set(cutover.isPresent() || mistake == Mistake.TWO_PLANS);
    SimulatedPlan plan =
        new SimulatedPlan(
            next,
            MemoryNetwork.waiting(next, compiled, from.now()),
            from.routers().setting(),
            random);
    held.forEach(plan.routers()::ask);
    from.routers().succeededBy(plan.routers());
    hasRouters = false;
    after = Optional.of(plan);
    enter(Phase.AFTER_COMMIT);
  }

  /**
   * Returns a source's rows as the simulator's definition of a split deals them to the new plan.
   */
  private SortedSet<String> inherited(SimulatedSource source) {
    SortedSet<String> rows = new TreeSet<>();
    for (MemoryWal.ShardRow row : source.rowsAtLastCut()) {
      for (int index = 0; index < next.shards(); index++) {
        Shard child = new Shard(index, next.shards());
        if (child.descendsFrom(row.shard())
            && !child.isForeign(next.program(), source.node().component(), row.fact())) {
          rows.add(new MemoryWal.ShardRow(child, row.fact()).toString());
        }
      }
    }
    return rows;
  }

  private static void add(
      SortedMap<NodeValue, SortedSet<String>> all, PhysicalNode node, SortedSet<String> rows) {
    all.computeIfAbsent(node.logical(), first -> new TreeSet<>()).addAll(rows);
  }

  /** Starts the successor, which first aborts or completes the cutover in the old plan. */
  private void takeOver(boolean calm) {
    state = State.LIFTING_FENCES;
    cutover.ifPresent(SimulatedCutover::abort);
    coordinator = scheduler.process();
    coordinator.start(() -> {
      if (cutover.isPresent()) {
        cutover.get().recover();
      }
      recover(calm);
    });
  }

  private void recover(boolean calm) {
    if (after.isEmpty()) {
      from.routers().set(true);
    }
    if (after.isEmpty() && !calm && random.nextInt(3) == 0) {
      note(Event.ROLLBACK);
      hasRouters = false;
      state = State.ROLLING_BACK;
    } else {
      note(Event.RETRY);
      state = State.WAITING_FOR_NODES;
    }
  }

  /** Restarts the processes that have ended, and lets released nodes run. */
  private void supervise() throws IOException {
    sources.forEach(SimulatedSource::supervise);
    cutover.ifPresent(SimulatedCutover::supervise);
    released.forEach(SimulatedSource::supervise);
    for (SimulatedTarget target : List.copyOf(waiting)) {
      if (target.loaded().isPresent() && !target.disk().hasFailed()) {
        run(target);
      }
    }
    for (SimulatedTarget target : waiting) {
      if (target.supervise()) {
        note(Event.NEW_NODE_FAILS);
        after.ifPresent(plan -> plan.restart(target.node()));
      }
    }
  }

  private void run(SimulatedTarget target) throws IOException {
    PhysicalNode node = target.node();
    SimulatedPlan plan =
        after.orElseThrow(() -> new AssertionError(node.name() + " runs before the commit"));
    MemoryWal wal;
    try {
      wal = new MemoryWal(next, node, target.disk());
    } catch (PowerFailure failure) {
      return;
    }
    wal.startWith(target.loaded().orElseThrow());
    add(newRows, node, wal.rows());
    plan.start(node, wal);
    waiting.remove(target);
    released.add(
        new SimulatedSource(
            scheduler, target.port(), network, plan, node, any -> disturbed = true, random));
    if (waiting.isEmpty()) {
      enter(Phase.RELEASED);
      // A relation that the next program adds starts with its init rows.
      boolean hasSameRelations =
          DurableSchema.of(from.placement()).relations().equals(DurableSchema.of(next).relations());
      if (mistake != Mistake.ONE_LEFT_OUT
          && resize.isEmpty()
          && conversion.cloned().isEmpty()
          && hasSameRelations) {
        assertEquals(oldRows, newRows, "the new nodes must have the old nodes' last rows");
      }
    } else if (phase == Phase.AFTER_COMMIT) {
      enter(Phase.BETWEEN_RELEASES);
    }
  }

  /** Chooses the faults of an attempt. The bounds are roughly the lengths of the phases. */
  private void planFaults() {
    int nodes = sources.size() + targetNames.size();
    planFault(Phase.BULK_COPY, 7, 36 * nodes);
    planFault(Phase.DELTAS, 7, 14 * nodes);
    planFault(Phase.LAST_DELTA, 4, (cutover.isPresent() ? 40 : 12) * nodes);
    planFault(Phase.BEFORE_COMMIT, 3, 1);
    planFault(Phase.AFTER_COMMIT, 2, 3);
    planFault(Phase.BETWEEN_RELEASES, 2, 3 * targetNames.size());
  }

  private void planFault(Phase in, int oneIn, int stepsMax) {
    if (random.nextInt(oneIn) == 0) {
      faults.add(new Fault(any(FAULTS), in, random.nextInt(stepsMax)));
    }
  }

  private void injectFaults() {
    for (Fault fault : List.copyOf(faults)) {
      if (state == State.RUNNING && fault.phase() == phase && fault.steps() <= stepsInPhase) {
        faults.remove(fault);
        inject(fault.event());
      }
    }
    stepsInPhase++;
  }

  private void inject(Event fault) {
    // The power fails now, or in the middle of a later disk operation.
    int calls = random.nextBoolean() ? 0 : 1 + random.nextInt(CALLS_MAX);
    switch (fault) {
      case COORDINATOR_DIES -> {
        note(fault);
        coordinator.kill(random.nextBoolean());
        state = State.FAILED;
      }
      case COORDINATOR_STALLS -> {
        note(fault);
        coordinator.suspend(STALL_NANOS);
      }
      case COORDINATOR_IS_DEPOSED -> {
        if (cutover.isPresent() && (phase == Phase.LAST_DELTA || phase == Phase.BEFORE_COMMIT)) {
          note(fault);
          coordinator.suspend(random.nextLong(STALL_NANOS));
          coordinator = scheduler.process();
          state = State.FAILED;
        }
      }
      case NEW_NODE_FAILS -> {
        List<SimulatedTarget> failing = random.nextInt(4) == 0 ? waiting : List.of(any(waiting));
        failing.forEach(target -> target.disk().failAt(calls));
      }
      case OLD_NODE_FAILS -> from.log(any(from.logged())).disk().failAt(calls);
      default -> throw new IllegalArgumentException(fault + " is not a fault");
    }
  }

  private void enter(Phase entered) {
    phase = entered;
    stepsInPhase = 0;
  }

  private void note(Event event) {
    disturbed |=
        FAULTS.contains(event)
            || event == Event.FENCED_NODE_FAILS
            || event == Event.COMMIT_TIMES_OUT;
    events.add(event, phase);
  }

  private <T> T any(List<T> choice) {
    return choice.get(random.nextInt(choice.size()));
  }

  @Override
  public void close() {
    scheduler.close();
    from.routers().resume();
  }

  @Override
  public String toString() {
    return state + " in " + phase + ", last failure: " + lastFailure;
  }
}

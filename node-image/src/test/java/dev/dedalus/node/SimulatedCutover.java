package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.cutover.ControlGroup;
import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.NextRouters;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.cutover.Commands;
import dev.dedalus.cutover.ControlServer;
import dev.dedalus.cutover.Fence;
import dev.dedalus.cutover.NodeCommands;
import dev.dedalus.cutover.RouterCommands;
import dev.dedalus.node.MigrationEvents.Event;
import dev.dedalus.node.SimulatedMigration.Mistake;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.transfer.SimulatedPort;
import dev.dedalus.transfer.SimulatedScheduler;
import dev.dedalus.transfer.SimulatedScheduler.SimulatedProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The product's {@link CutoverAttempt} and control ports, around a model of the protocol's status.
 * Writes of the status are conditional, and a commit can time out before or after it takes effect.
 */
final class SimulatedCutover {
  private static final NextRouters SUCCESSORS = new NextRouters("next", List.of("router:1"));
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SimulatedPlan plan;
  private final SimulatedScheduler scheduler;
  private final Mistake mistake;
  private final Consumer<Event> events;
  private final SplittableRandom random;
  private final List<ControlPort> ports = new ArrayList<>();
  private final Map<String, Endpoint> nodes = new TreeMap<>();
  private final Map<String, Endpoint> routers = new TreeMap<>();

  /** Counts the writes of the status, like a resource version. */
  private int version;

  private long attempt;
  private boolean hasCommitted;

  SimulatedCutover(
      SimulatedPlan plan,
      SimulatedScheduler scheduler,
      Mistake mistake,
      Consumer<Event> events,
      SplittableRandom random) {
    this.plan = plan;
    this.scheduler = scheduler;
    this.mistake = mistake;
    this.events = events;
    this.random = random;
    for (PhysicalNode node : plan.placement().nodes()) {
      ports.add(new ControlPort(node));
    }
    if (mistake == Mistake.FORGETFUL_FENCE) {
      plan.logged().forEach(node -> plan.log(node).forgetFences());
    }
    routers.put("router-0", serve(scheduler.process(), RouterCommands.of(plan.routers())));
    if (mistake != Mistake.NONE || random.nextBoolean()) {
      events.accept(Event.ROUTER_LEFT_OUT);
      routers.put("router-1", new SimulatedPort(scheduler));
      plan.routers().leaveOneOut();
    }
  }

  private SimulatedPort serve(SimulatedProcess process, Supplier<Commands> commands) {
    return serve(new SimulatedPort(scheduler), process, commands);
  }

  private static SimulatedPort serve(
      SimulatedPort port, SimulatedProcess process, Supplier<Commands> commands) {
    var listener = port.listen(process);
    process.start(() -> ControlServer.serve(listener, commands, process));
    return port;
  }

  /** The control port of a node, for as long as the node has power. */
  private final class ControlPort implements NodeCommands.Node {
    private final PhysicalNode node;
    private final SimulatedPort port = new SimulatedPort(scheduler);
    private Optional<SimulatedProcess> process = Optional.empty();
    private Fence fence;

    ControlPort(PhysicalNode node) {
      this.node = node;
      this.fence = plan.fence(node);
      nodes.put(node.name(), port);
      supervise();
    }

    /** Each incarnation of a node has a fence object of its own. */
    void supervise() {
      if (process.isPresent() && (plan.isDown(node) || !plan.fence(node).equals(fence))) {
        events.accept(fence.isRaised() ? Event.FENCED_NODE_FAILS : Event.OLD_NODE_FAILS);
        process.get().kill(random.nextBoolean());
        process = Optional.empty();
      }
      if (process.isEmpty() && !plan.isDown(node)) {
        fence = plan.fence(node);
        process = Optional.of(scheduler.process());
        var _ = serve(port, process.get(), () -> new NodeCommands(() -> Optional.of(this)));
      }
    }

    @Override
    public Fence fence() {
      return fence;
    }

    @Override
    public Future<?> fenceChanged() {
      return CompletableFuture.completedFuture(fence);
    }
  }

  void supervise() {
    ports.forEach(ControlPort::supervise);
  }

  /**
   * Runs an attempt.
   *
   * @param calm whether the commit must not time out
   * @param beforeCommit lets time pass while the nodes are fenced
   * @param commit makes the new plan the active one
   */
  void run(PreCopyTransfer transfer, boolean calm, Runnable beforeCommit, Runnable commit)
      throws IOException {
    try (CutoverAttempt cutover = CutoverAttempt.connect(nodes, routers, SUCCESSORS, scheduler)) {
      Journal journal = new Journal(calm, beforeCommit, commit);
      long start = scheduler.nanos();
      try {
        cutover.run(
            cutover.attemptAfter(attempt), transfer, journal, new Timeline(scheduler::nanos));
      } catch (IOException failed) {
        requireBrief(start);
        throw failed;
      }
      requireBrief(start);
    }
  }

  /** An attempt blocks the reconciles of its protocol. */
  private void requireBrief(long startNanos) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(scheduler.nanos() - startNanos);
    assertTrue(seconds <= 30, "the attempt took " + seconds + " s");
  }

  /** Aborts the running attempt, if any, as the next reconcile of any operator does. */
  void abort() {
    version++;
  }

  /** Does what the reconciles after an interrupted attempt do to the old plan. */
  void recover() throws IOException {
    if (hasCommitted) {
      CutoverAttempt.forward(routers, SUCCESSORS, scheduler);
      return;
    }
    while (attempt > 0) {
      try {
        ControlGroup.lift(nodes, attempt, scheduler);
        return;
      } catch (IOException down) {
        scheduler.sleep(RETRY_NANOS);
      }
    }
  }

  private final class Journal implements CutoverAttempt.Journal {
    private final boolean calm;
    private final Runnable beforeCommit;
    private final Runnable commit;
    private int known = version;

    Journal(boolean calm, Runnable beforeCommit, Runnable commit) {
      this.calm = calm;
      this.beforeCommit = beforeCommit;
      this.commit = commit;
    }

    private void write() throws IOException {
      scheduler.preempt();
      if (known != version) {
        throw new IOException("the status has changed");
      }
      known = ++version;
    }

    @Override
    public void begin(long number) throws IOException {
      write();
      attempt = number;
    }

    @Override
    public void commit() throws IOException {
      beforeCommit.run();
      boolean timesOut =
          mistake == Mistake.ROLLBACK_AFTER_COMMIT || (!calm && random.nextInt(4) == 0);
      if (!timesOut || random.nextBoolean()) {
        write();
        hasCommitted = true;
        commit.run();
      }
      if (timesOut) {
        known -= hasCommitted ? 1 : 0;
        events.accept(Event.COMMIT_TIMES_OUT);
        throw new IOException("the commit has timed out");
      }
    }

    @Override
    public void abort() throws IOException {
      if (mistake != Mistake.ROLLBACK_AFTER_COMMIT) {
        write();
      }
    }
  }
}

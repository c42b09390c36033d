package dev.dedalus.node;

import dev.dedalus.cutover.Fence;
import dev.dedalus.cutover.NodeCommands;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.gate.OutboxMismatchException;
import dev.dedalus.health.Log;
import dev.dedalus.health.Metric;
import dev.dedalus.health.ThreadWatchdog;
import dev.dedalus.node.flow.ArrivalThrottle;
import dev.dedalus.node.flow.PacedTransport;
import dev.dedalus.progress.ProgressMonitor;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageGuard;
import dev.dedalus.storage.StorageRole;
import dev.dedalus.timer.Clock;
import dev.dedalus.timer.PauseAwareClock;
import dev.dedalus.transfer.PausableNode;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.LinkProbe;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.transport.Receiver;
import dev.dedalus.transport.RepairOutput;
import dev.dedalus.transport.RepairRequest;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.DurableRowSource;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running node: the network, the health server, and the event loop that drives the {@link
 * StepLoop}. One thread reads from the network, runs steps and sends messages. A second thread
 * serves the health port. Both sleep while nothing arrives and no timer is due.
 */
public final class NodeProcess implements Receiver, NodeCommands.Node, AutoCloseable {
  private static final int PUBLISH_MILLIS = 500;
  private static final int STOP_MILLIS_MAX = 500;

  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("node", true), NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final PauseAwareClock clock = new PauseAwareClock(Clock.SYSTEM);
  private final CompletableFuture<Throwable> failed = new CompletableFuture<>();
  private final PeerNetwork network;
  private final PacedTransport paced;
  private final ArrivalThrottle throttle;
  private final NodeHost host;
  private final int healthPort;
  private final Future<?> watching;
  private final NodeSettings settings;
  private final RuleExecutorFactory executors;
  private final NetworkMessageSender sender;
  private final NodeCounters counters;
  private final DurabilityBarrier barrier;
  private final Set<String> throughGate;
  private final InboundRowSink arriving;
  private final Optional<NodeWal> wal;

  /** Present at a gate that copies drain. */
  private final Optional<DrainingNode> draining;

  private final QuotaMonitor quota;
  private final FailedSteps failures;

  /** Null while a new incarnation loads its state, so that the heap never holds the state twice. */
  private volatile @Nullable StepLoop stepLoop;

  private final NodeReadiness readiness;
  private final StorageGuard guard;
  private final RecoveryProgress recovery;
  private final NodeRepair repair;
  private final ProgressMonitor progress;
  private boolean running;
  private boolean passPlanned;
  private boolean publishPlanned;
  private @Nullable Future<?> timer;

  /** Starts a node like {@link #start}, in a process that may start it again. */
  NodeProcess(NodeSettings settings, Optional<NodeWal> kept, NodeHost host, Log log)
      throws IOException {
    this.host = host;
    this.settings = settings;
    this.wal = kept;
    this.barrier = kept.<DurabilityBarrier>map(one -> one).orElse(DurabilityBarrier.NOTHING);
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    counters = new NodeCounters(registry, log::warn);
    quota = new QuotaMonitor(kept.map(NodeWal::log), settings, registry, log);
    kept.ifPresent(one -> one.attach(loop, this::planPass, this::fail));
    draining =
        kept.filter(_ -> settings.placement().drainedGateAt(settings.node().part()).isPresent())
            .map(own -> new DrainingNode(own, loop, this::stepLoop, this::planPass));
    WireRelations relations = new WireRelations(settings.placement(), settings.shards());
    Optional<NodeStorage> storage = kept.flatMap(NodeWal::storage);
    StorageRole role = StorageRole.of(settings.placement(), settings.node(), settings.routers());
    guard = new StorageGuard(role, storage, log::info, this::fail);
    storage.ifPresent(own -> StorageMetrics.register(registry, own::status));
    network = new PeerNetwork(loop, settings.network(), relations, this, guard, registry, log);
    paced = new PacedTransport(network, loop, this::planPass);
    failures = new FailedSteps(settings.shards(), network, loop, counters, this::planPass);
    throttle = new ArrivalThrottle(network, loop, this::stepLoop);
    sender = new NetworkMessageSender(settings, relations, paced, this::arrived, counters);
    throughGate = settings.throughGate();
    arriving = new InboundRowSink(relations, throughGate, this::planPass);
    readiness = new NodeReadiness(settings.placement(), settings.node(), Clock.SYSTEM);
    repair = new NodeRepair(settings, kept, guard, network, loop, this::stepLoop, log);
    progress = new ProgressMonitor(settings.placement(), settings.node(), System.getenv(), log);
    Metric.NODE_STALLED.gauge(registry, () -> progress.status().problem().isPresent() ? 1 : 0);
    Metric.NODE_READY.gauge(registry, () -> waitsFor().isEmpty() ? 1 : 0);
    readiness.register(registry);
    recovery = new RecoveryProgress(settings, guard, network, readiness, barrier);
    executors = new RuleExecutorFactory(settings, relations, paced, counters, barrier, log::warn);
    executors.watch(quota);
    if (kept.flatMap(NodeWal::migration).isPresent()) {
      network.setLoading(true);
      network.listen();
      host.listening().accept(network);
    }
    if (kept.isPresent()) {
      TrialStart.runIfMigrating(kept.get(), settings.epoch(), executors, quota);
    }
    stepLoop = begin(settings.epoch(), StartingRows.atStart(wal));
    kept.ifPresent(one -> one.reportOffsets(guard::durable));
    Thread thread = CompletableFuture.supplyAsync(Thread::currentThread, loop).join();
    ThreadWatchdog watchdog = ThreadWatchdog.of(thread, loop);
    counters.registerProcess(registry, thread, kept);
    healthPort =
        host.health()
            .beginPhase(
                new HealthPort.Answers(
                    () -> watchdog.isAlive() || kept.filter(NodeWal::blocksNode).isPresent(),
                    () -> fence().waitsFor().or(barrier::waitsFor).or(this::waitsFor),
                    () -> guard.status().map(quota::addTo),
                    new LinkProbe(network, loop)
                        .addTo(() -> fence().progress().orElseGet(progress::status)),
                    registry::scrape));
    Runnable checkStep =
        () -> Optional.ofNullable(stepLoop).ifPresent(on -> on.checkStep(progress));
    watching = host.health().watch(watchdog, thread, checkStep, log);
    network.listen();
    network.setLoading(false);
  }

  /** Starts a node without a WAL. */
  public static NodeProcess start(NodeSettings settings, Log log) throws IOException {
    return start(settings, Optional.empty(), log);
  }

  /**
   * Recovers the durable state and binds the ports. No step runs before {@link #run}.
   *
   * @param kept the node's WAL, or empty if it has none
   * @param log receives log messages
   * @throws IOException if a port is in use, or the WAL cannot be read
   * @throws StepException if the constant relations have too many rows
   */
  public static NodeProcess start(NodeSettings settings, Optional<NodeWal> kept, Log log)
      throws IOException {
    return new NodeProcess(settings, kept, NodeHost.of(settings), log);
  }

  private StepLoop begin(Epoch life, DurableRowSource rows) throws IOException {
    executors.recovering(recovery.startLife());
    executors.failed(failures.failedShard());
    List<RuleExecutor> shards = readiness.startLife(executors.start(life, rows));
    return StepLoop.of(
        settings, life, shards, executors.gateRows(), sender, clock, counters, barrier);
  }

  /** Returns the node as a source of copies, or empty if it has no WAL. */
  Optional<PausableNode> pausable() {
    return wal.map(
        own -> (draining.isPresent() ? draining.get() : own).withReadiness(this::waitsFor));
  }

  private Optional<String> waitsFor() {
    return recovery.waitsFor(
        progress.status().problem().or(readiness::waitsFor).or(repair::waitsFor));
  }

  private StepLoop stepLoop() {
    return Objects.requireNonNull(stepLoop, "the node could not recover its state");
  }

  /** Returns the peer port. */
  public int port() {
    return network.port();
  }

  /** Returns the port of the health server. */
  public int healthPort() {
    return healthPort;
  }

  /**
   * Returns a future that completes when the node must exit: a step failed beyond recovery, a WAL
   * write failed, a newer process superseded the node, or an internal error occurred.
   */
  public CompletableFuture<Throwable> failed() {
    return failed;
  }

  /** Supplies the peer addresses. The node runs its first step as soon as it can. */
  public void run(AddressBook addresses) {
    quota.start();
    loop.execute(() -> {
      network.addresses(addresses);
      running = true;
      readiness.reachable();
      repair.start(addresses, this::repaired, this::fail);
      pass();
    });
  }

  /** No step has run yet, so the node can load the copied rows without a new epoch. */
  private void repaired() {
    try {
      if (running && wal.isPresent()) {
        if (!wal.get().awaitWrites()) {
          throw new IOException("the repaired WAL cannot be read while a write is stalled");
        }
        stepLoop = null;
        arriving.detach();
        stepLoop = begin(network.life(), wal.get()::replay);
        planPass();
      }
    } catch (Throwable stopping) {
      fail(stopping);
    }
  }

  @Override
  public void repairRequested(RepairRequest request, RepairOutput out) {
    repair.requested(request, out);
  }

  @Override
  public void arrived(String from, WireMessage message) {
    if (repair.isPending()) {
      // To its peers, the node is still down.
      network.taken();
      network.flush();
      return;
    }
    Fact fact = new Fact(message.relation().name(), message.row());
    if (throughGate.contains(fact.relation())) {
      stepLoop().cameThroughGate(from, fact);
      planPass();
    } else {
      arrived(fact, message.shard());
    }
  }

  @Override
  public Optional<RowSink> rows(String from) {
    if (repair.isPending()) {
      return Optional.empty();
    }
    throttle.arriving(from);
    return stepLoop()
        .rows()
        .map(rows -> arriving.to(rows, fact -> stepLoop().cameThroughGate(from, fact)));
  }

  @Override
  public Optional<QuotaGrant> quotaQueried(String router, QuotaQuery query) {
    return quota.grant(stepLoop(), router, query);
  }

  @Override
  public Fence fence() {
    return host.fence();
  }

  @Override
  public Future<?> fenceChanged() {
    return loop.submit(() -> {
      network.hold(fence().isRaised() || failures.isBackingOff());
      planPass();
    });
  }

  @Override
  public void resumed() {
    planPass();
  }

  @Override
  public void startedAgain() {
    paced.clear();
    if (!running && wal.flatMap(NodeWal::migration).isPresent()) {
      fail(new SupersededException("its restart group has changed before the migration's cutover"));
      return;
    }
    barrier.startLife(network.life().startMillis());
    try {
      DurableRowSource rows =
          StartingRows.after(this::stepLoop, wal, failures.failedShard().isPresent());
      stepLoop = null;
      arriving.detach();
      stepLoop = begin(network.life(), rows);
    } catch (IOException reason) {
      fail(reason);
    }
  }

  @Override
  public void outlived(String sentence) {
    failed.complete(new SupersededException(sentence));
  }

  private void arrived(Fact fact, int shard) {
    stepLoop().arrived(shard, fact);
    planPass();
  }

  @Override
  public void peerWorking(String peer) {
    if (running && !repair.isPending()) {
      settings.workingSignals(peer, this::arrived);
    }
  }

  private void planPass() {
    if (running && !passPlanned) {
      passPlanned = true;
      loop.execute(this::pass);
    }
  }

  private void pass() {
    passPlanned = false;
    if (running) {
      paced.drain();
    }
    if (fence().isRaised()) {
      network.hold(true);
      if (draining.isEmpty()) {
        return;
      }
    }
    if (!running || failures.isBackingOff() || repair.isPending()) {
      return;
    }
    try {
      recovery.update();
      if (running) {
        runPass();
      }
    } catch (Throwable stopping) {
      fail(stopping);
    }
  }

  private void runPass() throws IOException {
    replayIfPending();
    draining.ifPresent(copies -> stepLoop().setMode(copies.mode(fence().isRaised())));
    try {
      // A recovery from a lost disk ends only when no change is waiting for the WAL.
      if (guard.isReady() ? stepLoop().passOrOverlap() : stepLoop().pass()) {
        planPass();
      }
    } catch (OutboxMismatchException lost) {
      guard.rolledBack(String.valueOf(lost.getMessage()));
      return;
    } catch (StepException | FunctionException reason) {
      // Without a WAL the state is lost, and a failed first step would only fail again.
      if (wal.isEmpty() || !stepLoop().hasStarted()) {
        throw reason;
      }
      recover(reason);
      return;
    }
    draining.ifPresent(DrainingNode::afterPass);
    progress.checkGroup(stepLoop().silentPeer());
    quota.measureIfDue(stepLoop());
    stepLoop().checkLogs(progress);
    recovery.update();
    throttle.update();
    planTimer();
    planPublish();
  }

  private void replayIfPending() throws IOException {
    StepLoop.PendingReplay replay = stepLoop().pendingReplay().orElse(null);
    if (replay != null) {
      NodeWal own = wal.orElseThrow();
      stepLoop = null;
      arriving.detach();
      own.writeBlocking(
          changes -> replay.gate().replay(own.schema().orElseThrow(), own::replay, changes));
      stepLoop = begin(network.life(), own::replay);
      replay.continueIn(stepLoop());
    }
  }

  private void recover(RuntimeException reason) {
    int shard = stepLoop().failedShard();
    progress.failed(shard, reason);
    failures.restart(shard, reason);
    if (running) {
      failures.backOff(shard, stepLoop(), clock.nanos());
    }
  }

  private void fail(Throwable stopping) {
    running = false;
    failed.complete(stopping);
  }

  private void planTimer() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
    var left = stepLoop().nanosLeft();
    clock.sleeps(left.orElse(Long.MAX_VALUE));
    if (left.isPresent() && !paced.isBlocked() && !barrier.isWriting()) {
      timer = loop.schedule(this::pass, left.getAsLong(), TimeUnit.NANOSECONDS);
    }
  }

  private void planPublish() {
    if (!publishPlanned) {
      publishPlanned = true;
      var _ =
          loop.schedule(
              () -> {
                publishPlanned = false;
                stepLoop().publish();
                network.reportPosition();
                quota.measure(stepLoop());
                barrier.rest();
              },
              PUBLISH_MILLIS,
              TimeUnit.MILLISECONDS);
    }
  }

  /** Advances an orderly stop, and tells whether the node may close ({@link StepLoop#tryStop}). */
  Future<Boolean> tryStop() {
    readiness.stopping();
    return loop.submit(() -> {
      planPass();
      boolean idle =
          !running || failures.isBackingOff() || repair.isPending() || fence().isRaised();
      return idle || !settings.placement().announcesStop(settings.node()) || stepLoop().tryStop();
    });
  }

  /** Waits until this closed node has released its ports and its directory. */
  public void awaitClosed() {
    group.terminationFuture().awaitUninterruptibly();
    wal.ifPresent(NodeWal::awaitClosed);
    // The next start loads its own state, and a lingering thread may still refer to this object.
    stepLoop = null;
    arriving.detach();
  }

  /**
   * Shuts the node down. Stops processing arrivals, waits until the connected peers have the last
   * step's messages ({@link PeerNetwork#settle}), closes all connections and stops the threads.
   */
  @Override
  public void close() {
    readiness.stopping();
    repair.close();
    if (loop.submit(() -> running = false).awaitUninterruptibly(STOP_MILLIS_MAX)) {
      network.settle().join();
    }
    network.close();
    quota.close();
    barrier.close();
    watching.cancel(false);
    host.releaseHealth().run();
    group
        .shutdownGracefully(0, STOP_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(STOP_MILLIS_MAX);
  }
}

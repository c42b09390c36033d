package dev.dedalus.admin.cutover;

import dev.dedalus.admin.cutover.Timeline.Stage;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One attempt to cut over from the old plan to the new one: hold, fence, copy the last changes,
 * commit, release. Decision 58 has the safety argument.
 *
 * <p>The fences are lifted only if the attempt can never commit: this object has not tried to
 * commit it and no longer will, or {@link Journal#abort} has succeeded.
 */
public final class CutoverAttempt implements AutoCloseable {
  /** The longest time from the hold to the commit, after which the attempt is rolled back. */
  public static final Duration PAUSE_MAX = Duration.ofSeconds(15);

  /** The times from the start of an attempt by which it must hold, decide and end. */
  private static final Duration HOLD_LATEST = Duration.ofSeconds(10);

  private static final Duration DECISION_LATEST = Duration.ofSeconds(20);
  private static final Duration END_LATEST = Duration.ofSeconds(28);

  /** How long the replicas may disagree. It is below the default timeout of a request. */
  static final Duration AGREEMENT_MAX = Duration.ofSeconds(8);

  private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(30);

  /** A router that does not confirm the hold in this time delays the cutover no further. */
  private static final Duration HOLD_TIMEOUT = Duration.ofMillis(500);

  private static final Duration ROUTER_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration WATCH_INTERVAL = Duration.ofMillis(100);

  private final Map<String, Endpoint> nodeEndpoints;
  private final ControlGroup nodes;
  private final ControlGroup routers;
  private final Scheduler scheduler;

  /** Set by whichever comes first: the decision to commit, or the decision never to commit. */
  private final AtomicBoolean isDecided = new AtomicBoolean();

  private volatile boolean isOver;
  private long startNanos;

  /** The time from the start at which the attempt is rolled back unless it has been decided. */
  private volatile long decisionNanos = DECISION_LATEST.toNanos();

  /** The durable record of the attempts, which decides which plan is the active one. */
  public interface Journal {
    /** Records that an attempt has begun, so that a successor of this process can abort it. */
    void begin(long attempt) throws IOException;

    /** Makes the new plan the active one, unless the attempt has been aborted. */
    void commit() throws IOException;

    /** Returns only if the attempt has not committed and never can, even by a delayed write. */
    void abort() throws IOException;
  }

  private CutoverAttempt(
      Map<String, Endpoint> nodeEndpoints,
      ControlGroup nodes,
      ControlGroup routers,
      Scheduler scheduler) {
    this.nodeEndpoints = Map.copyOf(nodeEndpoints);
    this.nodes = nodes;
    this.routers = routers;
    this.scheduler = scheduler;
  }

  /**
   * Opens all connections that the cutover needs, including those from the old routers to the new
   * ones. A router that is unreachable is left out.
   *
   * @param nodes the control port of every old node, with a WAL or without
   * @param routers the control port of every old router
   * @throws IOException if a node is unreachable, or a router cannot reach the new routers
   */
  public static CutoverAttempt connect(
      Map<String, Endpoint> nodes,
      Map<String, Endpoint> routers,
      NextRouters successors,
      Scheduler scheduler)
      throws IOException {
    ControlGroup routerGroup = ControlGroup.connect(routers, scheduler);
    CutoverAttempt cutover =
        new CutoverAttempt(nodes, ControlGroup.connect(nodes, scheduler), routerGroup, scheduler);
    try {
      cutover.nodes.requireAll();
      cutover.routers.require(successors.command());
      return cutover;
    } catch (IOException failed) {
      cutover.close();
      throw failed;
    }
  }

  /**
   * Tells old routers to forward their requests, after another process has committed.
   *
   * @throws IOException if a router that is reachable cannot do so
   */
  public static void forward(
      Map<String, Endpoint> routers, NextRouters successors, Scheduler scheduler)
      throws IOException {
    try (ControlGroup group = ControlGroup.connect(routers, scheduler)) {
      List<IOException> failures = group.send(successors.command(), ROUTER_TIMEOUT);
      group.require(ControlProtocol.FORWARD);
      ControlGroup.throwFirst(failures);
    }
  }

  /** Returns a number for this attempt that exceeds the recorded one and all that nodes know. */
  public long attemptAfter(long recorded) {
    return Math.max(recorded, nodes.highestAttempt()) + 1;
  }

  /**
   * Runs the attempt. The journal tells whether it has committed.
   *
   * @param transfer has finished its bulk copy
   * @throws IOException if a step has failed. Before the commit, the caller must repeat {@link
   *     ControlGroup#lift} once the journal has aborted the attempt. After it, the caller must
   *     release the new nodes and call {@link #forward}.
   */
  public void run(long attempt, PreCopyTransfer transfer, Journal journal, Timeline timeline)
      throws IOException {
    startNanos = scheduler.nanos();
    journal.begin(attempt);
    ControlGroup.throwFirst(
        scheduler.failures(
            List.of(
                () -> watch(attempt, transfer),
                () -> {
                  try {
                    return complete(attempt, transfer, journal, timeline);
                  } finally {
                    isOver = true;
                  }
                })));
  }

  private long elapsedNanos() {
    return scheduler.nanos() - startNanos;
  }

  /** Ends a copy or a release that hangs, for example because the host of a new node has failed. */
  private boolean watch(long attempt, PreCopyTransfer transfer) throws IOException {
    while (!isDecided.get() && elapsedNanos() < decisionNanos) {
      scheduler.sleep(WATCH_INTERVAL.toNanos());
    }
    if (!isDecided.getAndSet(true)) {
      IOException late =
          new IOException(
              "the last changes were not copied within "
                  + Duration.ofNanos(decisionNanos).toSeconds()
                  + " s of the start of the cutover");
      rollBack(attempt, late);
      transfer.close();
      throw late;
    }
    while (!isOver && elapsedNanos() < END_LATEST.toNanos()) {
      scheduler.sleep(WATCH_INTERVAL.toNanos());
    }
    if (!isOver) {
      transfer.close();
    }
    return true;
  }

  private boolean complete(
      long attempt, PreCopyTransfer transfer, Journal journal, Timeline timeline)
      throws IOException {
    try {
      hold(transfer, timeline);
      copyFenced(attempt, transfer, timeline);
    } catch (IOException | RuntimeException failed) {
      if (!isDecided.getAndSet(true)) {
        rollBack(attempt, failed);
      }
      throw failed;
    }
    if (isDecided.getAndSet(true)) {
      return false;
    }
    commit(attempt, journal);
    timeline.end(Stage.Committing);
    release(transfer, timeline);
    return true;
  }

  /** Copies one more round while clients are served, and then holds their requests. */
  private void hold(PreCopyTransfer transfer, Timeline timeline) throws IOException {
    transfer.transferDelta();
    timeline.end(Stage.CatchingUp);
    if (elapsedNanos() > HOLD_LATEST.toNanos()) {
      throw new IOException(
          "a round of changes took more than "
              + HOLD_LATEST.toSeconds()
              + " s, which is too long to hold requests");
    }
    long holdMillis = PAUSE_MAX.plus(ROUTER_TIMEOUT).toMillis();
    var _ = routers.send(ControlProtocol.HOLD + " " + holdMillis, HOLD_TIMEOUT);
    timeline.end(Stage.Holding);
    decisionNanos = Math.min(DECISION_LATEST.toNanos(), elapsedNanos() + PAUSE_MAX.toNanos());
  }

  /** Repeats the fence and the copy until the fenced copies allow the change. */
  private void copyFenced(long attempt, PreCopyTransfer transfer, Timeline timeline)
      throws IOException {
    long from = scheduler.nanos();
    for (int round = 1; ; round++) {
      FenceId fence = new FenceId(attempt, round);
      nodes.require(ControlProtocol.FENCE + " " + fence.text());
      timeline.end(Stage.Fencing);
      transfer.transferDelta();
      timeline.end(Stage.CopyingChanges);
      Optional<String> obstacle = transfer.obstacle();
      if (obstacle.isEmpty()) {
        return;
      }
      if (scheduler.nanos() - from > AGREEMENT_MAX.toNanos()) {
        throw transfer.postponed(AGREEMENT_MAX, obstacle.get());
      }
      nodes.require(ControlProtocol.LIFT + " " + fence.text());
      scheduler.sleep(BETWEEN_ROUNDS.toNanos());
    }
  }

  private void commit(long attempt, Journal journal) throws IOException {
    try {
      journal.commit();
    } catch (IOException failed) {
      try {
        journal.abort();
      } catch (IOException undecided) {
        throw new IOException(
            "the outcome of the commit is unknown: " + Causes.describe(failed), undecided);
      }
      rollBack(attempt, failed);
      throw failed;
    }
  }

  /** A failure to release a node does not hold back the routers: a majority may be running. */
  private void release(PreCopyTransfer transfer, Timeline timeline) throws IOException {
    List<IOException> failures =
        scheduler.failures(
            List.of(
                () -> {
                  transfer.release();
                  timeline.end(Stage.Releasing);
                  return true;
                },
                () -> routers.send(ControlProtocol.FORWARD, routerTimeout())));
    ControlGroup.throwFirst(failures);
    var _ = routers.send(ControlProtocol.AWAIT, routerTimeout());
    timeline.end(Stage.Answering);
  }

  private Duration routerTimeout() {
    long left = END_LATEST.toNanos() - elapsedNanos();
    return Duration.ofNanos(Math.clamp(left, HOLD_TIMEOUT.toNanos(), ROUTER_TIMEOUT.toNanos()));
  }

  /** Uses new connections to the nodes, because a command may hang on the open ones. */
  private void rollBack(long attempt, Exception cause) {
    scheduler
        .failures(
            List.of(
                () -> {
                  ControlGroup.lift(nodeEndpoints, attempt, scheduler);
                  return true;
                },
                () -> routers.send(ControlProtocol.RESUME, HOLD_TIMEOUT)))
        .forEach(cause::addSuppressed);
  }

  /** Closes the connections, which ends a hold and leaves the fences as they are. */
  @Override
  public void close() {
    routers.close();
    nodes.close();
  }
}

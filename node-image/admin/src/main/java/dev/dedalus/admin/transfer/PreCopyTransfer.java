package dev.dedalus.admin.transfer;

import dev.dedalus.plan.PaxosResize;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.value.Value.NodeValue;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Transfers state from running nodes to waiting nodes with a bulk copy followed by deltas, so that
 * the pause at cut-over is short regardless of the number of rows.
 */
public final class PreCopyTransfer implements Closeable {
  private static final int PASSES_MAX = 5;
  private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** How long a change of the program waits for lagging nodes while clients are served. */
  private static final Duration LAG_MAX = Duration.ofMinutes(2);

  private static final Duration LAG_PAUSE = Duration.ofSeconds(1);

  private final RestoreCoordinator coordinator;
  private final Optional<PaxosResize> resize;
  private final List<ReplicatedLog> logs;
  private final List<RestoreTargets> parts = new CopyOnWriteArrayList<>();
  private volatile Optional<ConsistentSnapshot> copies = Optional.empty();
  private Optional<ResizeGuard> guard = Optional.empty();
  private ReplicaPositions positions = new ReplicaPositions(List.of(), List.of());

  /**
   * How far a transfer has come. A file counts once for each target node that receives it, in the
   * bulk copy and in every delta.
   *
   * @param totalBytes the size of the files that the source nodes have written so far
   * @param relayedBytes all bytes that the coordinator itself has read from the source nodes
   */
  public record Progress(long copiedBytes, long totalBytes, long relayedBytes) {}

  /**
   * Prepares a transfer to the target nodes of a coordinator that has not started yet.
   *
   * @param resize the change of the numbers of logical nodes, if any
   * @param logs the logs whose replicas must be at one position, because the rules change
   */
  public PreCopyTransfer(
      RestoreCoordinator coordinator, Optional<PaxosResize> resize, List<ReplicatedLog> logs) {
    this.logs = List.copyOf(logs);
    this.coordinator = coordinator;
    this.resize = resize;
  }

  /**
   * Performs the bulk copy. Returns when all target nodes have loaded their rows, without starting
   * them.
   *
   * @param nodes the logical node and shards of each source node, by physical name
   * @param endpoints the state transfer port of each source node
   * @throws IOException if a node is unreachable, or the rows do not fit the new program
   */
  public void begin(SortedMap<String, ShardHost> nodes, Map<String, Endpoint> endpoints)
      throws IOException {
    Optional<String> cloned = coordinator.conversion().cloned();
    if (cloned.isPresent()
        && logs.stream().noneMatch(log -> log.component().equals(cloned.get()))) {
      throw new IOException(
          "the number of nodes cannot change, because their log positions are unknown");
    }
    coordinator.awaitAll();
    guard = resize.map(change -> new ResizeGuard(change, nodes, coordinator.logicalNodes()));
    SortedMap<String, ShardHost> sources = guard.map(ResizeGuard::sources).orElse(nodes);
    List<NodeValue> remaining = coordinator.logicalNodes();
    positions =
        new ReplicaPositions(
            logs,
            sources.values().stream()
                .filter(node -> cloned.isPresent() || remaining.contains(node.logical()))
                .toList());
    if (cloned.isEmpty() && resize.isEmpty()) {
      positions.admitEmptyServers();
    }
    positions.beginCut();
    ConsistentSnapshot snapshot =
        ConsistentSnapshot.copy(
            sources,
            endpoints,
            guard.map(ResizeGuard::relations),
            coordinator.context(),
            positions);
    copies = Optional.of(snapshot);
    List<TransferRoute> routes =
        guard.isEmpty()
            ? coordinator.routes(snapshot)
            : coordinator.resizedRoutes(guard.get().remainingSources());
    routes.forEach(route -> parts.add(coordinator.targets(route, resize.isPresent())));
    send(
        snapshot,
        targets -> targets.begin(snapshot, coordinator.conversion(), RestoreClient::load));
    for (RestoreTargets targets : parts) {
      targets.each(RestoreClient::awaitLoaded);
    }
  }

  /** Sends the files of a cut on all routes concurrently, and waits until the rows are durable. */
  private void send(ConsistentSnapshot snapshot, Scheduler.Action<RestoreTargets> files)
      throws IOException {
    guard.ifPresent(resizing -> resizing.add(snapshot.reports()));
    coordinator.scheduler().forEach(parts, files);
    for (RestoreTargets targets : parts) {
      targets.each(RestoreClient::awaitKept);
    }
  }

  /**
   * Transfers deltas until a round is short enough for the cutover, up to five rounds. A change of
   * the program then waits until the remaining nodes keep up with the others.
   *
   * @throws IOException if a node is unavailable or stays behind
   */
  public void catchUp() throws IOException {
    long tookNanos = Long.MAX_VALUE;
    for (int pass = 0; pass < PASSES_MAX && tookNanos > SHORT_NANOS; pass++) {
      long from = coordinator.scheduler().nanos();
      transferDelta();
      tookNanos = coordinator.scheduler().nanos() - from;
    }
    repeatWhile(() -> guard.flatMap(ResizeGuard::lag).or(positions::lag));
  }

  /** Returns why the target nodes must not start from the latest round, or empty if they may. */
  public Optional<String> obstacle() {
    return guard.flatMap(ResizeGuard::obstacle).or(positions::obstacle);
  }

  /** Returns the progress. Any thread may call this method. */
  public Progress progress() {
    return new Progress(
        parts.stream().mapToLong(RestoreTargets::copiedBytes).sum(),
        parts.stream().mapToLong(RestoreTargets::totalBytes).sum(),
        copies.map(ConsistentSnapshot::relayedBytes).orElse(0L));
  }

  private void repeatWhile(Supplier<Optional<String>> check) throws IOException {
    Scheduler scheduler = coordinator.scheduler();
    long from = scheduler.nanos();
    for (Optional<String> obstacle = check.get(); obstacle.isPresent(); obstacle = check.get()) {
      if (scheduler.nanos() - from > LAG_MAX.toNanos()) {
        throw postponed(LAG_MAX, obstacle.get());
      }
      scheduler.sleep(LAG_PAUSE.toNanos());
      transferDelta();
    }
  }

  /** Returns the error for an {@link #obstacle} that has lasted too long. */
  public IOException postponed(Duration after, String obstacle) {
    boolean resizes = resize.isPresent() || coordinator.conversion().cloned().isPresent();
    return new IOException(
        "the %s cannot change yet, because after %d s %s; see docs/operate/replicas.md"
            .formatted(resizes ? "number of nodes" : "program", after.toSeconds(), obstacle));
  }

  /**
   * Transfers one round of changes, and waits until they are durable. Check {@link #obstacle}
   * before the target nodes are released.
   *
   * @throws IOException if a node is unavailable
   */
  public void transferDelta() throws IOException {
    ConsistentSnapshot snapshot = copies.orElseThrow();
    positions.beginCut();
    snapshot.copyChanges();
    send(snapshot, targets -> targets.follow(snapshot));
  }

  /**
   * Starts all target nodes. Call this only once it is recorded that the source nodes will never
   * serve again.
   *
   * @throws IOException if a node is unavailable
   */
  public void release() throws IOException {
    for (RestoreTargets targets : parts) {
      targets.each(RestoreClient::release);
    }
    for (RestoreTargets targets : parts) {
      targets.each(RestoreClient::awaitReleased);
    }
  }

  /** Ends the transfer. Unreleased target nodes exit, and source nodes stop serving deltas. */
  @Override
  public void close() throws IOException {
    for (RestoreTargets targets : parts) {
      targets.close();
    }
    if (copies.isPresent()) {
      copies.get().close();
    }
  }
}

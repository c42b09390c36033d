package dev.dedalus.admin.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * Transfers state from running nodes to waiting nodes with a bulk copy followed by deltas, so that
 * the pause at cut-over is short regardless of the number of rows.
 */
public final class PreCopyTransfer implements Closeable {
  private static final int PASSES_MAX = 5;
  private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final RestoreCoordinator coordinator;
  private final List<RestoreTargets> parts = new ArrayList<>();
  private Optional<ConsistentSnapshot> copies = Optional.empty();

  /** Prepares a transfer to the target nodes of a coordinator that has not started yet. */
  public PreCopyTransfer(RestoreCoordinator coordinator) {
    this.coordinator = coordinator;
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
    coordinator.awaitAll();
    ConsistentSnapshot snapshot = ConsistentSnapshot.copy(nodes, endpoints);
    copies = Optional.of(snapshot);
    for (TransferRoute route : coordinator.routes(snapshot)) {
      RestoreTargets targets = coordinator.targets(route);
      parts.add(targets);
      targets.begin(snapshot, coordinator.discard(), RestoreClient::load);
    }
    for (RestoreTargets targets : parts) {
      targets.each(RestoreClient::awaitKept);
      targets.each(RestoreClient::awaitLoaded);
    }
  }

  /**
   * Transfers deltas until a round is short enough for the cutover, up to five rounds.
   *
   * @throws IOException if a node is unavailable
   */
  public void catchUp() throws IOException {
    long tookNanos = Long.MAX_VALUE;
    for (int pass = 0; pass < PASSES_MAX && tookNanos > SHORT_NANOS; pass++) {
      long from = coordinator.scheduler().nanos();
      follow();
      tookNanos = coordinator.scheduler().nanos() - from;
    }
  }

  /**
   * Transfers the changes since the previous round, and waits until they are durable.
   *
   * @throws IOException if a node is unavailable
   */
  public void follow() throws IOException {
    ConsistentSnapshot snapshot = copies.orElseThrow();
    snapshot.copyChanges();
    for (RestoreTargets targets : parts) {
      targets.follow(snapshot);
    }
    for (RestoreTargets targets : parts) {
      targets.each(RestoreClient::awaitKept);
    }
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

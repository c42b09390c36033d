package dev.dedalus.admin.backup;

import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.CopyReport;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.NodeUnavailableException;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotClient;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Takes the consistent cut of one backup, and omits the logical nodes that cannot be copied if the
 * program can rebuild them.
 *
 * <p>Each failed attempt omits one more logical node, so the program's {@code survives} clauses
 * bound the number of attempts.
 */
final class BackupCut {
  private final Placement placement;
  private final Map<String, Endpoint> endpoints;
  private final TransferContext context;
  private final FaultTolerance tolerance;
  private final SortedMap<String, ShardHost> included;
  private final SortedMap<String, Omission> omitted = new TreeMap<>();

  BackupCut(Placement placement, Map<String, Endpoint> endpoints, TransferContext context) {
    this.context = context;
    this.placement = placement;
    this.endpoints = Map.copyOf(endpoints);
    this.tolerance = new FaultTolerance(placement);
    this.included = DurableNodes.of(placement);
  }

  /** Returns the nodes that the cut lacks, by physical name. */
  SortedMap<String, Omission> omitted() {
    return omitted;
  }

  /** Copies all nodes, or fails. */
  ConsistentSnapshot ofAllNodes() throws IOException {
    return ConsistentSnapshot.copy(included, endpoints, Optional.empty(), context);
  }

  /**
   * Copies all nodes that are available.
   *
   * @throws IOException if their copies might lack an acknowledged write
   */
  ConsistentSnapshot ofAvailableNodes() throws IOException {
    omitSilentNodes();
    while (true) {
      requireNone(tolerance.objection(Omission.logicalNodes(omitted.values())));
      try {
        return omitted.isEmpty() ? ofAllNodes() : ofRemainingNodes();
      } catch (NodeUnavailableException unavailable) {
        omit(unavailable);
      }
    }
  }

  private void omitSilentNodes() throws IOException {
    List<Callable<Boolean>> pings = new ArrayList<>();
    included.forEach((name, node) -> {
      if (tolerance.isOmittable(node.logical())) {
        pings.add(() -> {
          SnapshotClient.ping(name, Objects.requireNonNull(endpoints.get(name), name));
          return true;
        });
      }
    });
    try {
      for (Future<Boolean> ping : Scheduler.SYSTEM.invokeAll(pings)) {
        await(ping);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while connecting to the nodes");
    }
  }

  private void await(Future<Boolean> ping) throws IOException, InterruptedException {
    try {
      var _ = ping.get();
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case NodeUnavailableException unavailable -> omit(unavailable);
        case IOException other -> throw other;
        case null, default -> throw new IllegalStateException(failed);
      }
    }
  }

  /** Omits the whole logical node, because its parts and partitions must start blank together. */
  private void omit(NodeUnavailableException unavailable) {
    ShardHost failed = included.get(unavailable.node());
    if (failed == null) {
      return;
    }
    Omission omission = new Omission(failed.logical(), String.valueOf(unavailable.getMessage()));
    included.forEach((name, node) -> {
      if (node.logical().equals(failed.logical())) {
        omitted.put(name, omission);
      }
    });
    included.keySet().removeAll(omitted.keySet());
  }

  private ConsistentSnapshot ofRemainingNodes() throws IOException {
    Optional<LogCoverage> coverage = LogCoverage.of(placement);
    ConsistentSnapshot copies =
        ConsistentSnapshot.copy(
            included,
            endpoints,
            Optional.of(coverage.map(LogCoverage::relations).orElse(List.of())),
            context);
    try {
      SortedMap<String, CopyReport> reports = copies.reports();
      Map<NodeValue, String> unready = tolerance.unready(reports);
      requireNone(tolerance.objection(Omission.logicalNodes(omitted.values()), unready));
      requireNone(coverage.flatMap(log -> log.objection(reports, unready.keySet())));
      return copies;
    } catch (IOException refused) {
      copies.close();
      throw refused;
    }
  }

  private void requireNone(Optional<String> objection) throws IOException {
    if (objection.isPresent()) {
      List<String> reasons = omitted.values().stream().map(Omission::reason).distinct().toList();
      throw new IOException(
          "%s. A backup without %s could lose acknowledged writes: %s"
              .formatted(
                  String.join("; ", reasons),
                  reasons.size() == 1 ? "this node" : "these nodes",
                  objection.get()));
    }
  }
}

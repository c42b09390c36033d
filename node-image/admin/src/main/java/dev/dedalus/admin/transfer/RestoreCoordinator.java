package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends their initial rows to the nodes that are waiting for a restore. No node starts before all
 * nodes have their rows and that fact is recorded. An interrupted restore can be run again.
 */
public final class RestoreCoordinator {
  private static final long REACHED_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The durable record that all nodes have received their rows. */
  public interface Completion {
    /** Returns whether the restore is recorded as complete. */
    boolean isComplete() throws IOException;

    /** Records the restore as complete. */
    void complete() throws IOException;
  }

  private final String id;
  private final SortedMap<String, ShardHost> nodes;
  private final Map<String, Endpoint> endpoints;
  private final Conversion conversion;
  private final TransferContext context;
  private final Scheduler scheduler;

  /**
   * Creates a coordinator for a set of target nodes.
   *
   * @param id the id of the backup for which the nodes wait
   * @param nodes the logical node and shards of each target node, by physical name
   * @param endpoints the state transfer port of each target node
   * @param conversion what the nodes do with the rows. If it clones a replica, the caller must have
   *     checked the {@link ReplicaPositions}.
   */
  public RestoreCoordinator(
      String id,
      SortedMap<String, ShardHost> nodes,
      Map<String, Endpoint> endpoints,
      Conversion conversion) {
    this(id, nodes, endpoints, conversion, Scheduler.SYSTEM);
  }

  /** Creates a coordinator that takes its time and its threads from a scheduler. */
  public RestoreCoordinator(
      String id,
      SortedMap<String, ShardHost> nodes,
      Map<String, Endpoint> endpoints,
      Conversion conversion,
      Scheduler scheduler) {
    this(id, nodes, endpoints, conversion, TransferContext.ofCommand(scheduler));
  }

  /** Creates a coordinator with the network and the log of its process. */
  public RestoreCoordinator(
      String id,
      SortedMap<String, ShardHost> nodes,
      Map<String, Endpoint> endpoints,
      Conversion conversion,
      TransferContext context) {
    this.context = context;
    this.scheduler = context.scheduler();
    this.id = id;
    this.conversion = conversion;
    this.nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    this.endpoints = Map.copyOf(endpoints);
  }

  /**
   * Sends the rows unless the restore is recorded as complete, and then starts all nodes.
   *
   * @return the number of nodes that were told to start
   * @throws SocketException if a node is unreachable for two minutes, or its connection breaks
   * @throws IOException if a node already runs with its own rows, or the rows do not fit
   */
  public int run(SnapshotSource copies, Completion record) throws IOException {
    if (!record.isComplete()) {
      sendRows(copies);
      record.complete();
    }
    return release();
  }

  /**
   * Sends each node its rows, even if it has received them before. No node starts yet.
   *
   * @throws SocketException if a node is unreachable for two minutes, or its connection breaks
   * @throws IOException if a node already runs with its own rows, or the rows do not fit
   */
  private void sendRows(SnapshotSource copies) throws IOException {
    awaitAll();
    List<TransferRoute> routes = routes(copies);
    for (Map.Entry<String, ShardHost> node : nodes.entrySet()) {
      if (copies.omitted().contains(node.getValue().logical())) {
        try (RestoreClient omitted = ask(node.getKey())) {
          omitted.markLost();
        }
      }
    }
    for (TransferRoute route : routes) {
      try (RestoreTargets targets = targets(route, false)) {
        targets.begin(copies, conversion, _ -> {});
        targets.each(RestoreClient::awaitKept);
      }
    }
  }

  /**
   * Returns the route of each logical node that the source does not omit.
   *
   * @throws IOException if rows of a source node would have no target, or a shard has no source
   */
  List<TransferRoute> routes(SnapshotSource copies) throws IOException {
    if (conversion.cloned().isPresent()) {
      return List.of(
          TransferRoute.cloning(
              conversion.cloned().get(), copies.nodes(), copies.omitted(), nodes));
    }
    List<NodeValue> targets = logicalNodes();
    for (ShardHost source : copies.nodes().values()) {
      NodeValue copied = source.logical();
      String relations = DurableSchema.name(copied.component(), "");
      if (!targets.contains(copied)
          && conversion.discard().stream().noneMatch(relation -> relation.startsWith(relations))) {
        throw new IOException(
            "the source has rows of " + copied + ", but the target has no such node with a WAL");
      }
    }
    SortedMap<String, ShardHost> receivers = new TreeMap<>(nodes);
    receivers.values().removeIf(node -> copies.omitted().contains(node.logical()));
    return conversion.addsReplicas()
        ? TransferRoute.resizing(copies.nodes(), receivers)
        : TransferRoute.between(copies.nodes(), receivers);
  }

  /**
   * Returns the routes of a resize, in which a logical node without a source starts empty.
   *
   * @throws IOException if another logical node lacks the source of a shard
   */
  List<TransferRoute> resizedRoutes(SortedMap<String, ShardHost> sources) throws IOException {
    return TransferRoute.resizing(sources, nodes);
  }

  /** Returns the logical node of each target node. */
  List<NodeValue> logicalNodes() {
    return nodes.values().stream().map(ShardHost::logical).toList();
  }

  Conversion conversion() {
    return conversion;
  }

  Scheduler scheduler() {
    return scheduler;
  }

  TransferContext context() {
    return context;
  }

  /** Returns the target nodes of a route, which are not connected yet. */
  RestoreTargets targets(TransferRoute route, boolean resizes) {
    return new RestoreTargets(
        route,
        name -> resizes || conversion.addsReplicas() ? open(name).allowResize() : open(name),
        context);
  }

  /** Blocks until all nodes are reachable, and fails if one is already running. */
  void awaitAll() throws IOException {
    long until = scheduler.nanos() + REACHED_NANOS_MAX;
    for (String node : nodes.keySet()) {
      if (state(node, until).equals(TransferProtocol.RUNS)) {
        throw new IOException(
            node + " is already running with its own data, which a restore cannot overwrite");
      }
    }
  }

  /**
   * Starts all nodes that are waiting with their rows. Call this only once the restore is recorded
   * as complete. A node that is unreachable does not delay the others.
   *
   * @return the number of nodes that were told to start
   * @throws SocketException if a node is unreachable for two minutes, or its connection breaks
   * @throws IOException if a node has lost its rows in the meantime
   */
  public int release() throws IOException {
    long until = scheduler.nanos() + REACHED_NANOS_MAX;
    AtomicInteger told = new AtomicInteger();
    scheduler.forEach(nodes.keySet(), name -> told.addAndGet(release(name, until) ? 1 : 0));
    return told.get();
  }

  /** Starts one node, and returns false if it was already running. */
  private boolean release(String name, long until) throws IOException {
    String state = state(name, until);
    if (state.equals(TransferProtocol.WAITS)) {
      throw new IOException(
          name
              + " has lost its restored rows, and other nodes may already be running; delete its pod");
    }
    if (state.equals(TransferProtocol.RUNS)) {
      return false;
    }
    try (RestoreClient waiting = ask(name)) {
      waiting.release();
      waiting.awaitReleased();
      return true;
    }
  }

  private RestoreClient open(String node) throws IOException {
    return RestoreClient.open(node, Objects.requireNonNull(endpoints.get(node), node), id);
  }

  private RestoreClient ask(String node) throws IOException {
    return RestoreClient.ask(node, Objects.requireNonNull(endpoints.get(node), node), id);
  }

  /** Returns a node's restore state, waiting until the node is reachable. */
  private String state(String name, long until) throws IOException {
    String state = await(name, until);
    if (!List.of(TransferProtocol.WAITS, TransferProtocol.KEPT, TransferProtocol.RUNS)
        .contains(state)) {
      throw TransferConnection.unexpected(name, state);
    }
    return state;
  }

  private String await(String name, long until) throws SocketException {
    while (true) {
      try (RestoreClient node = ask(name)) {
        return node.state();
      } catch (Endpoint.ForbiddenException forbidden) {
        throw forbidden;
      } catch (IOException unreachable) {
        if (scheduler.nanos() > until || Thread.currentThread().isInterrupted()) {
          SocketException lost =
              new SocketException(name + " cannot be reached: " + Causes.describe(unreachable));
          lost.initCause(unreachable);
          throw lost;
        }
        scheduler.sleep(PAUSE_NANOS);
      }
    }
  }
}

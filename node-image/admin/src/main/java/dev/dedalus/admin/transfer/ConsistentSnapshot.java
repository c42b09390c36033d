package dev.dedalus.admin.transfer;

import dev.dedalus.value.Value.NodeValue;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A consistent cut of the durable state of running nodes. All nodes pause at the same time and are
 * copied in that state, so no copy contains the effect of a message that the sender's copy has not
 * sent. The result equals the state after a power failure at that time, and includes every request
 * that was answered before it.
 *
 * <p>After writing all copies, the caller can ask for the changes since the cut. Different threads
 * may write the copies of different nodes.
 */
public final class ConsistentSnapshot implements SnapshotSource, Closeable {
  /** Well below the idle timeouts of load balancers in front of API servers. */
  private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final SortedMap<String, ShardHost> nodes;
  private final TransferContext context;
  private final SortedMap<String, SnapshotClient> copies = new ConcurrentSkipListMap<>();
  private long pauseMillis;
  private long keptAliveNanos;

  private ConsistentSnapshot(SortedMap<String, ShardHost> nodes, TransferContext context) {
    this.nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    this.context = context;
    this.keptAliveNanos = context.scheduler().nanos();
  }

  /**
   * Takes a consistent cut. The nodes have resumed and written their copies when this returns.
   *
   * @param endpoints the state transfer port of each node, by name
   * @throws NodeUnavailableException if a node is unreachable or did not pause in time
   */
  public static ConsistentSnapshot copy(
      SortedMap<String, ShardHost> nodes, Map<String, Endpoint> endpoints) throws IOException {
    return copy(nodes, endpoints, Optional.empty(), TransferContext.ofCommand(Scheduler.SYSTEM));
  }

  /**
   * Like {@link #copy(SortedMap, Map)}, and can request the {@link #reports}.
   *
   * @param reported the relations whose maxima the nodes report, or empty for no reports
   */
  public static ConsistentSnapshot copy(
      SortedMap<String, ShardHost> nodes,
      Map<String, Endpoint> endpoints,
      Optional<List<String>> reported,
      TransferContext context)
      throws IOException {
    return copy(nodes, endpoints, reported, context, new ReplicaPositions(List.of(), List.of()));
  }

  /** Also passes the rows of each cut to the positions. */
  static ConsistentSnapshot copy(
      SortedMap<String, ShardHost> nodes,
      Map<String, Endpoint> endpoints,
      Optional<List<String>> reported,
      TransferContext context,
      ReplicaPositions positions)
      throws IOException {
    ConsistentSnapshot snapshot = new ConsistentSnapshot(nodes, context);
    try {
      context
          .scheduler()
          .forEach(
              nodes.keySet(),
              name ->
                  snapshot.connect(
                      name, Objects.requireNonNull(endpoints.get(name), name), positions));
      snapshot.pauseAll(
          reported
              .map(names -> TransferProtocol.COPY_AND_REPORT + " " + String.join(" ", names))
              .orElse(TransferProtocol.COPY)
              .strip());
      return snapshot;
    } catch (IOException failed) {
      snapshot.close();
      throw failed;
    }
  }

  private void connect(String name, Endpoint endpoint, ReplicaPositions positions)
      throws IOException {
    SnapshotClient node = SnapshotClient.connect(name, endpoint);
    copies.put(name, node);
    NodeValue logical = Objects.requireNonNull(nodes.get(name), name).logical();
    node.watch(positions.watch(logical), row -> positions.add(name, logical, row));
  }

  /** Returns the reports of the latest cut. */
  public SortedMap<String, CopyReport> reports() {
    SortedMap<String, CopyReport> reports = new TreeMap<>();
    copies.forEach((name, node) -> reports.put(name, node.report()));
    return reports;
  }

  /**
   * Takes another cut. From now on, each copy contains only the rows that were inserted or deleted
   * since the previous cut.
   *
   * @throws IOException if a node has exited, did not pause in time, or has changed too much
   */
  public void copyChanges() throws IOException {
    pauseAll(TransferProtocol.COPY_CHANGES);
  }

  /**
   * Like {@link #copyChanges()}, but some nodes pause first.
   *
   * @param meanwhile runs while only those nodes are paused, and must take well under a second
   */
  public void copyChanges(Predicate<String> first, Runnable meanwhile) throws IOException {
    long from = System.nanoTime();
    pause(first, TransferProtocol.COPY_CHANGES);
    meanwhile.run();
    pause(first.negate(), TransferProtocol.COPY_CHANGES);
    resumeAll(from);
  }

  private void pauseAll(String what) throws IOException {
    long from = System.nanoTime();
    pause(_ -> true, what);
    resumeAll(from);
  }

  private void pause(Predicate<String> names, String what) throws IOException {
    List<SnapshotClient> chosen =
        copies.values().stream().filter(node -> names.test(node.name())).toList();
    for (SnapshotClient node : chosen) {
      try {
        node.ask(what);
      } catch (IOException gone) {
        throw new NodeUnavailableException(node.name(), gone);
      }
    }
    for (SnapshotClient node : chosen) {
      try {
        node.awaitPaused();
      } catch (IOException refused) {
        throw new NodeUnavailableException(node.name(), refused);
      }
    }
  }

  private void resumeAll(long pausedNanos) throws IOException {
    for (SnapshotClient node : copies.values()) {
      node.release();
    }
    for (SnapshotClient node : copies.values()) {
      node.requireStayedPaused();
    }
    pauseMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - pausedNanos);
    context.scheduler().forEach(copies.values(), SnapshotClient::awaitCopy);
  }

  /**
   * Keeps the nodes waiting while a slow destination takes one copy after the other. Call this
   * often, on the only thread that uses this object.
   */
  public void keepAlive() {
    long now = context.scheduler().nanos();
    if (now - keptAliveNanos >= KEEP_ALIVE_NANOS) {
      keptAliveNanos = now;
      copies.values().forEach(SnapshotClient::keepAlive);
    }
  }

  /** Returns how long the nodes were paused for the latest cut. */
  public long pauseMillis() {
    return pauseMillis;
  }

  /** Returns the bytes received through the endpoints. Any thread may call this method. */
  long relayedBytes() {
    return copies.values().stream().mapToLong(SnapshotClient::relayedBytes).sum();
  }

  @Override
  public boolean offersLinks(String node) {
    return copy(node).offersLinks();
  }

  @Override
  public DataLink link(String node, String fingerprint) throws IOException {
    return copy(node).link(fingerprint);
  }

  @Override
  public SortedMap<String, ShardHost> nodes() {
    return nodes;
  }

  @Override
  public long size(String node) {
    return copy(node).size();
  }

  @Override
  public void write(String node, OutputStream to) throws IOException {
    copy(node).receive(to, context);
  }

  private SnapshotClient copy(String node) {
    return Objects.requireNonNull(copies.get(node), node);
  }

  @Override
  public void close() throws IOException {
    for (SnapshotClient copy : copies.values()) {
      copy.close();
    }
  }
}

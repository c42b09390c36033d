package dev.dedalus.admin.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A consistent cut of the durable state of running nodes. All nodes pause at the same time and are
 * copied in that state, so no copy contains the effect of a message that the sender's copy has not
 * sent. The result equals the state after a power failure at that time, and includes every request
 * that was answered before it.
 *
 * <p>After writing all copies, the caller can ask for the changes since the cut.
 */
public final class ConsistentSnapshot implements SnapshotSource, Closeable {
  private final SortedMap<String, ShardHost> nodes;
  private final SequencedMap<String, SnapshotClient> copies = new TreeMap<>();
  private long pauseMillis;

  private ConsistentSnapshot(SortedMap<String, ShardHost> nodes) {
    this.nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
  }

  /**
   * Takes a consistent cut. The nodes have resumed when this method returns.
   *
   * @param endpoints the state transfer port of each node, by name
   * @throws NodeUnavailableException if a node is unreachable or did not pause in time
   */
  public static ConsistentSnapshot copy(
      SortedMap<String, ShardHost> nodes, Map<String, Endpoint> endpoints) throws IOException {
    return take(nodes, endpoints, TransferProtocol.COPY);
  }

  /**
   * Like {@link #copy}, and also requests the {@link #reports}.
   *
   * @param relations the relations whose maxima the nodes report
   */
  public static ConsistentSnapshot copyAndReport(
      SortedMap<String, ShardHost> nodes, Map<String, Endpoint> endpoints, List<String> relations)
      throws IOException {
    String request = TransferProtocol.COPY_AND_REPORT + " " + String.join(" ", relations);
    return take(nodes, endpoints, request.strip());
  }

  /**
   * Blocks until all nodes have written their copies. Call this once for each cut, before reading a
   * copy.
   */
  public SortedMap<String, CopyReport> reports() throws IOException {
    SortedMap<String, CopyReport> reports = new TreeMap<>();
    for (SnapshotClient node : copies.values()) {
      reports.put(node.name(), node.report());
    }
    return reports;
  }

  private static ConsistentSnapshot take(
      SortedMap<String, ShardHost> nodes, Map<String, Endpoint> endpoints, String request)
      throws IOException {
    ConsistentSnapshot snapshot = new ConsistentSnapshot(nodes);
    try {
      for (String name : nodes.keySet()) {
        snapshot.copies.put(
            name, SnapshotClient.connect(name, Objects.requireNonNull(endpoints.get(name), name)));
      }
      snapshot.pauseAll(request);
      return snapshot;
    } catch (IOException failed) {
      snapshot.close();
      throw failed;
    }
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
  }

  /** Returns how long the nodes were paused for the latest cut. */
  public long pauseMillis() {
    return pauseMillis;
  }

  /** Returns the progress of all cuts. Any thread may call this method. */
  PreCopyTransfer.Progress progress() {
    long received = copies.values().stream().mapToLong(SnapshotClient::receivedBytes).sum();
    long announced = copies.values().stream().mapToLong(SnapshotClient::announcedBytes).sum();
    return new PreCopyTransfer.Progress(received, announced, received);
  }

  @Override
  public SortedMap<String, ShardHost> nodes() {
    return nodes;
  }

  @Override
  public long size(String node) throws IOException {
    return copy(node).size();
  }

  @Override
  public void write(String node, OutputStream to) throws IOException {
    copy(node).receive(to);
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

package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The transfer code of source and target nodes, on threads and loopback ports of this process. */
final class LoopbackNodes implements AutoCloseable {
  static final String ID = "a0b1c2d3e4f5";

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
  private final List<SnapshotServer> servers = new ArrayList<>();
  private final List<RestoreReceiver> receivers = new ArrayList<>();
  private final List<Future<?>> targets = new ArrayList<>();

  /** Serves source nodes without direct transfers. */
  Map<String, Endpoint> serve(SourceNodes sources) throws IOException {
    Map<String, Endpoint> endpoints = new TreeMap<>();
    for (String name : sources.nodes().keySet()) {
      endpoints.put(name, add(SnapshotServer.start(0, Optional.of(sources.node(name)))));
    }
    return endpoints;
  }

  /** Takes over a server. */
  Endpoint add(SnapshotServer server) {
    servers.add(server);
    return endpoint(server.port().orElseThrow());
  }

  /** Opens the receiver of a target node. */
  interface Opener {
    RestoreReceiver open(Path wal, RowAssignment assignment) throws IOException;
  }

  /** Starts target nodes without direct transfers, whose WALs are in a directory. */
  Map<String, Endpoint> targets(Placement to, Path directory) throws IOException {
    return targets(
        to, directory, (wal, assignment) -> RestoreReceiver.open(0, wal, assignment, ID));
  }

  Map<String, Endpoint> targets(Placement to, Path directory, Opener opener) throws IOException {
    Map<String, Endpoint> endpoints = new TreeMap<>();
    for (PhysicalNode node : to.nodes()) {
      Path wal = directory.resolve(node.name());
      RowAssignment assignment = new RowAssignment(to, node, "after");
      RestoreReceiver receiver = opener.open(wal, assignment);
      receivers.add(receiver);
      endpoints.put(node.name(), endpoint(receiver.port()));
      targets.add(threads.submit(() -> receive(receiver, assignment, wal)));
    }
    return endpoints;
  }

  private static boolean receive(RestoreReceiver receiver, RowAssignment assignment, Path wal)
      throws IOException {
    try (receiver) {
      Optional<DeltaReceiver> deltas = receiver.await();
      if (deltas.isPresent()) {
        try (DeltaReceiver rows = deltas.get();
            WriteAheadLog log = SourceNodes.open(DirectoryDisk.take(wal), assignment.kept())) {
          rows.await(log.lifeMillis() + 1, new WalSink(log, new ChangeBuffer()));
        }
      }
      return deltas.isPresent();
    }
  }

  private record WalSink(WriteAheadLog log, ChangeBuffer changes) implements DeltaReceiver.Sink {
    /** Consumes the row, as an engine does. */
    @Override
    public void row(int relation, boolean comes, WireInput row) {
      changes.add(relation, comes, row);
      row.skip(row.left());
    }

    @Override
    public void keep() throws IOException {
      log.write(changes, log.lifeMillis());
    }
  }

  /** The record of a restore that is never interrupted. */
  static final class Unrecorded implements RestoreCoordinator.Completion {
    @Override
    public boolean isComplete() {
      return false;
    }

    @Override
    public void complete() {}
  }

  /** Blocks until all target nodes have been released. */
  void awaitTargets() throws ExecutionException, InterruptedException {
    for (Future<?> target : targets) {
      var _ = target.get();
    }
  }

  static Endpoint endpoint(int port) {
    return Endpoint.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  @Override
  public void close() throws IOException {
    servers.forEach(SnapshotServer::close);
    for (RestoreReceiver receiver : receivers) {
      receiver.close();
    }
    threads.shutdown();
  }
}

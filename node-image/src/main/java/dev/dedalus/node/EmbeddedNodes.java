package dev.dedalus.node;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.health.Log;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageEnvironment;
import dev.dedalus.storage.StorageRole;
import dev.dedalus.transfer.SnapshotServer;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.address.AddressBook.Address;
import dev.dedalus.wal.DirectoryDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Runs all nodes of a plan as threads of this process, on the loopback interface. There are no
 * routers, so the nodes only finish the work that their WALs contain.
 */
public final class EmbeddedNodes implements AutoCloseable {
  /** The WALs come from a restore, and no administrator watches them. */
  private static final StorageEnvironment RESTORED =
      new StorageEnvironment() {
        @Override
        public boolean hasStarted() {
          return false;
        }

        @Override
        public boolean isRestored() {
          return true;
        }

        @Override
        public void awaitAcceptance(StorageStatus lost) throws IOException {
          throw new IOException(lost.message());
        }
      };

  private final SortedMap<String, NodeProcess> nodes = new TreeMap<>();
  private final List<SnapshotServer> servers = new ArrayList<>();
  private final Map<String, InetSocketAddress> transferPorts = new TreeMap<>();
  private final TransferSecret secret = TransferSecret.random();

  private EmbeddedNodes() {}

  /**
   * Starts the nodes without waiting until they are ready.
   *
   * @param wals the parent of the nodes' restored WAL directories
   */
  public static EmbeddedNodes start(Plan plan, Path wals) throws IOException {
    EmbeddedNodes started = new EmbeddedNodes();
    try {
      for (PhysicalNode node : plan.placement().nodes()) {
        started.open(plan, node, wals.resolve(node.name()));
      }
    } catch (IOException | RuntimeException failed) {
      started.close();
      throw failed;
    }
    String host = InetAddress.getLoopbackAddress().getHostAddress();
    AddressBook addresses =
        name ->
            Optional.ofNullable(started.nodes.get(name))
                .map(node -> new Address(host, node.port()));
    started.nodes.values().forEach(node -> node.run(addresses));
    return started;
  }

  private void open(Plan plan, PhysicalNode node, Path directory) throws IOException {
    Placement placement = plan.placement();
    SecureRandom random = new SecureRandom();
    Log silent = _ -> {};
    Optional<NodeWal> wal = Optional.empty();
    long now = System.currentTimeMillis();
    if (WalSchema.isLogged(placement, node)) {
      StorageRole role = StorageRole.of(placement, node, plan.routers());
      NodeStorage storage = new NodeStorage(DirectoryDisk.take(directory), role, random, silent);
      wal =
          Optional.of(
              NodeWal.open(storage, RESTORED, placement, node, plan.nodesHash(), silent::warn));
      now = wal.get().begin(now);
    }
    NodeSettings settings =
        new NodeSettings(
            plan.hash(),
            placement,
            plan.routers(),
            node,
            Epoch.starting(now, random),
            0,
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.of(secret));
    NodeProcess process = NodeProcess.start(settings, wal, silent);
    nodes.put(node.name(), process);
    if (wal.isPresent()) {
      Listener listener = Listener.onLoopback(0, Optional.of(secret));
      servers.add(SnapshotServer.start(listener, process.pausable().orElseThrow()));
      transferPorts.put(
          node.name(), new InetSocketAddress(InetAddress.getLoopbackAddress(), listener.port()));
    }
  }

  /** Returns the state transfer port of each node with a WAL, by name. */
  public Map<String, Endpoint> endpoints() {
    return secret.presentTo(Endpoint.at(transferPorts));
  }

  /** Returns why a node has stopped, or empty if all of them run. */
  public Optional<String> failure() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().failed().isDone())
        .map(node -> node.getKey() + " has failed: " + node.getValue().failed().join())
        .findFirst();
  }

  /** Stops the nodes, and waits until they have released their directories. */
  @Override
  public void close() {
    servers.forEach(SnapshotServer::close);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      nodes.values().forEach(node -> threads.execute(node::close));
    }
    nodes.values().forEach(NodeProcess::awaitClosed);
  }
}

package dev.dedalus.node;

import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.PausableNode;
import dev.dedalus.transfer.SnapshotServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The state transfer ports of a plan's nodes. A node that is not served refuses connections. */
final class BackupSources implements AutoCloseable {
  private final Plan plan;
  private final Map<String, Endpoint> endpoints = new TreeMap<>();
  private final List<SnapshotServer> servers = new ArrayList<>();

  BackupSources(Plan plan) {
    this.plan = plan;
    Backup.nodes(plan).forEach(node -> down(node.name()));
  }

  BackupSources serve(String name, PausableNode node) throws IOException {
    servers.add(SnapshotServer.start(0, Optional.of(node)));
    return at(name, loopback(servers.getLast().port().orElseThrow()));
  }

  BackupSources down(String name) {
    return at(
        name,
        millisMax -> {
          throw new ConnectException("Connection refused");
        });
  }

  BackupSources at(String name, Endpoint endpoint) {
    endpoints.put(name, endpoint);
    return this;
  }

  static Endpoint loopback(int port) {
    return Endpoint.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  BackupWriter writer() {
    return new BackupWriter("store", plan, endpoints);
  }

  BackupWriter.Taken take(Path file) throws IOException {
    return writer().take(BackupWriter.Coverage.AVAILABLE_NODES, Backup.to(file));
  }

  @Override
  public void close() {
    servers.forEach(SnapshotServer::close);
  }
}

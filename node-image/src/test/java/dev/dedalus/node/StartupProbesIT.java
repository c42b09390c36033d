package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.process.ChildJava;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.process.RestoreAnnouncement;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.SnapshotServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node process answers its liveness probe from its wait for data until it runs. All probes use
 * one connection, so even the shortest gap fails the test.
 */
@Tag("slow-storage")
@Timeout(180)
class StartupProbesIT {
  private static final String ID = "b0123456789a";

  private final Plan plan = LibraryPlans.written("kv");
  private final String name = Backup.hosts(plan.placement()).firstKey();
  private final SortedMap<String, ShardHost> hosts =
      Backup.hosts(plan.placement()).headMap(name + "\0");

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeIsLiveWhileItStartsFromACopy(boolean migrates) throws Exception {
    int healthPort = freePort();
    Process node = start(healthPort);
    try (BufferedReader out = node.inputReader(StandardCharsets.UTF_8)) {
      int copyPort = RestoreAnnouncement.read(String.valueOf(out.readLine())).orElseThrow();
      FutureTask<PortAnnouncement> running =
          new FutureTask<>(() -> {
            send(copyPort, migrates);
            return PortAnnouncement.read(String.valueOf(out.readLine())).orElseThrow();
          });
      try (Socket probes = new Socket(InetAddress.getLoopbackAddress(), healthPort)) {
        requireAlive(probes);
        Thread.ofPlatform().daemon().start(running);
        // The target of a migration announces its ports before it runs.
        while (!running.isDone()
            || !HealthPortClient.get(running.get().healthPort(), "/metrics")
                .contains("dedalus_steps_total")) {
          requireAlive(probes);
          LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        assertEquals(healthPort, running.get().healthPort());
        requireAlive(probes);
      }

    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  /** A waiting node does not announce its health port. */
  private static int freePort() throws IOException {
    try (ServerSocket any = new ServerSocket(0)) {
      return any.getLocalPort();
    }
  }

  private Process start(int healthPort) throws IOException {
    Path file = Files.writeString(folder.resolve("plan.json"), PlanJson.write(plan));
    List<String> command = ChildJava.command(NodeMain.class, "--node", name, "--restore", ID);
    command.addAll(List.of("--plan", file.toString(), "--data", folder.resolve("data").toString()));
    command.addAll(List.of("--addresses", folder.resolve("addresses.json").toString()));
    command.addAll(List.of("--health-port", Integer.toString(healthPort)));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  private void send(int copyPort, boolean migrates) throws IOException {
    MemoryWal wal =
        Objects.requireNonNull(MemoryNetwork.logged(plan.placement(), 1).logs().get(name));
    RestoreCoordinator target =
        new RestoreCoordinator(
            ID, hosts, Map.of(name, BackupSources.loopback(copyPort)), Conversion.NONE);
    try (SnapshotServer server = SnapshotServer.start(0, Optional.of(wal))) {
      Map<String, Endpoint> source =
          Map.of(name, BackupSources.loopback(server.port().orElseThrow()));
      if (migrates) {
        try (PreCopyTransfer transfer = new PreCopyTransfer(target, Optional.empty(), List.of())) {
          transfer.begin(hosts, source);
          transfer.transferDelta();
          transfer.release();
        }
      } else {
        try (ConsistentSnapshot copy = ConsistentSnapshot.copy(hosts, source)) {
          assertEquals(1, target.run(copy, new Unrecorded()));
        }
      }
    }
  }

  private static final class Unrecorded implements RestoreCoordinator.Completion {
    @Override
    public boolean isComplete() {
      return false;
    }

    @Override
    public void complete() {}
  }

  private static void requireAlive(Socket probes) throws IOException {
    probes
        .getOutputStream()
        .write("GET /healthz HTTP/1.1\r\nHost: node\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    BufferedReader response =
        new BufferedReader(
            new InputStreamReader(probes.getInputStream(), StandardCharsets.US_ASCII));
    assertEquals("HTTP/1.1 200 OK", response.readLine());
    assertTrue(response.lines().anyMatch("alive"::equals));
  }
}

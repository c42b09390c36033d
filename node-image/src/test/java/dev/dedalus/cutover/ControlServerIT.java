package dev.dedalus.cutover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.placement.Placement;
import dev.dedalus.transport.WireProgram;
import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.transport.address.HostHints;
import dev.dedalus.transport.tls.TestCredentials;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words of version 1 of the control protocol, and the limits of the port. */
@Timeout(120)
class ControlServerIT {
  private static final int MILLIS_MAX = 60_000;

  private final Fence fence = Fence.inMemory();
  private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

  private final class Recorder implements NodeCommands.Node, RouterCommands.Router {
    private Future<?> called(String call) {
      calls.add(call);
      return CompletableFuture.completedFuture(call);
    }

    @Override
    public Fence fence() {
      return fence;
    }

    @Override
    public Future<?> fenceChanged() {
      return called("raised " + fence.isRaised());
    }

    @Override
    public Future<?> connectSuccessors(String planHash, List<String> addresses) {
      return called(planHash + addresses);
    }

    @Override
    public void dropSuccessors() {
      calls.add("drop");
    }

    @Override
    public Future<?> hold() {
      return called("hold");
    }

    @Override
    public void resume() {
      calls.add("resume");
    }

    @Override
    public Future<?> forward() {
      return called("forward");
    }

    @Override
    public Future<?> awaitRequests() {
      return called("await");
    }

    @Override
    public Future<?> listen() {
      return CompletableFuture.failedFuture(new IOException("the port\nis in use"));
    }
  }

  private ControlServer node() throws IOException {
    return ControlServer.start(0, () -> new NodeCommands(() -> Optional.of(new Recorder())));
  }

  private ControlServer router() throws IOException {
    return ControlServer.start(0, RouterCommands.of(new Recorder()));
  }

  private static TransferConnection connect(ControlServer server) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    return new TransferConnection(Endpoint.at(address).connect(MILLIS_MAX), MILLIS_MAX);
  }

  private static String call(TransferConnection connection, String command) throws IOException {
    connection.writeLine(command);
    return connection.readLine();
  }

  @Test
  void aNodeIsFencedAndLifted() throws IOException {
    try (ControlServer server = node();
        TransferConnection node = connect(server)) {
      assertEquals("done hello 0", call(node, "hello"));
      assertEquals("done fence", call(node, "fence 3 1"));
      assertEquals("done hello 3", call(node, "hello"));
      assertEquals("done lift", call(node, "lift 3 999999999"));
      assertEquals(List.of("raised true", "raised false"), List.copyOf(calls));
      assertEquals(
          "failed fence: attempt 3 is over; the latest attempt is 3", call(node, "fence 3 2"));
      assertEquals(
          "failed fence: expected the attempt and the round of a fence", call(node, "fence -4"));
      assertEquals("failed hold: a node has no such command", call(node, "hold 1"));
    }
  }

  @Test
  void aRouterHoldsAndForwards() throws IOException {
    try (ControlServer server = router();
        TransferConnection router = connect(server)) {
      assertEquals("done successors", call(router, "successors abc 2\na:1\nb:2"));
      assertEquals("done hold", call(router, "hold 60000"));
      assertEquals("done forward", call(router, "forward"));
      assertEquals("done await", call(router, "await"));
      assertEquals(List.of("abc[a:1, b:2]", "hold", "forward", "await"), List.copyOf(calls));
      assertEquals("failed listen: the port is in use", call(router, "listen"));
      assertEquals(
          "failed successors: expected a plan and 1 to 128 routers",
          call(router, "successors abc 129"));
    }
  }

  @Test
  void aHoldEndsByItselfIfTheCoordinatorFallsSilent() throws Exception {
    try (ControlServer server = router();
        TransferConnection router = connect(server)) {
      assertEquals("done hold", call(router, "hold 1"));
      assertEquals(List.of("hold", "resume"), List.of(calls.take(), calls.take()));
    }
  }

  @Test
  void aDeposedCoordinatorCannotEndTheHoldOfItsSuccessor() throws Exception {
    try (ControlServer server = router();
        TransferConnection deposed = connect(server)) {
      try (TransferConnection successor = connect(server)) {
        assertEquals("done hold", call(deposed, "hold 60000"));
        assertEquals("done hold", call(successor, "hold 60000"));
        assertEquals("done resume", call(deposed, "resume"));
        assertEquals(List.of("hold", "hold"), List.copyOf(calls));
        calls.clear();
      }
      assertEquals("resume", calls.take());
    }
  }

  @Test
  void aConnectionBeyondTheLimitClosesTheOldest() throws IOException {
    List<TransferConnection> open = new ArrayList<>();
    try (ControlServer server = node()) {
      while (open.size() <= ControlServer.CONNECTIONS_MAX) {
        open.add(connect(server));
        assertEquals("done hello 0", call(open.getLast(), "hello"));
      }
      assertThrows(EOFException.class, open.getFirst()::readLine);
      assertEquals("done hello 0", call(open.get(1), "hello"));
    } finally {
      for (TransferConnection connection : open) {
        connection.close();
      }
    }
  }

  @Test
  void hostsReplaceNamesUnlessTheCommandIsInvalid(@TempDir Path directory) throws IOException {
    HostHints hints = new HostHints();
    AddressFile book = new AddressFile(directory.resolve("addresses"), hints);
    book.write(Map.of("a", "a.peers:7400"));
    var warmUp =
        new NetworkWarmUp(WireProgram.placement(), "router-0", Optional.empty(), calls::add);
    try (ControlServer server =
            ControlServer.start(
                0, ProcessCommands.addTo(RouterCommands.of(new Recorder()), warmUp, hints));
        TransferConnection router = connect(server)) {
      assertEquals("done hosts", call(router, "hosts 2\nb.peers ::1\na.peers 127.0.0.2"));
      assertEquals(
          "failed hosts: line 1 is not a host name and an IP address",
          call(router, "hosts 1\na.peers elsewhere"));
      assertEquals("failed hosts: expected at most 8192 hosts", call(router, "hosts 8193"));
      assertEquals("127.0.0.2", book.find("a").orElseThrow().host());
    }
  }

  /** A router has another kind of certificate than a node. */
  @ParameterizedTest
  @CsvSource({"alpha-0-0, false", "alpha-0-0, true", "router-0, true"})
  void theNetworkWarmsUpOnce(String process, boolean secure, @TempDir Path directory)
      throws IOException {
    Placement placement = WireProgram.placement();
    TestCredentials credentials =
        new TestCredentials(
            directory, placement, process, TestAuthority.create("ca"), TestCredentials.DOMAIN);
    NetworkWarmUp warmUp =
        new NetworkWarmUp(placement, process, credentials.tls().filter(_ -> secure), calls::add);
    try (ControlServer server =
            ControlServer.start(
                0,
                ProcessCommands.addTo(RouterCommands.of(new Recorder()), warmUp, new HostHints()));
        TransferConnection connection = connect(server)) {
      assertEquals("done warm", call(connection, "warm"));
      assertEquals("done warm", call(connection, "warm"));
      assertEquals(NetworkWarmUp.BATCHES, warmUp.batches());

      assertEquals("done await", call(connection, "await"));
      assertEquals(List.of("await"), List.copyOf(calls));
    }
  }

  /** The two networks refuse each other, because the certificate has another process's name. */
  @Test
  void aFailedWarmUpIsLoggedAndLeavesThePortUsable(@TempDir Path directory) throws IOException {
    Placement placement = WireProgram.placement();
    TestCredentials ofNode =
        new TestCredentials(
            directory, placement, "alpha-0-0", TestAuthority.create("ca"), TestCredentials.DOMAIN);
    NetworkWarmUp warmUp =
        new NetworkWarmUp(placement, "router-0", ofNode.tls(), calls::add, Duration.ofSeconds(1));
    try (ControlServer server =
            ControlServer.start(
                0,
                ProcessCommands.addTo(RouterCommands.of(new Recorder()), warmUp, new HostHints()));
        TransferConnection connection = connect(server)) {
      assertEquals("failed warm: it took more than 1 s", call(connection, "warm"));
      assertEquals(0, warmUp.batches());
      assertEquals(
          "the network's warm-up failed, so the first steps may be slow: it took more than 1 s",
          calls.poll());

      assertEquals("done await", call(connection, "await"));
    }
  }
}

package dev.dedalus.router;

import static dev.dedalus.router.SecuredPort.assertContains;
import static dev.dedalus.router.SecuredPort.assertStatus;
import static dev.dedalus.router.SecuredPort.command;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.ClientSecurity;
import dev.dedalus.router.request.ConnectionLimits;
import dev.dedalus.router.request.RouterLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConnectionLimitsIT {
  private static final long NEVER = 600_000;

  private SecuredPort files;

  @BeforeEach
  void writeFiles(@TempDir Path directory) throws IOException {
    files = new SecuredPort(directory);
  }

  private EchoRouter start(ConnectionLimits limits, boolean tls, boolean rules) throws IOException {
    return new EchoRouter(RouterLimits.standard().withConnections(limits), files.load(tls, rules));
  }

  private void assertServed(RawSocket socket) throws IOException {
    assertStatus(200, socket.send(command(files.bearer("shop/web"), "x")).readTo("}}"));
  }

  @Test
  void oldestUnauthenticatedConnectionMakesSpace() throws IOException {
    try (EchoRouter router = start(new ConnectionLimits(100, 2, 64, NEVER, NEVER), true, true);
        RawSocket established = new RawSocket(files.socket(router.port()))) {
      assertServed(established);
      try (RawSocket oldest = new RawSocket(router.port());
          RawSocket second = new RawSocket(files.socket(router.port()));
          RawSocket third = new RawSocket(files.socket(router.port()))) {
        assertEquals("", oldest.readAll());
        assertServed(third);
        assertServed(second);
        assertServed(established);
        assertEquals(1, router.counters.unauthenticated.get());
      }
    }
  }

  @Test
  void unauthenticatedConnectionsDoNotUseUpTheTotal() throws IOException {
    try (EchoRouter router = start(new ConnectionLimits(1, 10, 64, NEVER, NEVER), false, true);
        RawSocket silent = new RawSocket(router.port());
        RawSocket caller = new RawSocket(router.port())) {
      assertEquals("", silent.readAll());
      assertServed(caller);
      try (RawSocket excess = new RawSocket(router.port())) {
        assertEquals("", excess.readAll());
      }
      assertEquals(1, router.counters.refusedConnections.get());
      assertServed(caller);
    }
  }

  @Test
  void connectionMustAuthenticateInTime() throws IOException {
    ConnectionLimits limits = new ConnectionLimits(100, 100, 64, 200, NEVER);
    try (EchoRouter tls = start(limits, true, false);
        EchoRouter rules = start(limits, false, true);
        RawSocket handshake = new RawSocket(tls.port()).send(new byte[] {22, 3, 3});
        RawSocket header = new RawSocket(rules.port()).send("POST / HTTP/1.1\r\nHost");
        RawSocket frame = new RawSocket(rules.port()).send("DEDL")) {
      for (RawSocket socket : List.of(handshake, header, frame)) {
        assertEquals("", socket.readAll());
      }
      assertEquals(1, tls.counters.unauthenticated.get());
      assertEquals(2, rules.counters.unauthenticated.get());
    }
  }

  @Test
  void withoutRulesTheHandshakeSuffices() throws IOException {
    try (EchoRouter router = start(new ConnectionLimits(100, 1, 64, NEVER, NEVER), true, false);
        RawSocket first = new RawSocket(files.socket(router.port()))) {
      assertServed(first);
      try (RawSocket second = new RawSocket(files.socket(router.port()))) {
        assertServed(second);
        assertServed(first);
      }
    }
  }

  @Test
  void clientsWaitWhileHandshakesAreAtTheirLimit() throws IOException {
    try (EchoRouter router = start(new ConnectionLimits(100, 100, 1, NEVER, NEVER), true, true)) {
      ClientSecurity web = files.as("shop/web");
      Runnable visit = () -> SecuredPort.connect(router.port(), web).close();
      IntStream.range(0, 6)
          .mapToObj(_ -> CompletableFuture.runAsync(visit, Thread.ofPlatform()::start))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Test
  void idleConnectionWithoutASessionIsClosedOnAnOpenRouter() throws IOException {
    byte[] opening = SecuredPort.opening("x");
    try (EchoRouter router = start(new ConnectionLimits(100, 100, 64, NEVER, 400), false, false);
        RawSocket session = new RawSocket(router.port()).send(opening);
        RawSocket silent = new RawSocket(router.port());
        RawSocket header = new RawSocket(router.port()).send("POST / HTTP/1.1\r\nHost");
        RawSocket frame = new RawSocket(router.port()).send("DEDL")) {
      for (RawSocket socket : List.of(silent, header, frame)) {
        assertEquals("", socket.readAll());
      }
      assertContains("a second OPEN", session.send(opening).readAll());
    }
  }

  @Test
  void headersAndOpeningFramesAreSmall() throws IOException {
    try (EchoRouter router = start(ConnectionLimits.STANDARD, false, true);
        RawSocket fitting = new RawSocket(router.port());
        RawSocket header = new RawSocket(router.port());
        RawSocket line = new RawSocket(router.port());
        RawSocket token = new RawSocket(router.port());
        RawSocket frame = new RawSocket(router.port())) {
      assertStatus(401, fitting.send(command("X: " + "x".repeat(8_000) + "\r\n", "")).readAll());
      assertContains(
          "8192", header.send(command("X: " + "x".repeat(8_192) + "\r\n", "")).readAll());
      assertContains("4096", line.send("GET /" + "x".repeat(4_096)).readAll());
      byte[] longest = SecuredPort.opening("x".repeat(8_192));
      assertContains("unauthenticated: ", token.send(Arrays.copyOf(longest, 16 + 8_192)).readAll());
      byte[] announced = Arrays.copyOf(SecuredPort.opening("x".repeat(8_193)), 16);
      assertContains("exceeds the limit of 8192 bytes", frame.send(announced).readAll());
    }
  }
}

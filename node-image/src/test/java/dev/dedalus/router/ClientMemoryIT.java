package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.router.memory.RouterMemory;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A router with about 200 kB for bodies and 350 kB for unread replies, or ten times as much. */
@Timeout(30)
class ClientMemoryIT {
  private static EchoRouter start(int factor) throws IOException {
    return new EchoRouter(
        RouterLimits.standard().withMemory(new RouterMemory(factor * 4_000_000L)));
  }

  private static String head(int length) {
    return "POST /v1/requests/command HTTP/1.1\r\nHost: x\r\nOrigin: https://app.example.com\r\n"
        + "Content-Type: text/plain\r\nContent-Length: "
        + length
        + "\r\n\r\n";
  }

  private static String post(String body) {
    return head(body.length()) + body;
  }

  /** Sends small requests, which must all succeed, until a condition holds. */
  private static void serveUntil(EchoRouter router, BooleanSupplier condition) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    try (RawSocket other = new RawSocket(router.port())) {
      do {
        assertTrue(other.send(post("hi")).readTo("}}").startsWith("HTTP/1.1 200"));
        assertTrue(System.nanoTime() - deadline < 0, "the condition did not come true");
      } while (!condition.getAsBoolean());
    }
  }

  private static void awaitFreeMemory(EchoRouter router) throws IOException {
    serveUntil(
        router,
        () -> router.tracker.memory().usage().stream().allMatch(use -> use.bytes().get() < 2_000));
  }

  @Test
  void anEvictedBodyGets429AndItsConnectionContinues() throws IOException {
    try (EchoRouter router = start(1);
        RawSocket socket = new RawSocket(router.port())) {
      socket.send(head(500_000) + "x".repeat(400_000));
      serveUntil(router, () -> router.tracker.memory().bodies().evictions().get() == 1);
      String responses = socket.send("x".repeat(100_000) + post("hi")).readTo("aGk=");
      assertTrue(responses.startsWith("HTTP/1.1 429"), responses);
      assertTrue(responses.indexOf("allow-origin") < responses.indexOf("HTTP/1.1 200"), responses);
      awaitFreeMemory(router);
    }
  }

  @Test
  void everyRequestOfAnEvictedFrameIsRefusedAndItsSessionContinues() throws IOException {
    try (EchoRouter router = start(1);
        DedalusClient client =
            DedalusClient.connect(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), router.port()),
                ClientOptions.newSession())) {
      List<CompletableFuture<Reply>> futures = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        futures.add(client.send("command", Value.bytes("x".repeat(i % 4 == 3 ? 500_000 : i))));
      }
      for (int i = 0; i < futures.size(); i++) {
        Throwable failure = futures.get(i).handle((_, thrown) -> thrown).join();
        if (failure != null || i % 4 == 3) {
          assertEquals(
              RefusalReason.BUSY, assertInstanceOf(RequestException.class, failure).reason());
        }
      }
      assertEquals("committed", client.send("command", Value.bytes("x")).join().relation());
      awaitFreeMemory(router);
    }
  }

  @Test
  void clientsThatDoNotReadAreEvicted() throws IOException {
    try (EchoRouter router = start(10)) {
      List<RawSocket> readers = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        readers.add(new RawSocket(router.port()).send(post("x".repeat(1_000_000))));
        readers.getLast().readTo("200 OK");
      }
      serveUntil(router, () -> router.tracker.memory().unread().evictions().get() >= 2);
      assertThrows(IOException.class, readers.getFirst()::readAll);
      assertTrue(readers.getLast().endOutput().readAll().endsWith("}}"));
      for (RawSocket reader : readers) {
        reader.close();
      }
      awaitFreeMemory(router);
    }
  }

  @Test
  void responsesBehindAnUnansweredRequestCount() throws IOException {
    try (EchoRouter router = start(1);
        RawSocket socket = new RawSocket(router.port())) {
      socket.send(post("silence") + post("largest"));
      assertThrows(SocketException.class, socket::readAll);
      assertEquals(1, router.tracker.memory().unread().evictions().get());
    }
  }

  @Test
  void largeAndDeferredRequestsPassOverTls(@TempDir Path directory) throws IOException {
    SecuredPort files = new SecuredPort(directory);
    try (EchoRouter router = new EchoRouter(RouterLimits.standard(), files.load(true, false));
        RawSocket socket = new RawSocket(files.socket(router.port()))) {
      String responses =
          socket.send(post("x".repeat(900_000)) + post("hi").repeat(200)).endOutput().readAll();
      assertTrue(responses.contains(":\"" + "eHh4".repeat(300_000) + "\"}}"));
      assertEquals(201, responses.split("HTTP/1.1 200 OK", -1).length - 1);
    }
  }

  @Test
  void anIncompleteHeaderCounts() throws IOException {
    try (EchoRouter router = start(1);
        RawSocket socket = new RawSocket(router.port())) {
      socket.send("GET / HTTP/1.1\r\n" + "a: b\r\n".repeat(1_000));
      serveUntil(router, () -> router.tracker.memory().fragments().evictions().get() == 1);
      assertThrows(SocketException.class, socket::readAll);
    }
  }
}

package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.process.ChildJava;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A router's process is shut down while requests are in flight. */
@Timeout(60)
class DrainIT {
  @TempDir private Path folder;
  private Path addresses;
  private EchoNode leader;

  @BeforeEach
  void startTheLeader() throws IOException {
    addresses = folder.resolve("addresses.json");
    leader = new EchoNode(RouterChild.PLAN, 1);
    leader.connect(new AddressFile(addresses));
    leader.hold();
  }

  @AfterEach
  void stopTheLeader() {
    leader.close();
  }

  @Test
  void openConnectionsAreServedUntilTheyAreRetired() throws Exception {
    try (RouterChild router = new RouterChild(addresses, 60)) {
      PortAnnouncement ports = announce(router);
      int port = ports.clientPort().orElseThrow();
      try (RawSocket idle = new RawSocket(port);
          RawSocket http = new RawSocket(port).send(command("a", "?timeout=1m"));
          DedalusClient client = connect(port)) {
        CompletableFuture<Reply> underWay = client.send("command", Value.bytes("b"));
        List<Row> waiting = leader.await(2);

        assertEquals(
            "INFO router-0: shutting down; requests in flight: 2",
            ChildJava.withoutTimes(router.terminate()));
        assertTrue(get(ports.healthPort(), "/readyz").startsWith("HTTP/1.1 503"));
        assertTrue(get(ports.healthPort(), "/healthz").startsWith("HTTP/1.1 200"));
        assertEquals(
            RefusalReason.UNREACHABLE,
            assertThrows(RequestException.class, () -> connect(port)).reason());

        idle.send(command("c", ""));
        http.send(command("d", "") + command("e", ""));
        CompletableFuture<Reply> late = client.send("command", Value.bytes("f"));
        leader.answer(leader.await(4));
        leader.answer(waiting);

        assertEquals(Value.bytes("b"), underWay.join().value("payload"));
        assertEquals(Value.bytes("f"), late.join().value("payload"));
        assertEquals(List.of("200 OK", "connection: close"), outline(idle.readAll()));
        assertEquals(
            List.of("200 OK", "200 OK", "200 OK", "connection: close"), outline(http.readAll()));
      }
      assertEquals(0, router.status());
    }
  }

  /** Returns the statuses and the {@code Connection} headers of some responses, in order. */
  private static List<String> outline(String responses) {
    return Pattern.compile("(?<=HTTP/1.1 )[^\r]+|connection: [^\r]+")
        .matcher(responses)
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Test
  void whatIsNotAnsweredInTimeIsTold() throws Exception {
    try (RouterChild router = new RouterChild(addresses, 0)) {
      int port = announce(router).clientPort().orElseThrow();
      try (RawSocket http = new RawSocket(port).send(command("a", "?timeout=5m"));
          DedalusClient client = connect(port)) {
        CompletableFuture<Reply> underWay = client.send("command", Value.bytes("b"));
        leader.await(2);
        router.terminate();
        assertEquals(RefusalReason.TIME_OUT, refusal(underWay));
        String answer = http.readAll();
        assertTrue(answer.startsWith("HTTP/1.1 504"), answer);
        assertTrue(answer.contains("no reply to command before the router shut down"), answer);
      }
      assertEquals(0, router.status());
    }
  }

  private PortAnnouncement announce(RouterChild router) throws IOException {
    PortAnnouncement ports = router.announcement();
    Map<String, String> reached =
        Map.of("leader-0-0", "127.0.0.1:" + leader.port(), "router-0", "127.0.0.1:" + ports.port());
    new AddressFile(addresses).write(reached);
    return ports;
  }

  private static RefusalReason refusal(CompletableFuture<Reply> future) {
    CompletionException e = assertThrows(CompletionException.class, future::join);
    return e.getCause() instanceof RequestException refused
        ? refused.reason()
        : RefusalReason.MALFORMED;
  }

  private static DedalusClient connect(int port) {
    return DedalusClient.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), ClientOptions.newSession());
  }

  private static String command(String payload, String query) {
    return "POST /v1/requests/command"
        + query
        + " HTTP/1.1\r\nHost: x\r\nContent-Type: text/plain\r\nContent-Length: "
        + payload.length()
        + "\r\n\r\n"
        + payload;
  }

  private static String get(int port, String path) throws IOException {
    try (RawSocket socket = new RawSocket(port)) {
      return socket
          .send("GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
          .readAll();
    }
  }
}

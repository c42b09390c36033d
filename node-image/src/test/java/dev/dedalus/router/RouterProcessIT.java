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
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SampleProgram;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RouterProcessIT {
  private static final String PLAN = "0123";

  private final List<RouterProcess> routers = new ArrayList<>();
  private final BlockingQueue<String> logged = new LinkedBlockingQueue<>();
  private EchoNode leader;

  @BeforeEach
  void start() throws IOException {
    leader = new EchoNode(PLAN, 2);
    Map<String, AddressBook.Address> addresses = new TreeMap<>();
    addresses.put("leader-0-0", new AddressBook.Address("127.0.0.1", leader.port()));
    for (int i = 0; i < 2; i++) {
      RouterSettings settings =
          new RouterSettings(
              SampleProgram.placement(),
              PLAN,
              i,
              2,
              0,
              0,
              0,
              RouterLimits.standard(),
              CorsPolicy.NONE);
      RouterProcess router = RouterProcess.start(settings, Optional.empty(), logged::add);
      routers.add(router);
      addresses.put(
          "router-" + i, new AddressBook.Address("127.0.0.1", router.announcement().port()));
    }
    AddressBook book = name -> Optional.ofNullable(addresses.get(name));
    leader.connect(book);
    routers.forEach(router -> router.connect(book));
  }

  @AfterEach
  void stop() {
    routers.forEach(RouterProcess::close);
    leader.close();
  }

  private InetSocketAddress client(int router) {
    int port = routers.get(router).announcement().clientPort().orElseThrow();
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Test
  void everyRouterAnswersItsOwnSessions() {
    for (int router = 0; router < 2; router++) {
      try (DedalusClient session =
          DedalusClient.connect(client(router), ClientOptions.newSession())) {
        Reply reply = session.send("command", Value.bytes("r" + router)).join();
        assertEquals(Value.bytes("r" + router), reply.value("payload"));
      }
    }
  }

  @Test
  void foreignSessionIsServedThroughItsHomeRouter() {
    DedalusClient atHome = DedalusClient.connect(client(0), ClientOptions.newSession());
    atHome.close();
    ClientOptions abroad = new ClientOptions(atHome.session(), 100, Duration.ZERO, 500);
    try (DedalusClient session = DedalusClient.connect(client(1), abroad)) {
      List<CompletableFuture<Reply>> futures = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        futures.add(session.send("command", Value.bytes("p" + i)));
      }
      for (int i = 0; i < 200; i++) {
        assertEquals(Value.bytes("p" + i), futures.get(i).join().value("payload"));
        assertEquals(Value.of(100 + i), futures.get(i).join().value("id"));
      }
    }
  }

  @Test
  void homeThatStopsAnswersWhatOtherRoutersHandedToIt() throws Exception {
    DedalusClient atHome = DedalusClient.connect(client(1), ClientOptions.newSession());
    atHome.close();
    ClientOptions abroad = new ClientOptions(atHome.session(), 100, Duration.ZERO, 500);
    try (DedalusClient session = DedalusClient.connect(client(0), abroad)) {
      leader.hold();
      CompletableFuture<Reply> underWay = session.send("command", Value.bytes("a"));
      List<Row> waiting = leader.await(1);
      CompletableFuture<Void> drained =
          CompletableFuture.runAsync(() -> routers.get(1).drain(Duration.ofMinutes(1)));
      assertEquals("shutting down; requests in flight: 1", logged.take());
      CompletableFuture<Reply> late = session.send("command", Value.bytes("b"));
      leader.answer(waiting);
      assertEquals(Value.bytes("a"), underWay.join().value("payload"));
      leader.answer(leader.await(1));
      assertEquals(Value.bytes("b"), late.join().value("payload"));
      drained.join();
      assertEquals(List.of(), leader.waiting());
    }
  }

  @Test
  void routerThatNeverReachedANodeRefusesItsRequestsAtShutdown() throws Exception {
    RouterSettings settings =
        new RouterSettings(
            SampleProgram.placement(),
            PLAN,
            0,
            1,
            0,
            0,
            0,
            RouterLimits.standard(),
            CorsPolicy.NONE);
    RouterProcess router = RouterProcess.start(settings, Optional.empty(), logged::add);
    routers.add(router);
    CountDownLatch sending = new CountDownLatch(1);
    router.connect(name -> {
      sending.countDown();
      return Optional.empty();
    });
    try (DedalusClient session = DedalusClient.connect(client(2), ClientOptions.newSession())) {
      CompletableFuture<Reply> held = session.send("command", Value.bytes("a"));
      sending.await();
      router.drain(Duration.ofHours(1));
      Throwable error = assertThrows(CompletionException.class, held::join).getCause();
      assertEquals(
          RefusalReason.STOPPING, assertInstanceOf(RequestException.class, error).reason());
    }
  }

  /** The leader sends rows as the interpreter does; the compiled engine sends encoded messages. */
  @Test
  void replyThatExceedsAFrameIsAnError() throws InterruptedException {
    try (DedalusClient session = DedalusClient.connect(client(0), ClientOptions.newSession())) {
      leader.hold();
      CompletableFuture<Reply> reply = session.send("command", Value.bytes("a"));
      Row request = leader.await(1).getFirst();
      Value huge = Value.BytesValue.wrap(new byte[FrameLayout.BODY_BYTES_MAX]);
      leader.answer(List.of(Row.of(request.get(0), request.get(1), huge)));
      Throwable error = assertThrows(CompletionException.class, reply::join).getCause();
      assertEquals(
          RefusalReason.REPLY_TOO_LARGE, assertInstanceOf(RequestException.class, error).reason());
    }
  }

  @Test
  void idempotencyKeyIsTheSameRequestAtEveryRouter() throws IOException {
    for (String key : List.of("a", "b", "c", "d")) {
      for (int router = 0; router < 2; router++) {
        try (RawSocket socket = new RawSocket(client(router).getPort())) {
          String answer =
              socket
                  .send(
                      "POST /v1/requests/command HTTP/1.1\r\nHost: x\r\nConnection: close\r\n"
                          + "Idempotency-Key: "
                          + key
                          + "\r\nContent-Type: text/plain\r\nContent-Length: 1\r\n\r\n"
                          + key)
                  .readAll();
          assertTrue(answer.contains("200 OK") && answer.contains("\"id\":1,"), answer);
        }
      }
    }
  }
}

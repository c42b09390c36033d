package dev.dedalus.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The Java client against a router whose every frame the test reads and writes. */
@Timeout(60)
class ReconnectIT {
  private static final ClientValue SESSION = new ClientValue(-1, 7);
  private static final RequestForm PUT =
      new RequestForm("put", List.of(new Field("key", Type.Basic.INT)), List.of("stored"));
  private static final RequestForm GET = new RequestForm("get", List.of(), List.of("stored"));
  private static final Value KEY = Value.of(5);

  private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  ReconnectIT() throws IOException {}

  @AfterEach
  void closePort() throws IOException {
    port.close();
  }

  /** The router's side of a connection. */
  private final class Router implements AutoCloseable {
    private final Socket socket = port.accept();
    private final Open open = Open.read(read());

    Router() throws IOException, MalformedFrameException {}

    Router greet(boolean offersRetire, RequestForm... requests)
        throws IOException, MalformedFrameException {
      ReplyForm stored = new ReplyForm("stored", List.of(new Field("id", Type.Basic.INT)));
      Catalogue catalogue = new Catalogue(List.of(requests), List.of(stored), Map.of());
      write(new Opened(SESSION, 1024, catalogue, List.of(), offersRetire)::write);
      if (offersRetire) {
        assertEquals(FrameType.RETIRE, read().type());
      }
      return this;
    }

    Frame read() throws IOException, MalformedFrameException {
      ByteBuf in =
          Unpooled.buffer()
              .writeBytes(socket.getInputStream().readNBytes(FrameLayout.HEADER_BYTES));
      return FrameLayout.take(in.writeBytes(socket.getInputStream().readNBytes(in.getIntLE(8))));
    }

    /** Returns the next requests, each as its number, its id and its low. */
    List<String> requests(int count) throws IOException, MalformedFrameException {
      List<String> found = new ArrayList<>();
      while (found.size() < count) {
        RequestBatch.read(
            read(),
            new WireInput(),
            2,
            (number, id, low, fields) -> found.add(number + " " + id + " " + low));
      }
      return found;
    }

    void write(Consumer<ByteBuf> frame) throws IOException {
      ByteBuf out = Unpooled.buffer();
      frame.accept(out);
      socket.getOutputStream().write(ByteBufUtil.getBytes(out));
    }

    void reply(long id) throws IOException {
      byte[] row = ByteBufUtil.getBytes(Unpooled.buffer().writeLongLE(id));
      write(out -> {
        ReplyBatch batch = new ReplyBatch(out);
        batch.add(0, new WireInput(row, 0, row.length));
        batch.end();
      });
    }

    void refuseAsStopping(long id) throws IOException {
      write(new Refused(id, RefusalReason.STOPPING, "stopping")::write);
    }

    void awaitClose() throws IOException {
      assertEquals(-1, socket.getInputStream().read());
    }

    void hangUp() throws IOException {
      socket.close();
    }

    @Override
    public void close() throws IOException {
      hangUp();
    }
  }

  private CompletableFuture<DedalusClient> connect(Duration patience) {
    return connect(Retries.NONE, patience);
  }

  private CompletableFuture<DedalusClient> connect(Retries retries, Duration patience) {
    return CompletableFuture.supplyAsync(() ->
        DedalusClient.connect(
            port.getLocalSocketAddress(),
            ClientOptions.newSession(),
            ClientSecurity.NONE,
            retries,
            patience));
  }

  private static RefusalReason reason(CompletableFuture<Reply> future) {
    Throwable cause = assertThrows(CompletionException.class, future::join).getCause();
    return assertInstanceOf(RequestException.class, cause).reason();
  }

  @Test
  void sessionMovesWhileTheOldConnectionFinishes() throws Exception {
    CompletableFuture<DedalusClient> connecting = connect(Duration.ofMinutes(1));
    try (Router old = new Router().greet(true, PUT, GET);
        DedalusClient client = connecting.join()) {
      CompletableFuture<Reply> slow = client.send("put", KEY);
      CompletableFuture<Reply> rejected = client.send("put", KEY);
      CompletableFuture<Reply> changed = client.send("get");
      assertEquals(List.of("0 1 1", "0 2 1", "1 3 1"), old.requests(3));
      old.write(Retire::write);
      old.refuseAsStopping(2);
      old.refuseAsStopping(3);
      try (Router stopping = new Router()) {
        stopping.refuseAsStopping(0);
      }
      try (Router next =
          new Router().greet(true, new RequestForm("get", PUT.fields(), GET.replies()), PUT)) {
        assertEquals(SESSION, next.open.session());
        assertEquals(List.of("1 2 1"), next.requests(1));
        assertEquals(RefusalReason.INVALID, reason(changed));
        assertEquals(List.of("get", "put"), client.catalogue().requestNames());
        next.reply(2);
        old.reply(1);
        CompletableFuture.allOf(slow, rejected).join();
        old.awaitClose();
        client.post("put", KEY);
        assertEquals(List.of("1 4 4"), next.requests(1));
      }
    }
  }

  @Test
  void clientGivesUpIfNoRouterTakesOver() throws Exception {
    CompletableFuture<DedalusClient> connecting = connect(Duration.ofMillis(200));
    try (Router old = new Router().greet(true, PUT);
        DedalusClient client = connecting.join()) {
      port.close();
      CompletableFuture<Reply> rejected = client.send("put", KEY);
      CompletableFuture<Reply> unknown = client.send("put", KEY);
      old.requests(2);
      old.write(Retire::write);
      old.refuseAsStopping(1);
      assertEquals(RefusalReason.STOPPING, reason(rejected));
      old.hangUp();
      assertEquals(RefusalReason.UNREACHABLE, reason(unknown));
      // A request whose own patience ends before the client's is refused as not sent.
      RefusalReason later;
      do {
        later = reason(client.send("put", KEY));
      } while (later == RefusalReason.STOPPING);
      assertEquals(RefusalReason.UNREACHABLE, later);
    }
  }

  @Test
  void releasedRouterGetsNoNewFrameAndIsNotReplaced() throws Exception {
    CompletableFuture<DedalusClient> connecting = connect(Duration.ofHours(1));
    try (Router released = new Router().greet(false, PUT);
        DedalusClient client = connecting.join()) {
      CompletableFuture<Reply> rejected = client.send("put", KEY);
      assertEquals(List.of("0 1 1"), released.requests(1));
      released.refuseAsStopping(1);
      assertEquals(RefusalReason.STOPPING, reason(rejected));
      released.hangUp();
      assertEquals(RefusalReason.UNREACHABLE, reason(client.send("put", KEY)));
    }
  }

  @Test
  void postsOfOneFrameHaveALowThatFitsThemAll() throws Exception {
    CompletableFuture<DedalusClient> connecting = connect(Duration.ofMinutes(1));
    try (Router router = new Router().greet(true, PUT);
        DedalusClient client = connecting.join()) {
      CompletableFuture<Reply> broken = client.send("put", KEY);
      router.requests(1);
      router.write(Retire::write);
      router.hangUp();
      assertEquals(RefusalReason.UNREACHABLE, reason(broken));
      // Both posts wait for the next connection, so they are written in one pass.
      client.post("put", KEY);
      client.post("put", KEY);
      try (Router next = new Router().greet(true, PUT)) {
        assertEquals(List.of("0 2 2", "0 3 2"), next.requests(2));
      }
    }
  }

  @RepeatedTest(20)
  void closingWritesThePendingRequests() throws Exception {
    CompletableFuture<DedalusClient> connecting = connect(Duration.ofMinutes(1));
    try (Router router = new Router().greet(true, PUT)) {
      try (DedalusClient client = connecting.join()) {
        client.post("put", KEY);
      }
      assertEquals(List.of("0 1 1"), router.requests(1));
    }
  }

  @Test
  void aSilentRouterDelaysNoCallBeyondItsTimeout() throws Exception {
    ClientOptions options = ClientOptions.newSession().withTimeout(Duration.ofMillis(100));
    var connecting =
        CompletableFuture.supplyAsync(
            () -> DedalusClient.connect(port.getLocalSocketAddress(), options));
    try (Router _ = new Router().greet(true, PUT);
        DedalusClient client = connecting.join()) {
      assertEquals(RefusalReason.TIME_OUT, reason(client.send("put", KEY)));
    }
  }

  @Test
  void aSilentConnectionIsReplacedHoweverShortTheRetriesAre() throws Exception {
    var connecting =
        CompletableFuture.supplyAsync(() ->
            DedalusClient.connect(
                port.getLocalSocketAddress(),
                ClientOptions.newSession().withTimeout(Duration.ofMillis(100)),
                ClientSecurity.NONE,
                Retries.within(Duration.ofMillis(100))));
    try (Router _ = new Router().greet(true, PUT);
        DedalusClient client = connecting.join()) {
      assertEquals(RefusalReason.TIME_OUT, reason(client.send("put", KEY)));
      port.setSoTimeout(30_000);
      try (Router next = new Router()) {
        assertEquals(SESSION, next.open.session());
      }
    }
  }

  @Test
  void aCallbackCanWaitForAnotherCallAndCloseTheClient() throws Exception {
    CompletableFuture<DedalusClient> connecting = connect(Duration.ofMinutes(1));
    try (Router router = new Router().greet(true, PUT);
        DedalusClient client = connecting.join()) {
      CompletableFuture<Void> closed =
          client
              .send("put", KEY)
              .thenRun(() -> client.send("put", KEY).join())
              .thenRun(client::close);
      router.requests(1);
      router.reply(1);
      router.requests(1);
      router.reply(2);
      closed.join();
      assertEquals(RefusalReason.UNREACHABLE, reason(client.send("put", KEY)));
    }
  }

  @Test
  void aCancelledCallIsNotRetriedAndDoesNotHoldDownTheLow() throws Exception {
    var connecting = connect(new Retries(Duration.ofMinutes(1), Set.of("put")), Duration.ZERO);
    try (Router broken = new Router().greet(true, PUT);
        DedalusClient client = connecting.join()) {
      CompletableFuture<NamedReply> cancelled = client.call("put", Map.of("key", 5));
      var _ = client.send("put", KEY);
      broken.requests(2);
      cancelled.cancel(true);
      broken.hangUp();
      try (Router next = new Router().greet(true, PUT)) {
        assertEquals(List.of("0 2 2"), next.requests(1));
      }
    }
  }

  @Test
  void onlyRepeatableRequestsAreRetriedAndNoRefusalDeniesThem() throws Exception {
    var connecting = connect(new Retries(Duration.ofMinutes(1), Set.of("put")), Duration.ZERO);
    try (Router broken = new Router().greet(true, PUT, GET);
        DedalusClient client = connecting.join()) {
      CompletableFuture<Reply> retried = client.send("put", KEY);
      CompletableFuture<Reply> refused = client.send("put", KEY);
      CompletableFuture<Reply> unsafe = client.send("get");
      broken.requests(3);
      broken.write(new Refused(3, RefusalReason.BUSY, "busy")::write);
      assertEquals(List.of("1 3 1"), broken.requests(1));
      broken.hangUp();
      assertEquals(RefusalReason.UNREACHABLE, reason(unsafe));
      try (Router next = new Router().greet(true, PUT, GET)) {
        assertEquals(SESSION, next.open.session());
        assertEquals(List.of("0 1 1", "0 2 1"), next.requests(2));
        next.write(new Refused(2, RefusalReason.QUOTA, "full")::write);
        next.reply(1);
        assertEquals("stored", retried.join().relation());
        assertEquals(RefusalReason.TIME_OUT, reason(refused));
      }
    }
  }

  @Test
  void retriesEndWithTheirTime() throws Exception {
    var connecting =
        connect(new Retries(Duration.ofMillis(300), Set.of("put")), Duration.ofHours(1));
    try (Router broken = new Router().greet(true, PUT);
        DedalusClient client = connecting.join()) {
      port.close();
      CompletableFuture<Reply> unknown = client.send("put", KEY);
      broken.requests(1);
      broken.hangUp();
      assertTrue(reason(unknown).mayHaveTakenEffect());
      assertEquals(RefusalReason.STOPPING, reason(client.send("put", KEY)));
    }
    assertThrows(
        IllegalArgumentException.class,
        () ->
            DedalusClient.connect(
                port.getLocalSocketAddress(),
                ClientOptions.newSession(),
                ClientSecurity.NONE,
                Retries.within(Duration.ofMinutes(4))));
  }
}

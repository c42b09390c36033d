package dev.dedalus.router;

import static dev.dedalus.router.SecuredPort.assertContains;
import static dev.dedalus.router.SecuredPort.command;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.ConnectionLimits;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SampleProgram;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BinaryAuthenticationIT extends SecuredRouterFixture {
  private static final Value PAYLOAD = Value.bytes("x");

  private DedalusClient connect(ClientSecurity client) {
    return SecuredPort.connect(router.port(), client);
  }

  private void assertNotConnected(RefusalReason reason, String detail, ClientSecurity client) {
    RequestException refused = assertThrows(RequestException.class, () -> connect(client));
    assertContains(detail, refused);
    assertEquals(reason, refused.reason());
  }

  private static void assertAnswered(DedalusClient client) {
    assertEquals(PAYLOAD, client.send("command", PAYLOAD).join().value("payload"));
  }

  private static RequestException refusal(DedalusClient client) {
    return assertInstanceOf(
        RequestException.class,
        assertThrows(CompletionException.class, client.send("command", PAYLOAD)::join).getCause());
  }

  @Test
  void sessionNeedsACallerThatARuleNames() throws IOException {
    assertNotConnected(RefusalReason.UNAUTHENTICATED, "requires authentication", files.tls());
    assertNotConnected(RefusalReason.UNAUTHENTICATED, "JWT", files.tls().withTokens(() -> "x"));
    assertNotConnected(RefusalReason.FORBIDDEN, "serviceaccount:other/pod", files.as("other/pod"));
    assertNotConnected(
        RefusalReason.FORBIDDEN, "certificate:other", files.as(SecuredPort.CLIENTS.issue("other")));
    try (DedalusClient client = connect(files.as(SecuredPort.CLIENTS.issue("billing")))) {
      Value large = Value.bytes("x".repeat(100_000));
      assertEquals(large, client.send("command", large).join().value("payload"));
    }
    TestCertificate forged = TestAuthority.create("clients").issue("billing");
    assertNotConnected(RefusalReason.UNREACHABLE, "", files.as(forged));
  }

  @Test
  void clientVerifiesTheRouter() {
    ClientSecurity web = files.as("shop/web");
    assertNotConnected(RefusalReason.UNREACHABLE, "matching other", web.withServerName("other"));
    assertNotConnected(
        RefusalReason.UNREACHABLE,
        "not issued by a trusted CA",
        ClientSecurity.tls(files.directory.resolve("ca.crt")));
    assertNotConnected(RefusalReason.UNAUTHENTICATED, "requires TLS", ClientSecurity.NONE);
    assertNotConnected(
        RefusalReason.UNAUTHENTICATED,
        "is missing",
        web.withTokenFile(files.directory.resolve("no")));
  }

  @Test
  void changedRulesApplyToAnOpenConnection() throws IOException {
    try (DedalusClient client = connect(files.as("shop/notes"))) {
      assertEquals(List.of("command", "put"), client.forbiddenRequests());
      assertEquals(RefusalReason.FORBIDDEN, refusal(client).reason());
      files.writeRules(SecuredPort.RULES.replace("\"note\"", "\"command\""));
      reload();
      assertAnswered(client);
      files.writeRules("");
      reload();
      assertEquals(RefusalReason.FORBIDDEN, refusal(client).reason());
      assertEquals(1, router.sessions.size());
    }
  }

  @Test
  void clientRereadsItsTokenFile() throws IOException {
    Path file = Files.writeString(files.directory.resolve("token"), files.token("shop/web") + "\n");
    try (DedalusClient client = connect(files.tls().withTokenFile(file))) {
      assertAnswered(client);
      files.now = files.start.plusSeconds(600);
      assertEquals(RefusalReason.UNAUTHENTICATED, refusal(client).reason());
      Files.writeString(file, files.token("shop/web"));
      // This request is rejected unless the timer has already reread the file.
      client.send("command", PAYLOAD).handle((_, _) -> true).join();
      assertAnswered(client);
      assertEquals(1, Set.copyOf(router.sessions).size());
    }
  }

  @Test
  void tokenOfAnotherCallerEndsTheConnection() throws IOException {
    try (RawSocket socket = new RawSocket(files.socket(router.port()))) {
      socket.send(SecuredPort.opening(files.token("shop/web"))).readTo("components");
      String rest = socket.send(SecuredPort.opening(files.token("shop/api"))).readAll();
      assertContains("unauthenticated: the token identifies another caller", rest);
    }
  }

  @Test
  void expiredConnectionGetsNoFurtherRepliesAndIsClosed() throws IOException {
    ConnectionLimits often = new ConnectionLimits(10, 10, 10, 500, 60_000);
    byte[] opening = SecuredPort.opening(files.token("shop/web"));
    try (EchoRouter strict =
            new EchoRouter(
                RouterLimits.standard().withConnections(often), files.load(false, true));
        RawSocket socket = new RawSocket(strict.port())) {
      String opened = socket.send(opening).readTo("components");
      var number = ByteBuffer.wrap(opened.getBytes(StandardCharsets.ISO_8859_1));
      ClientValue session =
          SessionNumbers.ofCaller(
              "serviceaccount:shop/web", new ClientValue(number.getLong(16), number.getLong(24)));
      strict.announce(session, "before");
      socket.readTo("before");
      files.now = files.start.plusSeconds(600);
      strict.announce(session, "hidden");
      String rest = socket.readAll();
      assertContains("unauthenticated: the token or certificate has expired", rest);
      assertFalse(rest.contains("hidden"));
    }
  }

  @Test
  void openRouterIgnoresTokensAndKeepsTheSessionNumbers() throws IOException {
    try (EchoRouter open = new EchoRouter(RouterLimits.standard(), files.load(true, false));
        DedalusClient client = SecuredPort.connect(open.port(), files.tls().withTokens(() -> "x"));
        RawSocket http = new RawSocket(files.socket(open.port()))) {
      assertAnswered(client);
      assertEquals(client.session(), open.sessions.remove());
      http.send(command("Idempotency-Key: k\r\nAuthorization: Bearer x\r\n", "x")).readTo("}}");
      assertEquals(SessionNumbers.ofIdempotencyKey("k"), open.sessions.remove());
    }
  }

  @Test
  void onlyItsOwnerResumesASessionAtAnyRouter() throws IOException, InterruptedException {
    try (EchoNode leader = new EchoNode("plan", 2);
        RouterProcess home = startRouter(0);
        RouterProcess other = startRouter(1)) {
      AddressBook book =
          name ->
              Optional.ofNullable(
                      Map.of(
                              "leader-0-0", leader.port(),
                              "router-0", home.announcement().port(),
                              "router-1", other.announcement().port())
                          .get(name))
                  .map(port -> new AddressBook.Address("127.0.0.1", port));
      leader.connect(book);
      home.connect(book);
      other.connect(book);
      leader.hold();
      ClientValue number;
      try (DedalusClient first = SecuredPort.connect(clientPort(home), files.as("shop/web"))) {
        number = first.session();
      }
      ClientValue own = sessionAtNode(leader, home, "shop/web", number);
      assertEquals(own, sessionAtNode(leader, other, "shop/web", number));
      assertNotEquals(own, sessionAtNode(leader, other, "shop/api", number));
      // A program may reveal the session that it sees.
      assertNotEquals(own, sessionAtNode(leader, home, "shop/api", own));

      ClientValue ofKey = SessionNumbers.ofIdempotencyKey("k");
      assertEquals(
          sessionAtNode(leader, home, "shop/web", ofKey),
          sessionAtNode(leader, other, "shop/web", ofKey));
    }
  }

  @Test
  void routerReportsItsFilesAndDrainsItsTlsConnections() throws IOException {
    try (RouterProcess process = startRouter(0);
        RawSocket idle = new RawSocket(files.socket(clientPort(process)))) {
      InetSocketAddress health =
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(), process.announcement().healthPort());
      assertEquals(
          new TlsStatus.Reported(new TlsStatus(Optional.empty(), security.status())),
          TlsStatus.ask(health, 30_000));
      idle.send(SecuredPort.opening(files.token("shop/web"))).readTo("components");
      CompletableFuture<Void> drained =
          CompletableFuture.runAsync(() -> process.drain(Duration.ZERO));
      assertTrue(idle.readAll().endsWith("}"));
      idle.endOutput();
      drained.join();
    }
  }

  private RouterProcess startRouter(int number) throws IOException {
    return RouterProcess.start(
        new RouterSettings(
            SampleProgram.placement(),
            "plan",
            number,
            2,
            0,
            0,
            0,
            RouterLimits.standard(),
            CorsPolicy.NONE,
            files.load(true, true),
            false,
            Optional.empty()),
        Optional.empty(),
        _ -> {});
  }

  private static int clientPort(RouterProcess process) {
    return process.announcement().clientPort().orElseThrow();
  }

  /** Resumes a session, completes a request in it, and returns the session that the node saw. */
  private ClientValue sessionAtNode(
      EchoNode leader, RouterProcess process, String account, ClientValue number)
      throws InterruptedException {
    ClientOptions resume = new ClientOptions(number, 1, Duration.ZERO, 10);
    try (DedalusClient client =
        SecuredPort.connect(clientPort(process), resume, files.as(account))) {
      assertEquals(number, client.session());
      var reply = client.send("command", PAYLOAD);
      List<Row> arrived = leader.await(1);
      leader.answer(arrived);
      assertEquals(PAYLOAD, reply.join().value("payload"));
      return (ClientValue) arrived.getFirst().get(0);
    }
  }
}

package dev.dedalus.router;

import static dev.dedalus.router.SecuredPort.assertContains;
import static dev.dedalus.router.SecuredPort.assertStatus;
import static dev.dedalus.router.SecuredPort.command;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import dev.dedalus.router.access.Rejection.Cause;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HttpAuthenticationIT extends SecuredRouterFixture {
  private static final String CLOSE = "Connection: close\r\n";
  private static final String ORIGIN = "Origin: https://app.example.com\r\n";

  private RawSocket connect() throws IOException {
    return new RawSocket(files.socket(router.port()));
  }

  /** Sends requests, and returns everything until the router closes the connection. */
  private String exchange(String requests) throws IOException {
    try (RawSocket socket = connect()) {
      return socket.send(requests).readAll();
    }
  }

  @Test
  void everyPathRequiresCredentials() throws IOException {
    for (String line :
        List.of(
            "POST /v1/requests/command", "POST /v1/requests/x", "GET /openapi.json", "OPTIONS *")) {
      String response = exchange(line + " HTTP/1.1\r\n\r\n");
      assertStatus(401, response);
      assertContains("www-authenticate: Bearer\r\n", response);
      assertContains("\"type\":\"urn:dedalus:problem:unauthenticated\"", response);
    }
    assertEquals(4, security.control().orElseThrow().rejections(Cause.NO_CREDENTIALS).get());
    assertEquals(1, files.logged.size());
    String description =
        exchange("GET /openapi.json HTTP/1.1\r\n" + CLOSE + files.bearer("shop/notes") + "\r\n");
    assertContains("\"security\":[{\"token\":[]},{\"certificate\":[]}]", description);
  }

  @Test
  void eachRequestOfAConnectionHasItsOwnCaller() throws IOException {
    String web = command(files.bearer("shop/web"), "a");
    String responses =
        exchange(web + command(files.bearer("shop/notes"), "b") + web + command("", "c") + web);
    assertEquals(
        List.of("200", "403", "200", "401"),
        List.of(responses.split("HTTP/1.1 ", -1)).stream()
            .skip(1)
            .map(r -> r.substring(0, 3))
            .toList());
    assertContains("no access rule allows serviceaccount:shop/notes to send command", responses);
    assertEquals(2, router.sessions.size());
    assertEquals(2, security.control().orElseThrow().verifications().get());
  }

  @Test
  void rejectionEndsTheConnectionWithoutWaitingForTheBody() throws IOException {
    String head = "POST /v1/requests/command HTTP/1.1\r\nContent-Length: 1000000\r\n";
    assertStatus(401, exchange(head + "Expect: 100-continue\r\n\r\n"));
    assertStatus(403, exchange(head + files.bearer("other/pod") + "\r\n"));
    assertStatus(401, exchange(head + files.bearer("shop/web").repeat(2) + "\r\n"));
    long verified = security.control().orElseThrow().verifications().get();
    String invalid = exchange(command("Authorization: Bearer a.b.c\r\n", "x").repeat(20));
    assertContains("www-authenticate: Bearer error=\"invalid_token\"", invalid);
    assertEquals(verified + 1, security.control().orElseThrow().verifications().get());
  }

  @Test
  void preflightNeedsNoCredentialsAndPagesCanReadARejection() throws IOException {
    String preflight =
        "OPTIONS /v1/requests/command HTTP/1.1\r\nAccess-Control-Request-Method: POST\r\n" + ORIGIN;
    try (RawSocket socket = connect()) {
      String allowed = socket.send(preflight + "\r\n").readTo("\r\n\r\n");
      assertStatus(200, allowed);
      assertContains("authorization", allowed);
      assertStatus(200, socket.send(command(ORIGIN + files.bearer("shop/web"), "x")).readTo("}}"));
      String smuggled = command(files.bearer("shop/web"), "y");
      socket.send(preflight + "Content-Length: " + smuggled.length() + "\r\n\r\n" + smuggled);
      assertStatus(200, socket.readTo("\r\n\r\n"));
      String rejected = socket.send(command(ORIGIN, "x")).readAll();
      assertStatus(401, rejected);
      assertContains("access-control-allow-origin: https://app.example.com", rejected);
    }
    assertEquals(1, router.sessions.size());
  }

  @Test
  void keysAndSessionsBelongToTheCaller() throws IOException {
    String key = "Idempotency-Key: order-1\r\n" + CLOSE;
    assertStatus(200, exchange(command(key + files.bearer("shop/web"), "a")));
    assertStatus(200, exchange(command(key + files.bearer("shop/api"), "b")));
    assertStatus(422, exchange(command(key + files.bearer("shop/web"), "b")));
    ClientValue number = SessionNumbers.ofIdempotencyKey("order-1");
    assertEquals(
        SessionNumbers.ofCaller("serviceaccount:shop/web", number), router.sessions.remove());
    assertEquals(
        SessionNumbers.ofCaller("serviceaccount:shop/api", number), router.sessions.remove());

    for (String account : List.of("shop/web", "shop/api", "shop/web")) {
      assertStatus(200, exchange(command(CLOSE + files.bearer(account), "a")));
    }
    List<ClientValue> sessions = List.copyOf(router.sessions);
    assertNotEquals(sessions.get(0), sessions.get(1));
    assertEquals(sessions.get(0), sessions.get(2));
  }

  @Test
  void certificateLosesAccessOnAnOpenConnection() throws IOException {
    TestCertificate billing =
        SecuredPort.CLIENTS.issue(
            files.start.minusSeconds(60), files.start.plusSeconds(60), "billing");
    try (RawSocket expiring = new RawSocket(files.socket(router.port(), billing));
        RawSocket untrusted = new RawSocket(files.socket(router.port(), billing));
        RawSocket both = new RawSocket(files.socket(router.port(), billing))) {
      assertStatus(200, expiring.send(command("", "x")).readTo("}}"));
      assertStatus(200, untrusted.send(command("", "x")).readTo("}}"));
      assertStatus(401, both.send(command("Authorization: Bearer a.b.c\r\n", "x")).readAll());
      files.now = files.start.plusSeconds(60);
      assertContains("has expired", expiring.send(command("", "x")).readAll());
      files.now = files.start;
      TestAuthority.writeBundle(files.directory.resolve("ca.crt"), SecuredPort.ROUTERS);
      reload();
      assertContains("not issued by a trusted CA", untrusted.send(command("", "x")).readAll());
    }
  }

  @Test
  void renewedCertificateIsServedWhileOldConnectionsContinue() throws IOException {
    String request = command(files.bearer("shop/web"), "x");
    try (RawSocket old = connect()) {
      assertStatus(200, old.send(request).readTo("}}"));
      TestCertificate renewed = SecuredPort.ROUTERS.issue("localhost");
      renewed.writeTo(files.directory);
      reload();
      try (SSLSocket socket = files.socket(router.port())) {
        assertEquals(renewed.certificate(), socket.getSession().getPeerCertificates()[0]);
      }
      assertStatus(200, old.send(request).readTo("}}"));
    }
  }

  @Test
  void clientMayEndItsOutputOrExceedTheLimitUnderTls() throws IOException {
    try (RawSocket socket = connect()) {
      String late =
          command(files.bearer("shop/web"), "silence").replace("command", "command?timeout=50ms");
      assertStatus(504, socket.send(late).endOutput().readAll());
    }
    assertStatus(413, exchange(command(files.bearer("shop/web"), "x".repeat((1 << 20) + 1))));
  }

  /** The request and the end of the input tend to arrive during the last step of the handshake. */
  @Test
  void requestIsAnsweredIfTheClientEndsItsOutputAtOnce() throws IOException {
    String request = command(files.bearer("shop/web"), "x");
    for (int i = 0; i < 10; i++) {
      try (RawSocket socket = connect()) {
        assertStatus(200, socket.send(request).endOutput().readAll());
      }
    }
  }

  @Test
  void plaintextAndOldTlsAreRefused() throws IOException {
    try (RawSocket plain = new RawSocket(router.port());
        SSLSocket old = files.socket(router.port())) {
      String response = plain.send(command(files.bearer("shop/web"), "x")).readAll();
      assertStatus(401, response);
      assertContains("this router requires TLS", response);
      old.setEnabledProtocols(new String[] {"TLSv1.2"});
      assertThrows(IOException.class, old::startHandshake);
    }
    assertStatus(401, exchange(command("", "x")));
    assertEquals(1, router.counters.handshakeFailures.get());
    assertEquals(1, security.control().orElseThrow().rejections(Cause.NO_TLS).get());
    assertEquals(0, router.sessions.size());
  }

  @Test
  void eachRequestOfABatchIsAuthorizedAlone() throws IOException {
    String body =
        BatchIT.command("YQ==", "") + "{\"request\": \"note\", \"fields\": {\"text\": \"a\"}}";
    assertStatus(401, exchange(BatchIT.call("", "", body)));
    String response = exchange(BatchIT.call("", CLOSE + files.bearer("shop/notes"), body));
    assertContains("{\"index\":0,\"status\":403,", response);
    assertContains("{\"index\":1,\"status\":202}", response);
    assertEquals(0, router.sessions.size());
  }

  @Test
  void theSessionOfABatchBelongsToItsCaller() throws IOException {
    String query = "?low=1&session=80" + "0".repeat(30);
    assertStatus(
        200,
        exchange(
            BatchIT.call(
                query, CLOSE + files.bearer("shop/web"), BatchIT.command("YQ==", ", \"id\": 1"))));
    assertEquals(
        SessionNumbers.ofCaller(
            "serviceaccount:shop/web", new Value.ClientValue(Long.MIN_VALUE, 0)),
        router.sessions.remove());
  }
}

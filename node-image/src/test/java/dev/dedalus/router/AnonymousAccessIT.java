package dev.dedalus.router;

import static dev.dedalus.router.SecuredPort.assertContains;
import static dev.dedalus.router.SecuredPort.assertStatus;
import static dev.dedalus.router.SecuredPort.command;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RequestException;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port that serves clients with and without the binding, and is closed while they use it. */
class AnonymousAccessIT extends SecuredRouterFixture {
  private static final Value PAYLOAD = Value.bytes("x");
  private static final String TOKEN = "the-token";
  private static final String CLOSE = "Connection: close\r\n";

  private void admit(boolean anonymous, boolean plaintext) throws IOException {
    List<String> hashes = List.of(AccessFile.hash(TOKEN));
    AccessFile file = new AccessFile(Optional.empty(), hashes, List.of(), anonymous, plaintext);
    Files.writeString(files.directory.resolve("access.json"), file.toJson());
    reload();
  }

  private String send(boolean tls, String headers) throws IOException {
    try (RawSocket socket =
        tls ? new RawSocket(files.socket(router.port())) : new RawSocket(router.port())) {
      return socket.send(command(headers + CLOSE, "x")).readAll();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, false, , 200, 1",
    "true, true, false, Basic YTpi, 200, 1",
    "true, true, true, Bearer other, 200, 1",
    "true, true, false, Bearer the-token, 200, 1",
    "true, true, true, Bearer the-token, 200, 0",
    "true, false, true, , 200, 1",
    "true, false, false, , 401, 0",
    "false, true, false, Bearer the-token, 200, 1",
    "false, true, false, , 401, 0",
    "false, false, false, Bearer the-token, 401, 0",
    "false, false, true, Bearer other, 401, 0",
    "false, false, true, , 401, 0",
    "false, false, true, Bearer the-token, 200, 0"
  })
  void theAccessFileDecidesAndInsecureRequestsAreCounted(
      boolean anonymous,
      boolean plaintext,
      boolean tls,
      String credentials,
      int status,
      int insecure)
      throws IOException {
    admit(anonymous, plaintext);
    assertStatus(
        status, send(tls, credentials == null ? "" : "Authorization: " + credentials + "\r\n"));
    assertEquals(insecure, security.control().orElseThrow().insecureRequests().get());
    assertEquals(anonymous, security.status().orElseThrow().anonymous());
  }

  @Test
  void eachRequestOfAConnectionNeedsATokenThatIsStillValid() throws IOException {
    admit(false, true);
    String valid = command("Authorization: Bearer " + TOKEN + "\r\n", "x");
    try (RawSocket other = new RawSocket(router.port());
        RawSocket revoked = new RawSocket(router.port())) {
      assertStatus(200, other.send(valid).readTo("}}"));
      assertStatus(401, other.send(command("Authorization: Bearer other\r\n", "x")).readAll());

      assertStatus(200, revoked.send(valid).readTo("}}"));
      List<String> hashes = List.of(AccessFile.hash("next"));
      AccessFile rotated = new AccessFile(Optional.empty(), hashes, List.of(), false, true);
      Files.writeString(files.directory.resolve("access.json"), rotated.toJson());
      reload();
      assertStatus(401, revoked.send(valid).readAll());
    }
  }

  @Test
  void aRetryAcrossTheSwitchHasTheSameSession() throws IOException {
    String key = "Idempotency-Key: once\r\n";
    admit(true, true);
    assertStatus(200, send(false, key));
    admit(false, false);
    assertStatus(200, send(true, key + "Authorization: Bearer " + TOKEN + "\r\n"));

    assertEquals(Set.of(SessionNumbers.ofIdempotencyKey("once")), Set.copyOf(router.sessions));
  }

  @Test
  void closingAppliesToOpenConnectionsAndSparesThoseOfTheBinding() throws IOException {
    admit(true, true);
    try (DedalusClient plain = connect(ClientSecurity.NONE.withTokens(() -> TOKEN));
        DedalusClient anonymous = connect(files.tls());
        DedalusClient bound = connect(files.tls().withTokens(() -> TOKEN))) {
      List.of(plain, anonymous, bound).forEach(AnonymousAccessIT::call);
      assertEquals(2, security.control().orElseThrow().insecureRequests().get());

      admit(false, false);
      assertContains("requires TLS", rejection(plain));
      assertContains("spec.access.anonymous", rejection(anonymous));
      call(bound);
    }
  }

  private DedalusClient connect(ClientSecurity client) {
    return SecuredPort.connect(router.port(), client);
  }

  private static void call(DedalusClient client) {
    assertEquals(PAYLOAD, client.send("command", PAYLOAD).join().value("payload"));
  }

  private static RequestException rejection(DedalusClient client) {
    return assertInstanceOf(
        RequestException.class,
        assertThrows(CompletionException.class, () -> call(client)).getCause());
  }
}

package dev.dedalus.operator.tls;

import static dev.dedalus.operator.tls.SimulatedProtocol.ROUTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.crds.status.TlsSummary;
import dev.dedalus.pki.Validity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Secret for clients, and the rotation of its token. */
class BindingTest {
  private static final String BINDING = "durable-app";

  private final SimulatedProtocol protocol = SimulatedProtocol.running("");
  private final String first = token();

  private String token() {
    return protocol.store.get(BINDING, "token");
  }

  private boolean accepts(String token) {
    List<String> hashes = protocol.pod(ROUTERS).access().orElseThrow().tokenHashes();
    assertTrue(hashes.size() <= 2);
    return hashes.contains(AccessFile.hash(token));
  }

  private TlsSummary summary() {
    return protocol.report.summary().orElseThrow();
  }

  @Test
  void onlyTheBindingAndTheStateHaveTheToken() {
    assertEquals(
        Map.of(
            "type", "dedalus",
            "uri", "https://durable.test.svc:8080",
            "host", "durable.test.svc",
            "port", "8080",
            "token", first,
            "revision", "0",
            "header", "Authorization: Bearer " + first,
            "ca.crt", protocol.store.get("durable-ca", "ca.crt")),
        protocol.store.get(BINDING));
    assertEquals(Optional.of(BINDING), protocol.report.binding());
    assertEquals(
        List.of(BINDING, SimulatedProtocol.STATE),
        protocol.store.objects.keySet().stream()
            .filter(name -> protocol.store.get(name).toString().contains(first))
            .toList());
    assertNotEquals(first, SimulatedProtocol.running("").store.get(BINDING, "token"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, Integer.MAX_VALUE})
  void aRotationRejectsNoClientEvenIfTheOperatorKeepsCrashing(int writesPerLife) {
    protocol.writesPerLife = writesPerLife;
    protocol.spec("access: {token: {revision: 1, gracePeriod: 60s}}");
    protocol.until(() -> {
      assertTrue(accepts(token()));
      return !token().equals(first);
    });

    Instant replaced = protocol.now;
    protocol.until(() -> {
      assertTrue(accepts(token()));
      return !accepts(first);
    });
    assertTrue(Duration.between(replaced, protocol.now).toSeconds() >= 60);
    protocol.rounds();
    assertEquals(1, summary().tokenRevision());
    assertNull(summary().previousTokenExpiry());
  }

  @Test
  void aSilentRouterCannotKeepALeakedTokenValid() {
    protocol.down.add(ROUTERS);
    protocol.spec("access: {token: {revision: 1, gracePeriod: 0s}}");
    protocol.rounds();
    assertEquals(first, token());

    protocol.now = protocol.now.plus(Validity.DELIVERY);
    protocol.rounds();
    assertEquals(
        List.of(AccessFile.hash(token())),
        AccessFile.parse(protocol.store.get("durable-access", "access.json")).tokenHashes());
    assertNotEquals(first, token());
    assertEquals(List.of("TokenRotated"), protocol.events);
  }

  @Test
  void aShorterGracePeriodAppliesToARotationInProgress() {
    protocol.spec("access: {token: {revision: 1}}");
    protocol.until(() -> summary().previousTokenExpiry() != null);
    Instant expiry = Instant.parse(Objects.requireNonNull(summary().previousTokenExpiry()));
    assertEquals(protocol.now.plus(Duration.ofHours(1)), expiry);
    String second = token();

    protocol.spec("access: {token: {revision: 2, gracePeriod: 0s}}");
    protocol.until(() -> !accepts(second));
    assertFalse(accepts(first));
    assertTrue(accepts(token()));
  }

  @Test
  void aRevertedRotationLeavesTheToken() {
    protocol.spec("access: {token: {revision: 1}}");
    protocol.reconcile();
    protocol.spec("");
    protocol.rounds();
    assertEquals(first, token());
    assertEquals(1, protocol.pod(ROUTERS).access().orElseThrow().tokenHashes().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {BINDING, SimulatedProtocol.STATE})
  void theTokenSurvivesTheDeletionOfASecret(String name) {
    protocol.store.objects.remove(name);
    protocol.rounds();
    assertEquals(first, token());
    assertTrue(accepts(first));
  }

  @Test
  void aDeletedStateDoesNotSkipARotation() {
    protocol.spec("access: {token: {revision: 1, gracePeriod: 0s}}");
    protocol.store.objects.remove(SimulatedProtocol.STATE);
    protocol.until(() -> {
      assertTrue(accepts(token()));
      return !accepts(first);
    });
    assertEquals(1, summary().tokenRevision());
  }

  @Test
  void rulesEndTheTokenForGood() {
    protocol.spec("access: {rules: []}");
    protocol.rounds();
    assertFalse(accepts(first));
    assertEquals("", protocol.store.get(BINDING, "header"));

    protocol.spec("");
    protocol.rounds();
    assertFalse(accepts(first));
    assertTrue(accepts(token()));
  }

  @Test
  void aBindingThatCannotBeWrittenDelaysARotation() {
    protocol.store.forbidden.add(BINDING);
    protocol.spec("access: {token: {revision: 1, gracePeriod: 0s}}");
    protocol.rounds();
    protocol.now = protocol.now.plus(Validity.DELIVERY);
    protocol.rounds();
    assertTrue(accepts(first));
    assertEquals(Reason.CertificateProblem, protocol.report.reason());
  }

  @Test
  void theBindingHasTheCaOfTheUsersCertificate() {
    protocol.store.objects.put("mine", Map.of("ca.crt", "my CA", "tls.key", "my key"));
    protocol.spec("access: {tls: {secretName: mine}}");
    protocol.reconcile();
    assertEquals("my CA", protocol.store.get(BINDING, "ca.crt"));
    assertFalse(protocol.store.get(BINDING).toString().contains("my key"));
  }
}

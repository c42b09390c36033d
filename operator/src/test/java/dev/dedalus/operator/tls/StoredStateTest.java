package dev.dedalus.operator.tls;

import static dev.dedalus.operator.tls.SimulatedProtocol.NAMES;
import static dev.dedalus.operator.tls.SimulatedProtocol.REPLICA;
import static dev.dedalus.operator.tls.SimulatedProtocol.START;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.crds.Access;
import dev.dedalus.crds.AccessRule;
import dev.dedalus.crds.Tls;
import dev.dedalus.pki.Certificates;
import dev.dedalus.pki.Credential;
import dev.dedalus.pki.Validity;
import io.fabric8.kubernetes.api.model.Secret;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored form of the state, and the limits of what the operator keeps in memory. */
class StoredStateTest {
  private static final Path STORED =
      Path.of("src/test/resources/dev/dedalus/operator/tls/state.json");

  @Test
  void aStoredStateOpens() throws IOException {
    TlsState state = TlsState.parse(Map.of("state.json", Files.readString(STORED)));
    assertEquals(new ModeSwitch(Optional.of(PeerTlsMode.SPEAK), Optional.of(START)), state.peers());
    assertEquals(new Tls(Tls.Peers.Disabled, null, "24h", "365d", 3), state.settings().tls());
    assertEquals(Duration.ofDays(7), state.settings().caNotice());
    assertEquals(
        List.of(new AccessRule(List.of("shop/web"), List.of(), List.of("get"))),
        state.settings().rules());
    assertEquals(Optional.empty(), state.settings().token());
    assertEquals(state, TlsState.parse(state.data()));
  }

  @Test
  void aStoredStateWithATokenOpens() throws IOException {
    String text = Files.readString(STORED.resolveSibling("state-2.json")).strip();
    TlsState state = TlsState.parse(Map.of("state.json", text));

    assertEquals(
        Optional.of(new TokenRotation("old", 1, "new", null, START.toString())), state.token());
    assertEquals(
        new TlsSettings.Admission(false, true, new Access.Token(2, "1h")),
        state.settings().admission());
    assertEquals(text, state.data().get("state.json"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "[]", "{\"mode\": \"require\"}"})
  void anIncompleteStateIsRefused(String text) {
    assertThrows(IllegalArgumentException.class, () -> TlsState.parse(Map.of("state.json", text)));
  }

  @Test
  void theCacheOfSecretsIsBounded() {
    SecretCache cache = new SecretCache();
    for (int i = 0; i <= SecretCache.SECRETS_MAX; i++) {
      cache.put("secret-" + i, new Secret(), START);
    }
    assertFalse(cache.get("secret-0", START).isPresent());
    assertTrue(cache.get("secret-1", START).isPresent());
    assertFalse(cache.get("secret-1", START.plus(SecretCache.AGE_MAX)).isPresent());
  }

  @Test
  void onlyTheNewestCertificatesAreRemembered() {
    List<String> many = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
    Credential any = Certificates.authority("any", Validity.from(START, Duration.ofDays(1)));
    assertEquals(many.subList(0, Leaf.PREDECESSORS_MAX), new Leaf(any, many).predecessors());
  }

  @Test
  void theIssuersKeysAreSortedAndReusedBriefly() {
    IssuerKeys keys = new IssuerKeys();
    Optional<IssuerKeys.Keys> sorted = Optional.of(new IssuerKeys.Keys("i", "{\"keys\":[1,2]}"));
    assertEquals(sorted, keys.current(_ -> "{\"issuer\": \"i\", \"keys\": [2, 1]}", START));
    assertEquals(sorted, keys.current(_ -> null, START.plusSeconds(1)));
    assertEquals(Optional.empty(), keys.current(_ -> null, START.plus(IssuerKeys.AGE_MAX)));
  }

  @Test
  void theMetricsShowWhatIsServedAndForgetDeletedProtocols() throws Exception {
    SimulatedProtocol protocol = SimulatedProtocol.running("");
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    TlsMetrics metrics = new TlsMetrics(registry, () -> protocol.now);
    Gauge expiry = registry.get("dedalus.operator.certificate.expiry.timestamp.seconds").gauge();
    SimulatedPod pod = protocol.pod(REPLICA);
    protocol.now = protocol.now.plus(Duration.ofDays(61));
    List<PodReport> reports = List.of(new PodReport(pod.pod, pod.answer(0), true));
    metrics.record(
        "uid",
        new TlsReconciler(protocol.store, NAMES, List.of(), reports, protocol.now)
            .run(Optional.empty(), Optional::empty));
    assertEquals(
        pod.certificate().getNotAfter().toInstant().getEpochSecond(), (long) expiry.value());
    assertEquals(4, registry.get("dedalus.operator.certificates.issued").counter().count());
    protocol.now = protocol.now.plus(TlsMetrics.AGE_MAX).plusSeconds(1);
    assertTrue(Double.isNaN(expiry.value()));
  }
}

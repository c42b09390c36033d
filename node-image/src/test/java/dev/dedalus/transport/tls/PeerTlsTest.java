package dev.dedalus.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.admin.plan.PeerIdentity;
import dev.dedalus.certificates.CertificateRequest;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import dev.dedalus.placement.Placement;
import dev.dedalus.transport.WireProgram;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerTlsTest {
  private static final String SELF = "alpha-0-0";
  private static final String DOMAIN = TestCredentials.DOMAIN;

  private final Placement placement = WireProgram.placement();
  private final TestAuthority authority = TestAuthority.create("ca");
  @TempDir Path parent;

  private TestCredentials credentials() throws IOException {
    return new TestCredentials(parent, placement, SELF, authority, DOMAIN);
  }

  private Optional<PeerTls> start(Map<String, String> environment) throws IOException {
    return PeerTls.start(environment, placement, SELF, _ -> {});
  }

  private static Map<String, String> environment(Path directory) {
    return Map.of(
        PeerIdentity.DIRECTORY_VARIABLE,
        directory.toString(),
        PeerIdentity.DOMAIN_VARIABLE,
        DOMAIN);
  }

  private void assertStartFails(String reason, Map<String, String> environment) {
    String message =
        String.valueOf(assertThrows(IOException.class, () -> start(environment)).getMessage());
    assertTrue(message.contains(reason), message);
  }

  @Test
  void isOffOnlyIfNeitherVariableIsSet() throws IOException {
    assertEquals(Optional.empty(), start(Map.of()));
    assertStartFails("set both", Map.of(PeerIdentity.DIRECTORY_VARIABLE, parent.toString()));
    assertStartFails("set both", Map.of(PeerIdentity.DOMAIN_VARIABLE, DOMAIN));
    assertStartFails("tls.crt does not exist", environment(parent));
  }

  @Test
  void aCertificateThatPeersWouldRejectStopsTheStartAndIsNotReloaded() throws IOException {
    TestCredentials own = credentials();
    TlsStatus.Certificate first = own.status().certificate();
    List<Map.Entry<String, TestCertificate>> unusable =
        List.of(
            Map.entry("needs a certificate for " + own.name(), authority.issue("router." + DOMAIN)),
            Map.entry("needs a certificate for", authority.issue("*." + DOMAIN)),
            Map.entry("not issued by a trusted CA", TestAuthority.create("b").issue(own.name())),
            Map.entry(
                "client authentication",
                authority.request(own.name()).usages(CertificateRequest.Usage.SERVER).issue()));
    for (var each : unusable) {
      own.present(each.getValue());
      assertEquals(first, own.status().certificate());
      assertTrue(own.status().error().orElseThrow().contains(each.getKey()), each.getKey());
      assertStartFails(each.getKey(), environment(own.directory()));
    }
  }

  @Test
  void acceptsTheKeysAndChainsOfOtherIssuers() throws IOException {
    TestCredentials own = credentials();
    for (var kind : List.of(CertificateRequest.Key.RSA, CertificateRequest.Key.ED25519)) {
      TestCertificate issued =
          authority.intermediate("below").request("other.example", own.name()).key(kind).issue();
      own.present(issued);
      assertEquals(Optional.empty(), own.status().error());
      assertEquals(TlsStatus.Certificate.of(issued.certificate()), own.status().certificate());
    }
  }

  @Test
  void anInvalidModeChangesNothingAndAMissingOneRequiresTls() throws IOException {
    TestCredentials own = credentials().mode(PeerTlsMode.SPEAK);
    Files.writeString(own.directory().resolve("mode"), "");
    assertEquals(PeerTlsMode.SPEAK, own.reload().status().mode());
    assertStartFails("accept, speak or require", environment(own.directory()));
    Files.delete(own.directory().resolve("mode"));
    assertEquals(PeerTlsMode.REQUIRE, own.reload().status().mode());
  }

  @Test
  void keepsTheOldCertificateUntilTheNewOneIsValid() throws IOException {
    TestCredentials own = credentials();
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    own.tls().orElseThrow().register(registry);
    Instant start = own.now().plus(Duration.ofHours(1));
    Instant end = start.plus(Duration.ofHours(1));
    own.present(authority.issue(start, end, own.name()));
    assertTrue(own.status().error().orElseThrow().contains("not valid before"));
    assertEquals(1, registry.get("dedalus.tls.reload.failures").functionCounter().count());

    own.clock(start);
    assertEquals(Optional.empty(), own.status().error());
    assertEquals(
        (double) end.getEpochSecond(),
        registry.get("dedalus.tls.certificate.expiry.timestamp.seconds").gauge().value());
  }

  @Test
  void startsWithAnExpiredCertificateSoThatARenewalNeedsNoRestart() throws IOException {
    TestCredentials own = credentials();
    Instant end = own.now().minusSeconds(60);
    authority.issue(end.minusSeconds(60), end, own.name()).writeTo(own.directory());
    try (PeerTls tls = start(environment(own.directory())).orElseThrow()) {
      assertEquals(end, tls.status().certificate().notAfter());
    }
  }
}

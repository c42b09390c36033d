package dev.dedalus.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificates.CertificateRequest.Usage;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustBundleTest {
  private final TestAuthority authority = TestAuthority.create("ca");

  /** Not the system's time, so that a validator that ignores the clock fails these tests. */
  private final Instant now =
      Instant.now().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);

  @TempDir Path directory;

  private TrustBundle bundle(TestAuthority... authorities) throws IOException {
    Path file = TestAuthority.writeBundle(directory.resolve("ca.crt"), authorities);
    return TrustBundle.parse(FileContent.read(file), InstantSource.fixed(now));
  }

  private String rejection(TestCertificate issued) {
    return TlsFailures.describe(
        assertThrows(
            CertificateException.class, () -> bundle(authority).verifyClient(issued.chain())));
  }

  @Test
  void trustsEveryAuthorityOfTheBundleEvenIfTheyHaveTheSameName() throws Exception {
    TestAuthority next = TestAuthority.create("ca");
    TrustBundle both = bundle(authority, next);
    both.verifyClient(authority.issue("a").chain());
    both.verifyServer(next.issue("a").chain());
    both.verifyServer(next.intermediate("below").issue("a").chain());
    assertEquals("the certificate is not issued by a trusted CA", rejection(next.issue("a")));
    assertEquals(
        "the certificate is not issued by a trusted CA",
        rejection(TestAuthority.create("other").issue("a")));
  }

  @Test
  void toleratesAnIssuerWhoseClockIsAheadButNoExpiry() throws Exception {
    Instant latest = now.plus(TrustBundle.CLOCK_SKEW_MAX);
    Instant end = now.plusSeconds(3_600);
    bundle(authority).verifyClient(authority.issue(latest, end, "a").chain());
    assertTrue(
        rejection(authority.issue(latest.plusSeconds(1), end, "a")).contains("not valid before"));
    assertEquals(
        "the certificate expired at " + now.minusSeconds(1),
        rejection(authority.issue(now.minusSeconds(60), now.minusSeconds(1), "a")));
  }

  @Test
  void checksTheExtendedKeyUsage() throws Exception {
    TestCertificate server = authority.request("a").usages(Usage.SERVER).issue();
    bundle(authority).verifyServer(server.chain());
    assertTrue(rejection(server).contains("client authentication"));
  }
}

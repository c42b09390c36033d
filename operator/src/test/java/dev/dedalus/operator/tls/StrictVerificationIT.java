package dev.dedalus.operator.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.ClientTls;
import dev.dedalus.pki.Certificates;
import dev.dedalus.pki.Credential;
import dev.dedalus.pki.PemText;
import dev.dedalus.pki.Validity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificates as OpenSSL judges them. Python's {@code ssl} applies the same strict rules. */
class StrictVerificationIT {
  private static final Instant ISSUED = Instant.parse("2030-01-01T00:00:00Z");
  private static final Validity VALIDITY = Validity.from(ISSUED, Duration.ofMinutes(2));

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void requireOpenssl() {
    Assumptions.assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/openssl")), "/usr/bin/openssl is not installed");
  }

  @Test
  void certificatesPassOnASlowClockAndOnlyForTheirNamesAndPurposes() throws Exception {
    String protocol = "p".repeat(40);
    Credential old = Certificates.authority(protocol, VALIDITY);
    Credential authority = Certificates.authority(protocol, VALIDITY);
    Files.writeString(
        folder.resolve("ca.crt"), PemText.of(List.of(old.certificate(), authority.certificate())));
    TlsNames names = new TlsNames("n".repeat(63), protocol, List.of());
    ClientTls tls =
        new ClientTls(null, List.of("*.example.com", "2001:db8::1"), "corp.test", "0s", null);

    List<String> all = names.serviceNames(tls);
    Credential server = Certificates.issue(authority, all, Certificates.Purpose.SERVER, VALIDITY);
    assertTrue(Certificates.hasNames(server.certificate(), all));
    String service = protocol + "." + names.namespace() + ".svc.corp.test";
    assertTrue(verifies(server, "-purpose", "sslserver", "-verify_hostname", service));
    assertTrue(verifies(server, "-verify_hostname", "kv.example.com", "-verify_ip", "2001:db8::1"));
    assertFalse(verifies(server, "-verify_hostname", "example.org"));
    assertFalse(verifies(server, "-purpose", "sslclient"));

    Credential peer =
        Certificates.issue(authority, names.identities(), Certificates.Purpose.PEER, VALIDITY);
    assertTrue(verifies(peer, "-purpose", "sslclient"));
    assertTrue(verifies(peer, "-purpose", "sslserver"));
  }

  @Test
  void keysAreReadInTheFormatsThatOtherToolsWrite() throws Exception {
    for (String algorithm : List.of("rsa:2048", "ec:parameters")) {
      assertTrue(openssl("ecparam", "-name", "prime256v1", "-out", "parameters"));
      assertTrue(
          openssl(
              "req",
              "-x509",
              "-newkey",
              algorithm,
              "-nodes",
              "-subj",
              "/CN=a",
              "-keyout",
              "pkcs8",
              "-out",
              "certificate"));
      assertTrue(openssl("pkey", "-in", "pkcs8", "-traditional", "-out", "traditional"));
      String certificate = Files.readString(folder.resolve("certificate"));
      for (String format : List.of("pkcs8", "traditional")) {
        String key = Files.readString(folder.resolve(format));
        Credential read = Credential.parse(Map.of("tls.crt", certificate, "tls.key", key));
        Files.writeString(folder.resolve("copy"), PemText.of(read.key()));
        assertTrue(openssl("pkey", "-in", "copy", "-noout"));
        assertEquals(read, Credential.parse(new Leaf(read, List.of()).data()));
      }
    }
  }

  private boolean verifies(Credential credential, String... options) throws Exception {
    Files.writeString(folder.resolve("tls.crt"), PemText.of(credential.chain()));
    String slowClock = Long.toString(ISSUED.minus(Duration.ofMinutes(59)).getEpochSecond());
    List<String> words =
        new ArrayList<>(
            List.of("verify", "-x509_strict", "-CAfile", "ca.crt", "-attime", slowClock));
    words.addAll(List.of(options));
    words.add("tls.crt");
    return openssl(words.toArray(String[]::new));
  }

  private boolean openssl(String... arguments) throws Exception {
    List<String> words = new ArrayList<>(List.of("/usr/bin/openssl"));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }
}

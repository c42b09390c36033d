package dev.dedalus.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/** A CA with an EC key, whose certificates pass {@code openssl verify -x509_strict}. */
public final class TestAuthority {
  private final TestCertificate own;
  private final boolean root;

  private TestAuthority(TestCertificate own, boolean root) {
    this.own = own;
    this.root = root;
  }

  /** Creates a root CA. */
  public static TestAuthority create(String name) {
    return new TestAuthority(new CertificateRequest(null, List.of(name)).issueAuthority(), true);
  }

  /** Creates a CA below this one. The chains of its certificates include it. */
  public TestAuthority intermediate(String name) {
    return new TestAuthority(request(name).issueAuthority(), false);
  }

  /** Issues a certificate with the defaults of {@link CertificateRequest}. */
  public TestCertificate issue(String... names) {
    return request(names).issue();
  }

  /** Issues a certificate with the given validity. */
  public TestCertificate issue(Instant notBefore, Instant notAfter, String... names) {
    return request(names).valid(notBefore, notAfter).issue();
  }

  /** Starts a request for some DNS names or IP addresses. The first is also the common name. */
  public CertificateRequest request(String... names) {
    return new CertificateRequest(this, List.of(names));
  }

  /** The CA's own certificate. */
  public X509Certificate certificate() {
    return own.certificate();
  }

  /** The CA's own certificate in PEM format. */
  public String pem() {
    return TestCertificate.pem(List.of(certificate()));
  }

  /** Writes the certificates of some CAs to a file, and returns the file. */
  public static Path writeBundle(Path file, TestAuthority... authorities) throws IOException {
    return Files.writeString(
        file,
        TestCertificate.pem(Arrays.stream(authorities).map(TestAuthority::certificate).toList()));
  }

  TestCertificate own() {
    return own;
  }

  /** The certificates that follow an issued certificate in its chain. */
  List<X509Certificate> intermediates() {
    return root ? List.of() : own.chain();
  }
}

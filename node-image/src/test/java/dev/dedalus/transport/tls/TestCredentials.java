package dev.dedalus.transport.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import dev.dedalus.placement.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The TLS directory, clock and log of one process. Every change is reloaded at once. */
public final class TestCredentials {
  /** The domain of the protocol under test. */
  public static final String DOMAIN = "wire.test.dedalus.internal";

  private final Path directory;
  private final String name;
  private final PeerTls tls;
  private final List<String> log = new CopyOnWriteArrayList<>();
  private volatile Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  /** Issues a certificate for a process in a new directory below {@code parent}. */
  public TestCredentials(
      Path parent, Placement placement, String process, TestAuthority authority, String domain)
      throws IOException {
    PeerNames names = new PeerNames(placement, domain);
    directory = Files.createTempDirectory(parent, process);
    name = names.of(process).orElseThrow();
    authority.issue(name).writeTo(directory);
    TestAuthority.writeBundle(directory.resolve("ca.crt"), authority);
    tls = new PeerTls(directory, names, process, () -> now, log::add);
  }

  public Optional<PeerTls> tls() {
    return Optional.of(tls);
  }

  public TlsStatus.Peers status() {
    return tls.status();
  }

  /** The DNS name that the process needs. */
  public String name() {
    return name;
  }

  public Path directory() {
    return directory;
  }

  public Instant now() {
    return now;
  }

  /** Whether the process has logged a line that contains a text. */
  public boolean hasLogged(String text) {
    return log.stream().anyMatch(line -> line.contains(text));
  }

  public TestCredentials mode(PeerTlsMode mode) throws IOException {
    Files.writeString(directory.resolve("mode"), mode.text() + "\n");
    return reload();
  }

  public TestCredentials trust(TestAuthority... authorities) throws IOException {
    TestAuthority.writeBundle(directory.resolve("ca.crt"), authorities);
    return reload();
  }

  public TestCredentials present(TestCertificate certificate) throws IOException {
    certificate.writeTo(directory);
    return reload();
  }

  public TestCredentials clock(Instant time) {
    now = time;
    return reload();
  }

  /** Polls twice, because a change must be stable. */
  public TestCredentials reload() {
    tls.poll();
    tls.poll();
    return this;
  }
}

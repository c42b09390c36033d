package dev.dedalus.cli.process;

import dev.dedalus.admin.plan.PeerIdentity;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.certificates.TestCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A peer TLS directory whose one certificate has the names of all processes of a local plan. */
record PeerTlsDirectory(Path path, TestAuthority authority) {
  private static final String DOMAIN = "local";

  /** Creates the directory, for the routers and for logical nodes such as {@code replica-0}. */
  static PeerTlsDirectory create(Path path, String... nodes) throws IOException {
    PeerTlsDirectory directory = new PeerTlsDirectory(path, TestAuthority.create("ca"));
    directory.renew(nodes);
    TestAuthority.writeBundle(path.resolve("ca.crt"), directory.authority);
    return directory;
  }

  /** Replaces the certificate. */
  TestCertificate renew(String... nodes) throws IOException {
    TestCertificate issued =
        authority.issue(
            Stream.concat(Stream.of("router"), Stream.of(nodes))
                .map(name -> name + "." + DOMAIN)
                .toArray(String[]::new));
    issued.writeTo(path);
    return issued;
  }

  /** The first words of a command that runs with peer TLS. */
  List<String> launcher() {
    return List.of(
        "env",
        PeerIdentity.DIRECTORY_VARIABLE + "=" + path,
        PeerIdentity.DOMAIN_VARIABLE + "=" + DOMAIN);
  }
}

package dev.dedalus.cli.running;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.access.BindingFiles;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.client.Binding;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.pki.Certificates;
import dev.dedalus.pki.Credential;
import dev.dedalus.pki.PemText;
import dev.dedalus.pki.Validity;
import dev.dedalus.router.access.ClientPortFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The token and the certificate of one local run. The routers' files are in the runtime directory,
 * which only the user can enter.
 */
public final class LocalCredentials implements AutoCloseable {
  /** The keys are deleted when the run ends, and nothing renews them before. */
  private static final Duration LIFETIME = Duration.ofDays(3_650);

  private final RunningProtocols running;
  private final Path directory;
  private final Optional<String> token;
  private final Optional<String> authority;
  private final ClientPortFiles files;

  private LocalCredentials(
      RunningProtocols running,
      ClientPortFiles given,
      Optional<String> token,
      Optional<InetAddress> encrypted)
      throws IOException, CommandException {
    this.running = running;
    this.directory = running.createKeyDirectory();
    this.token = token;
    Optional<Path> access = given.access();
    if (token.isPresent()) {
      access = Optional.of(write("access.json", AccessFile.ofToken(token.get()).toJson()));
    }
    if (encrypted.isEmpty()) {
      this.authority = Optional.empty();
      this.files = new ClientPortFiles(given.tls(), access);
      return;
    }
    Validity validity = Validity.from(Instant.now(), LIFETIME);
    Credential ca = Certificates.authority("dedalus run", validity);
    Credential router =
        Certificates.issue(ca, names(encrypted.get()), Certificates.Purpose.SERVER, validity);
    this.authority = Optional.of(PemText.of(ca.chain()));
    var _ = write(Binding.CA_FILE, authority.get());
    ClientPortFiles.Tls tls =
        new ClientPortFiles.Tls(
            write(Credential.CERTIFICATE, PemText.of(router.chain())),
            write(Credential.KEY, PemText.of(router.key())),
            Optional.empty());
    this.files = new ClientPortFiles(Optional.of(tls), access);
  }

  /**
   * Writes the routers' files.
   *
   * @param given the user's own files, which the other two arguments replace
   * @param token the only token that the routers accept
   * @param encrypted the address of the routers, if they need a generated certificate
   */
  public static LocalCredentials create(
      RunningProtocols running,
      ClientPortFiles given,
      Optional<String> token,
      Optional<InetAddress> encrypted)
      throws CommandException {
    try {
      return new LocalCredentials(running, given, token, encrypted);
    } catch (IOException failed) {
      throw CommandException.failed("cannot create the credentials: " + Causes.describe(failed));
    }
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  /** Returns the names and addresses by which clients can reach routers at an address. */
  private static List<String> names(InetAddress bound) throws IOException {
    List<String> names = new ArrayList<>(List.of(RouterAccess.serverName(bound)));
    List<InetAddress> addresses =
        bound.isAnyLocalAddress()
            ? NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList()
            : List.of(bound);
    addresses.forEach(address -> names.add(address.getHostAddress()));
    try {
      names.add(InetAddress.getLocalHost().getHostName());
    } catch (UnknownHostException _) {
      // Clients could not resolve that name either.
    }
    return names.stream().map(name -> name.replaceFirst("%.*", "")).distinct().toList();
  }

  /** The files for the routers. */
  public ClientPortFiles files() {
    return files;
  }

  /** The token, unless the routers admit everyone or have access rules. */
  public Optional<String> token() {
    return token;
  }

  /** Whether the routers' certificate was generated. */
  public boolean hasOwnCertificate() {
    return authority.isPresent();
  }

  /** Returns the settings of a client in this process. */
  public ClientSecurity client() {
    ClientSecurity security =
        authority.isPresent()
            ? ClientSecurity.tls(directory.resolve(Binding.CA_FILE))
            : ClientSecurity.NONE;
    return token.map(text -> security.withTokens(() -> text)).orElse(security);
  }

  /** Returns the URL of a router on this host. */
  public URI url(InetAddress address, int port) {
    boolean tls = files.tls().isPresent();
    String host = tls ? RouterAccess.serverName(address) : address.getHostAddress();
    return URI.create(
        (tls ? "https://" : "http://")
            + (host.contains(":") ? "[" + host + "]" : host)
            + ":"
            + port);
  }

  /** Returns the contents of the binding's files, by their names. */
  public Map<String, String> binding(URI url) {
    return BindingFiles.of(url, token, authority);
  }

  @Override
  public void close() {
    running.deleteKeys(ProcessHandle.current().pid());
  }
}

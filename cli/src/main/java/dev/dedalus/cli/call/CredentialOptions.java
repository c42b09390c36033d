package dev.dedalus.cli.call;

import com.nimbusds.jwt.SignedJWT;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.running.RouterAccess;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.client.Binding;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.router.access.ClientPortFiles;
import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options for TLS and credentials of the commands that send requests. */
public final class CredentialOptions {
  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = "Connect with TLS, and trust these CAs (PEM) for the router's certificate.")
  private Optional<Path> authorities = Optional.empty();

  @Option(
      names = "--server-name",
      paramLabel = "NAME",
      description =
          "Connect with TLS, and expect this name in the router's certificate (default: localhost,"
              + " or the address of --bind).")
  private Optional<String> serverName = Optional.empty();

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "Authenticate with this client certificate (PEM). Requires --key.")
  private Optional<Path> certificate = Optional.empty();

  @Option(names = "--key", paramLabel = "FILE", description = "Private key for --cert.")
  private Optional<Path> key = Optional.empty();

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "Authenticate with the token in this file.")
  private Optional<Path> token = Optional.empty();

  /** Rejects options that cannot work with routers that have these files. */
  public void checkAgainst(ClientPortFiles routers) throws CommandException {
    if (routers.tls().isPresent() != usesTls()) {
      throw CommandException.usage(
          "both sides must use TLS, or neither; give --tls-cert together with --cacert");
    }
    if (routers.access().isPresent() && token.isEmpty() && certificate.isEmpty()) {
      throw CommandException.usage("--access needs credentials; give --token-file or --cert");
    }
  }

  /**
   * Returns the settings for routers at an address.
   *
   * @throws CommandException if an option lacks another one, or a file does not exist
   */
  public ClientSecurity security(InetAddress routers) throws CommandException {
    return security(RouterAccess.serverName(routers), false);
  }

  /** The same for the host of a URL, whose scheme may require TLS. */
  public ClientSecurity security(String host, boolean requiresTls) throws CommandException {
    return security(host, requiresTls, authorities, token);
  }

  /** The same for the routers of a binding, whose files replace the options that are not given. */
  public ClientSecurity security(Path directory) throws CommandException {
    Binding binding = binding(directory);
    Function<String, Optional<Path>> file =
        name -> Optional.of(directory.resolve(name)).filter(Files::exists);
    return security(
        binding.uri().getHost(),
        binding.uri().getScheme().equals("https"),
        authorities.or(() -> file.apply(Binding.CA_FILE)),
        token.or(() -> file.apply(Binding.TOKEN_FILE).filter(_ -> certificate.isEmpty())));
  }

  /** Reads a binding. */
  public static Binding binding(Path directory) throws CommandException {
    try {
      return Binding.read(directory);
    } catch (IOException invalid) {
      throw CommandException.input(Causes.describe(invalid));
    }
  }

  private ClientSecurity security(
      String host, boolean requiresTls, Optional<Path> authorities, Optional<Path> token)
      throws CommandException {
    if (certificate.isPresent() != key.isPresent()) {
      throw CommandException.usage("--cert and --key must be given together");
    }
    TextFile.requireExisting(List.of(authorities, certificate, key, token));
    ClientSecurity security = authorities.map(ClientSecurity::tls).orElse(ClientSecurity.NONE);
    if (usesTls() || requiresTls) {
      security = security.withServerName(serverName.orElse(host));
    }
    if (certificate.isPresent()) {
      security = security.withCertificate(certificate.get(), key.orElseThrow());
    }
    return token.isPresent() ? security.withTokenFile(token.get()) : security;
  }

  /**
   * Returns a hash of the certificate and of the token's subject, which stays the same when the
   * token is renewed.
   */
  public String caller() throws CommandException {
    return Sha256.hex(
        (certificate.isPresent() ? TextFile.read(certificate.get()).text() : "")
            + (token.isPresent() ? subject(TextFile.read(token.get()).text().strip()) : ""),
        Long.BYTES);
  }

  private static String subject(String token) {
    try {
      return String.valueOf(SignedJWT.parse(token).getJWTClaimsSet().getSubject());
    } catch (ParseException invalid) {
      return token;
    }
  }

  private boolean usesTls() {
    return authorities.isPresent() || serverName.isPresent() || certificate.isPresent();
  }
}

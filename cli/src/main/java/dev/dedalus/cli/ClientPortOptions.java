package dev.dedalus.cli;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.router.access.ClientPortFiles;
import dev.dedalus.router.access.ClientPortSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for TLS and access rules of the commands that start routers. */
final class ClientPortOptions {
  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "Serve clients over TLS with this certificate chain (PEM). Requires --tls-key.")
  private Optional<Path> certificate = Optional.empty();

  @Option(names = "--tls-key", paramLabel = "FILE", description = "Private key for --tls-cert.")
  private Optional<Path> key = Optional.empty();

  @Option(
      names = "--client-ca",
      paramLabel = "FILE",
      description = "Accept client certificates from these CAs. Requires --tls-cert and --access.")
  private Optional<Path> clientAuthorities = Optional.empty();

  @Option(
      names = "--access",
      paramLabel = "FILE",
      description =
          "Authenticate clients, and allow only the requests that this access file lists.")
  private Optional<Path> access = Optional.empty();

  /**
   * Returns the files, after checking them as a router will.
   *
   * @throws CommandException if an option lacks another one, or a file is missing or invalid
   */
  ClientPortFiles files() throws CommandException {
    TextFile.requireExisting(List.of(certificate, key, clientAuthorities, access));
    try {
      ClientPortFiles files =
          ClientPortFiles.ofOptions(certificate, key, clientAuthorities, access);
      ClientPortSecurity.load(files, InstantSource.system(), _ -> {}).close();
      return files;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw CommandException.input(Causes.describe(e));
    }
  }
}

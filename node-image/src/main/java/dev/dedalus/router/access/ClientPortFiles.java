package dev.dedalus.router.access;

import dev.dedalus.admin.access.AccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The files that protect a router's client port.
 *
 * @param tls if empty, the port serves plaintext
 * @param access the access file; if empty, every client may send every request
 */
public record ClientPortFiles(Optional<Tls> tls, Optional<Path> access) {
  /** An open port. */
  public static final ClientPortFiles NONE =
      new ClientPortFiles(Optional.empty(), Optional.empty());

  /** The environment variable that names a directory with tls.crt, tls.key and ca.crt. */
  public static final String TLS_VARIABLE = "DEDALUS_CLIENT_TLS_DIR";

  /**
   * The PEM files for TLS.
   *
   * @param clientAuthorities the CAs of client certificates; while the file does not exist, no
   *     client certificate is accepted
   */
  public record Tls(Path certificate, Path key, Optional<Path> clientAuthorities) {}

  /**
   * Combines the values of the command-line options.
   *
   * @throws IllegalArgumentException if an option lacks another one; the message names both
   */
  public static ClientPortFiles ofOptions(
      Optional<Path> certificate,
      Optional<Path> key,
      Optional<Path> clientAuthorities,
      Optional<Path> access) {
    if (certificate.isPresent() != key.isPresent()) {
      throw new IllegalArgumentException("--tls-cert and --tls-key must be given together");
    }
    if (clientAuthorities.isPresent() && (certificate.isEmpty() || access.isEmpty())) {
      throw new IllegalArgumentException(
          "--client-ca needs --tls-cert, and --access with rules for the certificates");
    }
    return new ClientPortFiles(
        certificate.map(file -> new Tls(file, key.orElseThrow(), clientAuthorities)), access);
  }

  /** Returns the command-line options that give a router these files. */
  public List<String> toOptions() {
    List<String> options = new ArrayList<>();
    BiConsumer<String, Path> add =
        (name, file) -> options.addAll(List.of(name, file.toAbsolutePath().toString()));
    tls.ifPresent(files -> {
      add.accept("--tls-cert", files.certificate());
      add.accept("--tls-key", files.key());
      files.clientAuthorities().ifPresent(file -> add.accept("--client-ca", file));
    });
    access.ifPresent(file -> add.accept("--access", file));
    return options;
  }

  /** Returns these files, and takes the absent ones from the environment variables. */
  public ClientPortFiles orFrom(Map<String, String> environment) {
    return new ClientPortFiles(
        tls.or(() ->
            Optional.ofNullable(environment.get(TLS_VARIABLE))
                .map(Path::of)
                .map(directory ->
                    new Tls(
                        directory.resolve("tls.crt"),
                        directory.resolve("tls.key"),
                        Optional.of(directory.resolve("ca.crt"))))),
        access.or(() -> Optional.ofNullable(environment.get(AccessFile.VARIABLE)).map(Path::of)));
  }
}

package dev.dedalus.router.access;

import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.health.Log;
import dev.dedalus.health.RateLimitedLog;
import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.Reloader;
import dev.dedalus.tls.TrustBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;

/**
 * The TLS files and the access file of a router's client port. They reload independently, so that
 * an invalid certificate does not hold back the removal of a rule.
 */
public final class ClientPortSecurity implements AutoCloseable {
  private final Optional<Reloader<ServerTls>> tls;
  private final Optional<Reloader<AccessPolicy>> policy;
  private final Optional<AccessControl> control;
  private final Log log;
  private final RateLimitedLog limitedLog;

  /** The hash of the access file whose request names were last compared with the program. */
  private String compared = "";

  private ClientPortSecurity(
      Optional<Reloader<ServerTls>> tls,
      Optional<Reloader<AccessPolicy>> policy,
      InstantSource clock,
      Log log) {
    this.tls = tls;
    this.policy = policy;
    this.log = log;
    this.limitedLog =
        new RateLimitedLog(log::warn, () -> TimeUnit.MILLISECONDS.toNanos(clock.millis()));
    this.control =
        policy.map(file -> new AccessControl(file::current, this::authorities, clock, limitedLog));
  }

  /** Returns the security of a port without TLS and without rules. */
  public static ClientPortSecurity none() {
    return new ClientPortSecurity(
        Optional.empty(), Optional.empty(), InstantSource.system(), _ -> {});
  }

  /**
   * Reads the files. They are not reloaded until {@link #start} is called.
   *
   * @throws IOException if a file is missing or invalid; the message names it
   */
  public static ClientPortSecurity load(ClientPortFiles files, InstantSource clock, Log log)
      throws IOException {
    Optional<Reloader<ServerTls>> tls = Optional.empty();
    if (files.tls().isPresent()) {
      ClientPortFiles.Tls given = files.tls().get();
      List<Path> paths = new ArrayList<>(List.of(given.certificate(), given.key()));
      if (files.access().isPresent()) {
        given.clientAuthorities().ifPresent(paths::add);
      }
      tls = Optional.of(Reloader.load(paths, (read, _) -> ServerTls.parse(read, clock)));
    }
    Optional<Reloader<AccessPolicy>> policy = Optional.empty();
    if (files.access().isPresent()) {
      policy = Optional.of(Reloader.load(List.of(files.access().get()), ClientPortSecurity::parse));
    }
    return new ClientPortSecurity(tls, policy, clock, log);
  }

  private static AccessPolicy parse(List<FileContent> files, Optional<AccessPolicy> previous)
      throws IOException {
    try {
      return AccessPolicy.parse(files.getFirst().text(), previous);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          files.getFirst().path() + " is not a valid access file: " + e.getMessage(), e);
    }
  }

  /**
   * Starts to follow the changes of the files.
   *
   * @param requests the program's requests; other names in the rules are logged
   */
  public void start(List<String> requests) {
    if (tls.isEmpty()
        && policy.filter(file -> !file.current().file().rules().isEmpty()).isPresent()) {
      log.warn("the client port has rules but no TLS, so tokens travel in plaintext");
    }
    logUnknown(requests);
    tls.ifPresent(files -> files.start("the client TLS files", log::info, log::warn, () -> {}));
    policy.ifPresent(
        file -> file.start("the access file", log::info, log::warn, () -> logUnknown(requests)));
  }

  private synchronized void logUnknown(List<String> requests) {
    policy
        .map(Reloader::current)
        .filter(current -> !current.hash().equals(compared))
        .ifPresent(current -> {
          compared = current.hash();
          for (String name : current.file().unknownRequests(requests)) {
            log.warn("the access file names the unknown request " + name);
          }
        });
  }

  /** Reads the files once. A change takes effect at the second poll that sees it. */
  public void poll() {
    reloaders().forEach(Reloader::poll);
  }

  public boolean hasTls() {
    return tls.isPresent();
  }

  /** Returns whether the port has TLS, and at present serves no client without it. */
  public boolean requiresTls() {
    return hasTls() && policy.filter(file -> file.current().file().plaintext()).isEmpty();
  }

  /** Creates the TLS engine of a new connection, with the current certificate. */
  public SSLEngine engine() {
    return tls.orElseThrow().current().engine();
  }

  /** Returns the access control, or empty if every client may send every request. */
  public Optional<AccessControl> control() {
    return control;
  }

  /** Returns the log for events that clients can cause at any rate. */
  public RateLimitedLog limitedLog() {
    return limitedLog;
  }

  /** Returns the number of changes to the files that were rejected as invalid. */
  public long reloadFailures() {
    return reloaders().mapToLong(Reloader::failures).sum();
  }

  /** Returns what is in force, or empty if the port has neither TLS nor rules. */
  public Optional<TlsStatus.Clients> status() {
    if (tls.isEmpty() && policy.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new TlsStatus.Clients(
            tls.map(files -> TlsStatus.Certificate.of(files.current().identity().certificate())),
            authorities().stream()
                .flatMap(bundle -> bundle.authorities().stream())
                .map(TlsStatus.Certificate::of)
                .toList(),
            policy.map(file -> file.current().hash()),
            control.filter(AccessControl::isAnonymous).isPresent(),
            reloaders()
                .flatMap(reloader -> reloader.error().stream())
                .reduce((first, second) -> first + "; " + second)));
  }

  @Override
  public void close() {
    reloaders().forEach(Reloader::close);
  }

  private Optional<TrustBundle> authorities() {
    return tls.isPresent() ? tls.get().current().authorities() : Optional.empty();
  }

  private Stream<Reloader<?>> reloaders() {
    return Stream.concat(tls.stream(), policy.stream());
  }
}

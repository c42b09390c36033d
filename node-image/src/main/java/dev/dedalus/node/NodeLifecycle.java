package dev.dedalus.node;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.QueryPort;
import dev.dedalus.cutover.Fence;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.health.Log;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.storage.StorageLostException;
import dev.dedalus.transfer.DataPort;
import dev.dedalus.transfer.SnapshotServer;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.transport.address.HostHints;
import dev.dedalus.wal.DirectoryDisk;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The lifecycle of a node process: bind, announce the ports, wait for the addresses, and run until
 * stopped or until it fails in a way that it cannot recover from.
 */
final class NodeLifecycle {
  private final NodeOptions options;
  private final NodeSettings settings;
  private final Optional<NodeWal> kept;
  private final HealthPort health;
  private final AddressFile addresses;
  private final NodeShutdown shutdown;
  private final PrintStream out;
  private final Log log;

  NodeLifecycle(
      NodeOptions options,
      NodeSettings settings,
      Optional<NodeWal> kept,
      HealthPort health,
      HostHints hints,
      NodeShutdown shutdown,
      PrintStream out,
      Log log) {
    this.shutdown = shutdown;
    this.options = options;
    this.settings = settings;
    this.kept = kept;
    this.health = health;
    this.addresses = new AddressFile(options.addresses(), hints);
    this.out = out;
    this.log = log;
  }

  /** How a node has stopped. */
  sealed interface Outcome {}

  /** The process must exit. */
  record Exit(int status) implements Outcome {}

  /** The node has recorded a loss, and must start again from its directory on the same ports. */
  record StartAgain(PortAnnouncement ports) implements Outcome {}

  /**
   * Runs the node, and returns only if it fails.
   *
   * @param addressesMax how long to wait for the address file
   */
  Outcome run(Duration addressesMax) {
    try {
      NodeHost host =
          new NodeHost(
              health, health::endPhase, fence(), network -> connectEarly(network, addressesMax));
      NodeProcess node = new NodeProcess(settings, kept, host, log);
      shutdown.watch(node);
      Outcome outcome;
      try (SnapshotServer copies =
          SnapshotServer.start(
              options.copyPort(),
              node.pausable(),
              new DataPort(options.node(), addresses, settings.tls()))) {
        outcome = serve(node, copies, addressesMax);
      } finally {
        shutdown.closeNode();
      }
      if (outcome instanceof StartAgain) {
        node.awaitClosed();
      }
      return outcome;
    } catch (IOException unbound) {
      log.error(sentence(unbound));
      return new Exit(ExitStatus.FAILED);
    } catch (StepException | FunctionException known) {
      return new Exit(report(known));
    }
  }

  /** The WAL has locked the directory by now. */
  private Fence fence() throws IOException {
    return kept.isPresent()
        ? Fence.on(DirectoryDisk.share(options.data().orElseThrow()))
        : Fence.inMemory();
  }

  /** Lets the target of a migration shake hands with its peers before any client waits for it. */
  private void connectEarly(PeerNetwork network, Duration addressesMax) {
    announce(network.port(), options.healthPort(), OptionalInt.of(options.copyPort()));

    Thread.ofPlatform()
        .daemon()
        .name("addresses")
        .start(() -> {
          if (addresses.await(addressesMax)) {
            network.addresses(addresses);
          }
        });
  }

  private PortAnnouncement announce(int port, int healthPort, OptionalInt copyPort) {
    PortAnnouncement ports =
        new PortAnnouncement(options.node(), port, healthPort, OptionalInt.empty(), copyPort)
            .withControlPort(options.controlPort());
    out.println(ports.write());
    out.flush();
    return ports;
  }

  /**
   * A local node keeps its port across restarts, so that it takes no port of another restarting
   * process.
   */
  private void serveQueries(SnapshotServer copies) {
    int port = Integer.getInteger(QueryPort.PROPERTY, -1);
    Path file = QueryPort.file(options.plan(), options.node());
    try {
      if (port > 0) {
        copies.serveQueries(port);
      } else if (port == 0) {
        String before = Files.exists(file) ? Files.readString(file) : "";
        Files.deleteIfExists(file);
        Files.writeString(
            file,
            String.valueOf(copies.serveQueries(before.isEmpty() ? 0 : Integer.parseInt(before))));
      }
    } catch (IOException unbound) {
      log.warn("serves no queries: " + sentence(unbound));
    }
  }

  private Outcome serve(NodeProcess node, SnapshotServer copies, Duration addressesMax) {
    if (copies.port().isPresent()) {
      serveQueries(copies);
    }
    PortAnnouncement ports = announce(node.port(), node.healthPort(), copies.port());
    if (kept.flatMap(NodeWal::migration).isEmpty()) {
      // Promote the start-up objects now, or the first collection under load would copy them all.
      System.gc();
    }

    if (!addresses.await(addressesMax)) {
      log.error(
          "no addresses in %s after %d s".formatted(options.addresses(), addressesMax.toSeconds()));
      return new Exit(ExitStatus.FAILED);
    }
    node.run(addresses);
    Throwable reason = node.failed().join();
    if (reason instanceof StorageLostException) {
      log.error("stopped serving, because " + reason.getMessage());
      return new StartAgain(ports);
    }
    return new Exit(report(reason));
  }

  /** Describes an I/O error. The message of some exceptions is only a file name. */
  static String sentence(IOException exception) {
    return exception instanceof AccessDeniedException denied
        ? "permission denied: " + denied.getFile()
        : Causes.describe(exception);
  }

  private int report(Throwable reason) {
    if (reason instanceof StepException
        || reason instanceof FunctionException
        || reason instanceof SupersededException) {
      log.error("stops: " + Causes.describe(reason));
      return ExitStatus.FAILED;
    }
    if (reason instanceof UncheckedIOException unchecked) {
      return report(Objects.requireNonNull(unchecked.getCause()));
    }
    if (reason instanceof IOException disk) {
      log.error("stops, because it cannot write to its disk: " + sentence(disk));
      return ExitStatus.FAILED;
    }
    StringWriter trace = new StringWriter();
    reason.printStackTrace(new PrintWriter(trace));
    log.error("stops because of an internal error:\n" + trace.toString().stripTrailing());
    return ExitStatus.DEFECT;
  }
}

package dev.dedalus.node;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.health.Log;
import dev.dedalus.health.ProcessMetrics;
import dev.dedalus.process.JitCompilers;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.process.RestoreAnnouncement;
import dev.dedalus.transfer.DataPort;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.transfer.RestoreReceiver;
import dev.dedalus.transfer.RowAssignment;
import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.transport.tls.PeerTls;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * The start-up phase in which a node waits for restored rows; the node is live but not ready until
 * it runs or the restore is aborted.
 */
final class RestorePhase implements Closeable {
  private static final Duration JIT_WAIT_MAX = Duration.ofSeconds(20);

  private final RestoreReceiver receiver;
  private final HealthPort health;
  private final int healthPort;

  private RestorePhase(
      NodeOptions options, Folder folder, String backup, Optional<PeerTls> tls, HealthPort health)
      throws IOException {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    ProcessMetrics.register(registry);
    tls.ifPresent(own -> own.register(registry));
    this.health = health;
    healthPort =
        health.beginPhase(
            new HealthPort.Answers(
                () -> true,
                () -> Optional.of(waitsFor(backup)),
                () ->
                    Optional.of(
                        new StorageStatus(
                            StorageStatus.State.NEW,
                            Optional.empty(),
                            "the node " + waitsFor(backup))),
                registry::scrape));
    receiver =
        RestoreReceiver.open(
            options.copyPort(),
            folder.path(),
            folder.share(),
            backup,
            new DataPort(options.node(), new AddressFile(options.addresses()), tls));
  }

  /** The node cannot tell a restore from a migration, because both pass only an ID. */
  private static String waitsFor(String id) {
    return "waits for its data from restore or migration " + id;
  }

  /** A node's WAL directory, and the rule that selects the node's rows. */
  record Folder(Path path, RowAssignment share) {}

  /**
   * Blocks until the node's directory contains its initial rows.
   *
   * @param out receives the announcement of the port on which the node accepts rows
   * @param bound receives the ports that the node must keep
   * @return the receiver of a live migration's deltas, or empty if no deltas follow
   */
  static Optional<DeltaReceiver> await(
      NodeOptions options,
      Folder folder,
      String backup,
      Optional<PeerTls> tls,
      HealthPort health,
      PrintStream out,
      Consumer<PortAnnouncement> bound,
      Log log)
      throws IOException {
    log.info(waitsFor(backup));
    RestorePhase phase = new RestorePhase(options, folder, backup, tls, health);
    Optional<DeltaReceiver> deltas = Optional.empty();
    try {
      out.println(new RestoreAnnouncement(options.node(), phase.receiver.port()).write());
      out.flush();
      bound.accept(
          new PortAnnouncement(
              options.node(),
              options.port(),
              phase.healthPort,
              OptionalInt.empty(),
              OptionalInt.of(phase.receiver.port())));
      deltas = phase.receiver.await();
      deltas.ifPresent(receiver -> receiver.closeWith(phase));
      deltas.ifPresent(receiver -> receiver.whenLoaded(RestorePhase::settle));
      return deltas;
    } finally {
      if (deltas.isEmpty()) {
        phase.close();
      }
    }
  }

  /** Finishes the JVM's background work before the cutover, while no client waits for this node. */
  private static void settle() {
    System.gc();
    if (JitCompilers.wantsWarmUp()) {
      JitCompilers.awaitIdle(JIT_WAIT_MAX);
    }
  }

  @Override
  public void close() throws IOException {
    health.endPhase();
    receiver.close();
  }
}

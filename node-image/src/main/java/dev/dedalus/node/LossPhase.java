package dev.dedalus.node;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.transfer.PortReservation;
import dev.dedalus.health.Metric;
import dev.dedalus.health.ProcessMetrics;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.transport.tls.PeerTls;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The start-up phase in which a node that has lost its durable state waits for a decision. The node
 * is live but not ready. To its peers it is down: its ports are reserved, but refuse connections.
 */
final class LossPhase implements Closeable {
  private final Socket peerPort = new Socket();
  private final Socket copyPort = new Socket();
  private final HealthPort health;
  private final PortAnnouncement ports;

  LossPhase(NodeOptions options, StorageStatus lost, Optional<PeerTls> tls, HealthPort health)
      throws IOException {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    ProcessMetrics.register(registry);
    Metric.NODE_READY.gauge(registry, () -> 0);
    StorageMetrics.register(registry, () -> lost);
    tls.ifPresent(own -> own.register(registry));
    this.health = health;
    int healthPort =
        health.beginPhase(
            new HealthPort.Answers(
                () -> true,
                () -> Optional.of("waits for a decision: " + lost.message()),
                () -> Optional.of(lost),
                registry::scrape));
    ports =
        new PortAnnouncement(
                options.node(),
                reserve(peerPort, options.port()),
                healthPort,
                OptionalInt.empty(),
                OptionalInt.of(reserve(copyPort, options.copyPort())))
            .withControlPort(options.controlPort());
  }

  /** Chooses a free port if none is given, and holds it without listening. */
  private static int reserve(Socket socket, int port) throws IOException {
    if (port != 0) {
      return port;
    }
    if (PortReservation.isExpected()) {
      socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
    }
    socket.bind(ListenAddress.INTERNAL.withPort(0));
    return socket.getLocalPort();
  }

  /** The ports that the node must use when it continues. */
  PortAnnouncement ports() {
    return ports;
  }

  @Override
  public void close() throws IOException {
    health.endPhase();
    peerPort.close();
    copyPort.close();
  }
}

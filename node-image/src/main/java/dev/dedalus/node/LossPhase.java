package dev.dedalus.node;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.health.HealthServer;
import dev.dedalus.health.Metric;
import dev.dedalus.health.ProcessMetrics;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.transport.tls.PeerTls;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * The start-up phase in which a node that has lost its durable state waits for a decision. The node
 * is live but not ready. To its peers it is down: its ports are reserved, but refuse connections.
 */
final class LossPhase implements Closeable {
  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Socket peerPort = new Socket();
  private final Socket copyPort = new Socket();
  private final HealthServer health;
  private final PortAnnouncement ports;

  LossPhase(NodeOptions options, StorageStatus lost, Optional<PeerTls> tls) throws IOException {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    ProcessMetrics.register(registry);
    Metric.NODE_READY.gauge(registry, () -> 0);
    StorageMetrics.register(registry, () -> lost);
    tls.ifPresent(own -> own.register(registry));
    health =
        HealthServer.start(
            group,
            options.healthPort(),
            () -> true,
            () -> Optional.of("waits for a decision: " + lost.message()),
            () -> Optional.of(lost),
            () -> PeerTls.nodeStatus(tls),
            registry);
    ports =
        new PortAnnouncement(
            options.node(),
            reserve(peerPort, options.port()),
            health.port(),
            OptionalInt.empty(),
            OptionalInt.of(reserve(copyPort, options.copyPort())));
  }

  /** Chooses a free port if none is given, and holds it without listening. */
  private static int reserve(Socket socket, int port) throws IOException {
    if (port != 0) {
      return port;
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
    health.close();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    peerPort.close();
    copyPort.close();
  }
}

package dev.dedalus.transport;

import dev.dedalus.admin.transfer.PortReservation;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.frame.FrameDecoder;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.transport.deployment.PeerSecret;
import dev.dedalus.transport.tls.ConnectionGuard;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Accepts connections from peers, up to {@link NetworkSettings#CONNECTIONS_MAX}. */
final class Acceptor {
  private static final AdaptiveRecvByteBufAllocator READ_BYTES =
      new AdaptiveRecvByteBufAllocator(512, 16 * 1024, 64 * 1024);

  private final EventLoop loop;
  private final NetworkCounters counters;
  private final Optional<TransferSecret> secret;
  private final Optional<ConnectionGuard> guard;
  private final Supplier<IncomingConnection> handlers;
  private final ChannelGroup accepted;
  private @Nullable Channel server;

  Acceptor(
      EventLoop loop,
      NetworkCounters counters,
      Optional<TransferSecret> secret,
      Optional<ConnectionGuard> guard,
      Supplier<IncomingConnection> handlers) {
    this.loop = loop;
    this.counters = counters;
    this.secret = secret;
    this.guard = guard;
    this.handlers = handlers;
    this.accepted = new DefaultChannelGroup(loop);
  }

  /**
   * Starts to listen, unless it does already. Must not be called on the event loop's thread.
   *
   * @throws IOException if the port is in use
   */
  void listen(int port) throws IOException {
    listen(ListenAddress.INTERNAL.withPort(port));
  }

  /** Like {@link #listen(int)}, on any free port of the loopback interface. */
  void listenOnLoopback() throws IOException {
    listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  private void listen(InetSocketAddress address) throws IOException {
    if (server != null) {
      return;
    }
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(
                NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT),
                PortReservation.isExpected() ? true : null)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, READ_BYTES)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    accept(channel);
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen on port " + address.getPort() + ": " + bound.cause().getMessage());
    }
    server = bound.channel();
  }

  private void accept(SocketChannel connection) {
    if (accepted.size() >= NetworkSettings.CONNECTIONS_MAX) {
      counters.connectionsRefused.increment();
      var _ = connection.close();
      return;
    }
    accepted.add(connection);
    secret
        .map(shared -> PeerSecret.require(shared, counters.connectionsRefused::increment))
        .ifPresent(connection.pipeline()::addLast);
    initialize(connection, counters, guard, handlers.get());
  }

  /** Adds the handlers of an accepted connection. */
  static void initialize(
      Channel connection,
      NetworkCounters counters,
      Optional<ConnectionGuard> guard,
      IncomingConnection handler) {
    connection.pipeline().addLast(new SocketReadCounter(counters));
    guard.ifPresent(tls -> tls.accept(connection));
    connection.pipeline().addLast(new FrameDecoder(), handler);
  }

  /** The bound port, or 0 before {@link #listen(int)}. */
  int port() {
    Channel listening = server;
    return listening == null ? 0 : ((InetSocketAddress) listening.localAddress()).getPort();
  }

  /** Stops listening and closes all connections. */
  void close() {
    if (server != null) {
      var _ = server.close();
    }
    var _ = accepted.close();
  }
}

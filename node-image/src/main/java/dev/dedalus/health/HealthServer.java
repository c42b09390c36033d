package dev.dedalus.health;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.process.ListenAddress;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * {@code GET /healthz}, {@code /readyz}, {@code /storage}, {@code /tls}, {@code /progress} and
 * {@code /metrics} on a port of their own, which never uses TLS. Requests of more than 8 KiB are
 * refused; a connection that sends nothing for 30 s is closed.
 */
public final class HealthServer implements AutoCloseable {
  private static final int REQUEST_BYTES_MAX = 8 * 1024;
  private static final int IDLE_SECONDS_MAX = 30;

  private final Channel server;

  private HealthServer(Channel server) {
    this.server = server;
  }

  /**
   * Starts to listen on {@link ListenAddress#INTERNAL}.
   *
   * @param group whose thread answers
   * @param port 0: any free one
   * @param alive what {@code /healthz} answers: 200 or 503
   * @param waitsFor why {@code /readyz} answers 503, as the end of a sentence about the process;
   *     empty: it answers 200
   * @param storage the state of the node's disk; if it is empty, {@code /storage} answers 404
   * @param tls what {@code /tls} answers
   * @param progress what {@code /progress} answers
   * @param metrics what {@code /metrics} answers
   * @throws IOException if the port is in use
   */
  public static HealthServer start(
      EventLoopGroup group,
      int port,
      BooleanSupplier alive,
      Supplier<Optional<String>> waitsFor,
      Supplier<Optional<StorageStatus>> storage,
      Supplier<TlsStatus> tls,
      Supplier<ProgressStatus> progress,
      Supplier<String> metrics)
      throws IOException {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(group)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    channel
                        .pipeline()
                        .addLast(new ReadTimeoutHandler(IDLE_SECONDS_MAX, TimeUnit.SECONDS))
                        .addLast(new HttpServerCodec())
                        .addLast(new HttpObjectAggregator(REQUEST_BYTES_MAX))
                        .addLast(
                            new HealthHandler(alive, waitsFor, storage, tls, progress, metrics));
                  }
                });
    var bound = bootstrap.bind(ListenAddress.INTERNAL.withPort(port)).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException("cannot listen on port " + port + ": " + bound.cause().getMessage());
    }
    warmUp(group, (InetSocketAddress) bound.channel().localAddress());
    return new HealthServer(bound.channel());
  }

  /**
   * Sends the server one request, and ignores the outcome. That loads the classes for connections
   * and buffers now. In a migration, they would otherwise be loaded while clients wait.
   */
  private static void warmUp(EventLoopGroup group, InetSocketAddress own) {
    InetAddress host =
        own.getAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : own.getAddress();
    var _ =
        new Bootstrap()
            .group(group)
            .channel(NioSocketChannel.class)
            .handler(new WarmUpClient())
            .connect(host, own.getPort());
  }

  private static final class WarmUpClient extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    public void channelActive(ChannelHandlerContext context) {
      String request = "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n";
      var _ = context.writeAndFlush(ByteBufUtil.writeAscii(context.alloc(), request));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf response) {
      var _ = context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      var _ = context.close();
    }
  }

  /** The port that it listens on. */
  public int port() {
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  @Override
  public void close() {
    server.close().awaitUninterruptibly();
  }
}

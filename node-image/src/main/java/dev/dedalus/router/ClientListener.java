package dev.dedalus.router;

import dev.dedalus.process.ListenAddress;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The listening socket of the client port. Used by the loop's thread unless stated otherwise. */
final class ClientListener {
  /** The time in which the selector forgets a socket. Until then, a close would be deferred. */
  private static final long DEREGISTER_MILLIS = 10;

  /**
   * The connections that one pass of the loop accepts. A backlog of connections with requests would
   * be a queue that sheds no load, and in which small requests wait behind large ones.
   */
  private static final int ACCEPTS_MAX = 256;

  /** With TLS, the backlog has no requests, and is where connections wait for a handshake. */
  private static final int TLS_ACCEPTS_MAX = 16;

  private final EventLoop loop;
  private final int acceptsMax;
  private final ChannelHandler initializer;
  private volatile int port;
  private @Nullable ServerSocketChannel socket;
  private @Nullable Channel server;
  private boolean closed;

  /**
   * Creates a listener that is not bound yet.
   *
   * @param port the client port, or 0 for any free port
   * @param accept sets up a new connection
   */
  ClientListener(EventLoop loop, int port, boolean requiresTls, Consumer<SocketChannel> accept) {
    this.acceptsMax = requiresTls ? TLS_ACCEPTS_MAX : ACCEPTS_MAX;
    this.loop = loop;
    this.port = port;
    this.initializer =
        new ChannelInitializer<SocketChannel>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            accept.accept(channel);
          }
        };
  }

  /** Returns the port. May be called from any thread. */
  int port() {
    return port;
  }

  /** Binds the port, unless it is or was bound. The future fails if the port is in use. */
  CompletableFuture<Void> listen() {
    CompletableFuture<Void> listening = new CompletableFuture<>();
    if (server != null || closed) {
      listening.complete(null);
      return listening;
    }
    try {
      ServerSocketChannel opened = openShared();
      socket = opened;
      ChannelFactory<NioServerSocketChannel> factory = () -> new NioServerSocketChannel(opened);
      ChannelFuture bound =
          new ServerBootstrap()
              .group(loop)
              .channelFactory(factory)
              .option(
                  ChannelOption.RECVBUF_ALLOCATOR,
                  new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(acceptsMax))
              .childHandler(initializer)
              .bind(ListenAddress.CLIENTS.withPort(port));
      server = bound.channel();
      var _ =
          bound.addListener(_ -> {
            if (bound.isSuccess()) {
              port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
              listening.complete(null);
            } else {
              server = null;
              listening.completeExceptionally(unbound(bound.cause()));
            }
          });
    } catch (IOException e) {
      listening.completeExceptionally(unbound(e));
    }
    return listening;
  }

  /**
   * With {@code SO_REUSEPORT}, the routers of a new plan can bind the port before the old routers
   * release it, so that no connection is refused.
   */
  private static ServerSocketChannel openShared() throws IOException {
    ServerSocketChannel opened = ServerSocketChannel.open();
    opened.setOption(StandardSocketOptions.SO_REUSEADDR, true);
    if (opened.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
      opened.setOption(StandardSocketOptions.SO_REUSEPORT, true);
    }
    return opened;
  }

  private IOException unbound(Throwable cause) {
    return new IOException(
        "cannot listen on port " + port + ": it is in use, or permission was denied", cause);
  }

  /** Pauses or resumes accepting. New connections wait in the backlog meanwhile. */
  void setAccepting(boolean accepting) {
    if (server != null && !closed) {
      server.config().setAutoRead(accepting);
    }
  }

  /** Accepts the backlog, whose connections a close would reset, and then releases the port. */
  CompletableFuture<Void> close() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    Channel listening = server;
    ServerSocketChannel bound = socket;
    if (closed || listening == null || bound == null) {
      released.complete(null);
    } else {
      var _ = listening.deregister();
      Runnable release =
          () -> {
            acceptBacklogAndClose(bound)
                .forEach(one -> register(new NioSocketChannel(listening, one)));
            released.complete(null);
          };
      var _ = loop.schedule(release, DEREGISTER_MILLIS, TimeUnit.MILLISECONDS);
    }
    closed = true;
    return released;
  }

  private static List<java.nio.channels.SocketChannel> acceptBacklogAndClose(
      ServerSocketChannel bound) {
    List<java.nio.channels.SocketChannel> backlog = new ArrayList<>();
    try (bound) {
      for (var next = bound.accept(); next != null; next = bound.accept()) {
        backlog.add(next);
      }
    } catch (IOException _) {
      // The process has no descriptor left. The close resets the remaining connections.
    }
    return backlog;
  }

  private void register(SocketChannel channel) {
    channel.pipeline().addLast(initializer);
    var _ = loop.register(channel);
  }
}

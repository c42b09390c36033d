package dev.dedalus.router;

import dev.dedalus.client.FlushPass;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.router.access.ConnectionAccess;
import dev.dedalus.router.binary.BinaryApi;
import dev.dedalus.router.binary.BinaryConnection;
import dev.dedalus.router.binary.ClientFrames;
import dev.dedalus.router.http.BodyAggregator;
import dev.dedalus.router.http.ConnectionAge;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.http.HttpApi;
import dev.dedalus.router.http.HttpAuthentication;
import dev.dedalus.router.http.HttpConnection;
import dev.dedalus.router.http.OutputShutdown;
import dev.dedalus.router.http.PipelinedInput;
import dev.dedalus.router.memory.ClientOutput;
import dev.dedalus.router.memory.HeapInput;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.ConnectionLimits;
import dev.dedalus.router.request.Retirable;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * The server for clients, which accepts HTTP/1.1 and binary frames on the same port. The first
 * bytes select the protocol: a frame begins with the magic number {@code DEDL}, and anything else
 * is treated as HTTP. With TLS, these are the first bytes after the handshake.
 */
final class ClientServer implements AutoCloseable {
  private static final int REQUEST_LINE_BYTES_MAX = 4 * 1024;
  private static final int HEADER_BYTES_MAX = 8 * 1024;

  /** Exceeds the pending requests plus the requests that one 64 KiB read can add. */
  private static final int PIPELINED_MAX = 8_192;

  /**
   * Above the high-water mark of unread responses, the router stops reading a client's requests.
   */
  private static final WriteBufferWaterMark HTTP_UNREAD =
      new WriteBufferWaterMark(64 * 1024, 256 * 1024);

  private static final long FINISH_MILLIS_MAX = 1_000;

  private static final byte[] MAGIC = {'D', 'E', 'D', 'L'};

  /** The type of the first TLS record. Neither a frame nor an HTTP request begins with it. */
  private static final byte TLS_HANDSHAKE = 22;

  private final CorsPolicy cors;
  private final HttpApi http;
  private final BinaryApi binary;
  private final FlushPass pass;
  private final ClientCounters counters;
  private final ConnectionLimits limits;
  private final long connectionsMax;
  private final MemoryPools memory;
  private final ClientPortSecurity security;
  private final UnauthenticatedConnections unauthenticated;

  /** Starts its thread with the first handshake. */
  private final ExecutorService handshakeThread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("tls-handshakes").daemon().factory());

  private final HandshakeExecutor handshakes;
  private final ChannelGroup connections;
  private final EventLoop loop;
  private final ClientListener listener;
  private boolean retiring;

  /**
   * Creates a server that does not listen yet.
   *
   * @param group a single-threaded group, whose thread also runs the request tracker
   * @param port the client port, or 0 for any free port
   * @param cors the origins whose web pages may send requests
   */
  ClientServer(
      EventLoopGroup group,
      int port,
      CorsPolicy cors,
      HttpApi http,
      BinaryApi binary,
      FlushPass pass,
      ClientPortSecurity security) {
    this.cors = cors;
    this.http = http;
    this.binary = binary;
    this.pass = pass;
    this.counters = binary.counters();
    this.limits = http.limits().connections();
    this.connectionsMax = Math.min(limits.total(), http.limits().memory().connections());
    this.memory = binary.memory();
    this.security = security;
    this.unauthenticated = new UnauthenticatedConnections(limits, counters);
    this.handshakes =
        new HandshakeExecutor(
            group.next(), handshakeThread, limits.handshakes(), this::setAccepting);
    this.connections = new DefaultChannelGroup(group.next());
    this.loop = group.next();
    this.listener = new ClientListener(loop, port, security.requiresTls(), this::accept);
  }

  /** Binds the port. The future fails with an {@link IOException} if the port is in use. */
  CompletableFuture<Void> listen() {
    return CompletableFuture.completedFuture(listener)
        .thenComposeAsync(ClientListener::listen, loop);
  }

  /** Binds the port, and blocks until that is done. */
  void listenNow() throws IOException {
    try {
      listen().join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof IOException unbound) {
        throw unbound;
      }
      throw failed;
    }
  }

  /** Returns the port. */
  int port() {
    return listener.port();
  }

  /** Releases the port, and blocks until that is done. */
  void stopListening() {
    CompletableFuture.completedFuture(listener)
        .thenComposeAsync(ClientListener::close, loop)
        .join();
  }

  /** Asks all clients to connect again. Must be called on the loop's thread. */
  void retire() {
    retiring = true;
    connections.forEach(connection -> retire(connection.pipeline()));
  }

  private static void retire(ChannelPipeline pipeline) {
    if (pipeline.last() instanceof Retirable connection) {
      connection.retire();
    }
  }

  boolean hasConnections() {
    return !connections.isEmpty();
  }

  /** Returns a number that grows whenever a client's socket is read or written. */
  long activity() {
    return counters.reads.get() + counters.writes.get();
  }

  /**
   * Shuts down the connections. Pending output is sent first, and clients have one second to close
   * their side, so that no response is truncated.
   */
  void finish() {
    ChannelGroupFuture closed = connections.newCloseFuture();
    for (Channel connection : connections) {
      ClientOutput.whenSent(connection, () -> OutputShutdown.of((SocketChannel) connection));
    }
    closed.awaitUninterruptibly(FINISH_MILLIS_MAX);
  }

  @Override
  public void close() {
    if (!loop.isShuttingDown()) {
      stopListening();
    }
    handshakeThread.shutdownNow();
  }

  private void setAccepting(boolean accepting) {
    listener.setAccepting(accepting);
  }

  private void accept(SocketChannel channel) {
    if (connections.size() >= connectionsMax) {
      unauthenticated.closeOldest();
    }
    if (connections.size() >= connectionsMax) {
      counters.refusedConnections.increment();
      var _ = channel.close();
      return;
    }
    channel
        .config()
        .setTcpNoDelay(true)
        .setSendBufferSize(ClientOutput.SOCKET_BYTES)
        .setAllowHalfClosure(true)
        .setWriteBufferWaterMark(
            new WriteBufferWaterMark(
                BinaryConnection.UNSENT_BYTES_MAX / 2, BinaryConnection.UNSENT_BYTES_MAX));
    connections.add(channel);
    channel.pipeline().addLast(new SocketActivity(counters, limits.idleMillis()), new HeapInput());
    Runnable authenticated = () -> unauthenticated.remove(channel);
    Optional<ConnectionAccess> access =
        security
            .control()
            .map(control -> new ConnectionAccess(control, channel.remoteAddress(), authenticated));
    if (security.requiresTls() || access.filter(known -> !known.isAnonymous()).isPresent()) {
      unauthenticated.add(channel);
    }
    if (security.hasTls()) {
      channel.pipeline().addLast(new TlsDetector(channel, access));
    }
    channel
        .pipeline()
        .addLast(new ClientOutput(channel, memory.unread()))
        .addLast(new Sniffer(access));
  }

  /**
   * Starts TLS at the first byte. With an access file, a client without TLS continues in plaintext,
   * so that the router can serve it or tell it what it lacks.
   */
  private final class TlsDetector extends ChannelInboundHandlerAdapter {
    private final Channel channel;
    private final Optional<ConnectionAccess> access;

    TlsDetector(Channel channel, Optional<ConnectionAccess> access) {
      this.channel = channel;
      this.access = access;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      if (message instanceof ByteBuf in && in.isReadable()) {
        if (access.isPresent() && in.getByte(in.readerIndex()) != TLS_HANDSHAKE) {
          access.get().declineTls();
        } else {
          addTlsAfter(ctx);
        }
        ctx.pipeline().remove(this);
      }
      ctx.fireChannelRead(message);
    }

    private void addTlsAfter(ChannelHandlerContext ctx) {
      unauthenticated.add(channel);
      HandshakePause pause = new HandshakePause(channel, handshakes);
      SslHandler tls = new ClientTls(channel, security.engine(), pause, memory.fragments());
      // The deadline for unauthenticated connections covers the handshake.
      tls.setHandshakeTimeoutMillis(0);
      TlsOutcome outcome =
          new TlsOutcome(tls.engine(), counters, security.limitedLog(), this::established);
      ctx.pipeline()
          .addAfter(ctx.name(), null, outcome)
          .addAfter(ctx.name(), null, tls)
          .addAfter(ctx.name(), null, pause);
    }

    private void established(List<X509Certificate> chain) {
      access.ifPresent(known -> known.presentCertificate(chain));
      if (access.map(ConnectionAccess::isAnonymous).orElse(true)) {
        unauthenticated.remove(channel);
      }
    }
  }

  /** Detects the protocol from the first bytes and installs its handlers. */
  private final class Sniffer extends ByteToMessageDecoder {
    private final Optional<ConnectionAccess> access;

    Sniffer(Optional<ConnectionAccess> access) {
      this.access = access;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
      int seen = Math.min(in.readableBytes(), MAGIC.length);
      for (int i = 0; i < seen; i++) {
        if (in.getByte(in.readerIndex() + i) != MAGIC[i]) {
          become(ctx, this::http);
          return;
        }
      }
      if (seen == MAGIC.length) {
        become(ctx, this::binary);
      }
    }

    private void become(ChannelHandlerContext ctx, Consumer<ChannelPipeline> kind) {
      kind.accept(ctx.pipeline());
      if (retiring) {
        retire(ctx.pipeline());
      }
      ctx.pipeline().remove(this);
    }

    /** Closes a connection that is idle, or whose input ends, before its protocol is known. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
      super.userEventTriggered(ctx, event);
      boolean over =
          event instanceof ChannelInputShutdownEvent
              || event instanceof SslCloseCompletionEvent
              || event instanceof IdleStateEvent;
      if (over && !ctx.isRemoved()) {
        var _ = ctx.close();
      }
    }

    /**
     * Closes a connection that is reset, which any client can cause and is not worth a log line.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      if (cause instanceof IOException) {
        var _ = ctx.close();
      } else {
        ctx.fireExceptionCaught(cause);
      }
    }

    private void http(ChannelPipeline pipeline) {
      pipeline.channel().config().setWriteBufferWaterMark(HTTP_UNREAD);
      HttpDecoderConfig sizes =
          new HttpDecoderConfig()
              .setMaxInitialLineLength(REQUEST_LINE_BYTES_MAX)
              .setMaxHeaderSize(HEADER_BYTES_MAX);
      PipelinedInput input = new PipelinedInput(pipeline.channel(), memory.fragments());
      pipeline.addLast(input, new HttpServerCodec(sizes, PIPELINED_MAX));
      Optional<HttpAuthentication> authentication = access.map(HttpAuthentication::new);
      authentication.ifPresent(pipeline::addLast);
      pipeline.addLast(new BodyAggregator(http.limits().payloadBytes(), input, memory.bodies()));
      cors.handler().ifPresent(pipeline::addLast);
      pipeline.addLast(new ConnectionAge(System::nanoTime));
      pipeline.addLast(
          new HttpConnection(
              pipeline.channel(), input, memory, http, cors, authentication, pass, counters));
    }

    private void binary(ChannelPipeline pipeline) {
      ClientFrames decoder = new ClientFrames(pipeline.channel(), memory.bodies());
      pipeline.addLast(decoder, new BinaryConnection(binary, pass, decoder, access));
    }
  }
}

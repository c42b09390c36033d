package dev.dedalus.cli.bench;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.encoding.Json;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.pool.AbstractChannelPoolHandler;
import io.netty.channel.pool.SimpleChannelPool;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keep-alive HTTP/1.1 connections to one router, each with at most one call. Used by the loop's
 * thread.
 */
final class HttpPool {
  private static final int CONNECT_MILLIS_MAX = 5_000;

  /** More than the largest reply in JSON. */
  private static final int DOCUMENT_BYTES_MAX = 32 << 20;

  private static final long TOKEN_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final InetSocketAddress router;
  private final ClientSecurity security;
  private final Consumer<String> broken;
  private final SimpleChannelPool channels;
  private final ChannelGroup open;
  private Optional<String> authorization = Optional.empty();
  private long authorizedNanos = System.nanoTime() - TOKEN_NANOS;
  private boolean isClosed;

  /** Receives the response to a call. */
  interface Listener {
    /** Receives a line of a batch's response. */
    default void line(JsonNode line) {}

    /** Receives the end of the response, and its body unless that consisted of lines. */
    void ended(int status, JsonNode body);
  }

  /**
   * Creates a pool without connections.
   *
   * @param broken hears, at most once, why a call has failed without a response; the pool is then
   *     closed
   */
  HttpPool(
      EventLoop loop, InetSocketAddress router, ClientSecurity security, Consumer<String> broken) {
    this.router = router;
    this.security = security;
    this.broken = broken;
    this.open = new DefaultChannelGroup(loop, true);
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
            .remoteAddress(router);
    this.channels =
        new SimpleChannelPool(
            bootstrap,
            new AbstractChannelPoolHandler() {
              @Override
              public void channelCreated(Channel channel) throws IOException {
                open.add(channel);
                security.engine(router).map(SslHandler::new).ifPresent(channel.pipeline()::addLast);
                channel.pipeline().addLast(new HttpClientCodec(), new Responses());
              }
            });
  }

  /** Sends a call on an idle connection, or else on a new one. */
  void post(String uri, Optional<String> key, byte[] body, Listener listener) {
    FullHttpRequest request =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, HttpMethod.POST, uri, Unpooled.wrappedBuffer(body));
    HttpHeaders headers = request.headers();
    headers.set(HttpHeaderNames.HOST, NetUtil.toSocketAddressString(router));
    headers.set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
    headers.setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
    key.ifPresent(value -> headers.set("Idempotency-Key", value));
    authorization().ifPresent(value -> headers.set(HttpHeaderNames.AUTHORIZATION, value));
    Future<Channel> acquired = channels.acquire();
    acquired.addListener(_ -> {
      if (!acquired.isSuccess()) {
        fail("cannot connect to a router at " + router + ": " + acquired.cause().getMessage());
      } else if (!isClosed) {
        acquired.getNow().pipeline().get(Responses.class).listener = listener;
        var _ = acquired.getNow().writeAndFlush(request, acquired.getNow().voidPromise());
      }
    });
  }

  private Optional<String> authorization() {
    if (security.tokens().isPresent() && System.nanoTime() - authorizedNanos >= TOKEN_NANOS) {
      authorizedNanos = System.nanoTime();
      try {
        authorization = Optional.of("Bearer " + security.tokens().get().token());
      } catch (IOException unavailable) {
        // The previous token may still be valid. Otherwise the router's refusals say why.
      }
    }
    return authorization;
  }

  private void fail(String why) {
    if (!isClosed) {
      close();
      broken.accept(why);
    }
  }

  void close() {
    isClosed = true;
    var _ = open.close();
  }

  /** Reads the responses of one connection. */
  private final class Responses extends SimpleChannelInboundHandler<HttpObject> {
    private final ByteBuf body = Unpooled.buffer(256, DOCUMENT_BYTES_MAX);
    private @Nullable Listener listener;
    private int status;
    private boolean hasLines;
    private boolean isReusable;

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) throws IOException {
      Listener current = listener;
      if (current == null || part.decoderResult().isFailure()) {
        fail("the router's response is not valid HTTP");
        return;
      }
      if (part instanceof HttpResponse head) {
        status = head.status().code();
        hasLines =
            head.headers().contains(HttpHeaderNames.CONTENT_TYPE, "application/x-ndjson", true);
        isReusable = HttpUtil.isKeepAlive(head);
      }
      if (part instanceof HttpContent chunk) {
        body.writeBytes(chunk.content());
        while (hasLines && body.bytesBefore((byte) '\n') >= 0) {
          JsonNode line = read(body.bytesBefore((byte) '\n') + 1);
          if (line.isObject()) {
            current.line(line);
          }
        }
        body.discardSomeReadBytes();
      }
      if (part instanceof LastHttpContent) {
        listener = null;
        JsonNode document = read(body.readableBytes());
        var _ = isReusable ? channels.release(context.channel()) : context.close();
        current.ended(status, document);
      }
    }

    /** Consumes some bytes. A proxy's error page is no JSON, and counts as an empty document. */
    private JsonNode read(int length) throws IOException {
      int offset = body.arrayOffset() + body.readerIndex();
      body.skipBytes(length);
      try {
        return Json.MAPPER.readTree(body.array(), offset, length);
      } catch (JsonProcessingException notJson) {
        return MissingNode.getInstance();
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      if (listener != null) {
        fail("the router closed the connection");
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (listener != null) {
        fail(String.valueOf(cause.getMessage()));
      }
      var _ = context.close();
    }
  }
}

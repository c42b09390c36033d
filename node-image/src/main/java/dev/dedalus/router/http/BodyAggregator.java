package dev.dedalus.router.http;

import dev.dedalus.router.memory.BufferPool;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContentDecompressor;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the body of a request up to the payload limit, and notifies the connection's handler
 * when the limit is exceeded. An incomplete body is charged to a pool.
 *
 * <p>Most bodies are not compressed and arrive in one piece. They need neither a decompressor nor a
 * composite buffer.
 */
public final class BodyAggregator extends HttpObjectAggregator {
  /** The event that signals a body above the limit. */
  record Exceeded() {}

  /** Marks a request whose body was discarded for lack of memory. */
  static final DecoderResult DISCARDED =
      DecoderResult.failure(new IOException("no memory for the body"));

  /** The objects of one piece of a body. */
  private static final int COMPONENT_BYTES = 256;

  /** The decompression limit for one read, as a multiple of the payload limit. */
  private static final int UNPACKED = 4;

  private final PipelinedInput input;
  private final BufferPool.Holder holder;
  private boolean decompresses;

  /** A header whose body may follow in one piece. It is held only during the reads of one pass. */
  private @Nullable HttpRequest held;

  private @Nullable FullHttpRequest incomplete;

  /** The substitute for an evicted request, which passes on when its body has ended. */
  private @Nullable FullHttpRequest discarded;

  public BodyAggregator(int bytesMax, PipelinedInput input, BufferPool pool) {
    super(bytesMax);
    this.input = input;
    this.holder = pool.holder(this::evict);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    input.decoded();
    HttpRequest head = held;
    if (head != null && message instanceof LastHttpContent body && isAcceptable(body)) {
      held = null;
      ctx.fireChannelRead(join(head, body));
      return;
    }
    aggregateHeld(ctx);
    if (!(message instanceof HttpRequest next)) {
      aggregate(ctx, message);
    } else if (!decompresses && isEncoded(next)) {
      addDecompressor(ctx, next);
    } else if (isPlain(next)) {
      held = next;
    } else {
      aggregate(ctx, next);
    }
  }

  private static boolean isEncoded(HttpRequest head) {
    return head.headers().contains(HttpHeaderNames.CONTENT_ENCODING)
        || head.headers().contains(HttpHeaderNames.TRANSFER_ENCODING);
  }

  /** Inserts a decompressor before this handler, starting with this request. */
  private void addDecompressor(ChannelHandlerContext ctx, HttpRequest first) throws Exception {
    decompresses = true;
    HttpContentDecompressor decompressor =
        new HttpContentDecompressor(true, UNPACKED * maxContentLength());
    ctx.pipeline().addBefore(ctx.name(), null, decompressor);
    decompressor.channelRead(ctx.pipeline().context(decompressor), first);
  }

  /** Returns whether a header needs no action before its body arrives. */
  private boolean isPlain(HttpRequest head) {
    return discarded == null
        && !(head instanceof FullHttpRequest)
        && head.decoderResult().isSuccess()
        && !head.headers().contains(HttpHeaderNames.EXPECT);
  }

  private boolean isAcceptable(LastHttpContent body) {
    return body.decoderResult().isSuccess() && body.content().readableBytes() <= maxContentLength();
  }

  private static FullHttpRequest join(HttpRequest head, LastHttpContent body) {
    return new DefaultFullHttpRequest(
        head.protocolVersion(),
        head.method(),
        head.uri(),
        body.content(),
        head.headers(),
        body.trailingHeaders(),
        false);
  }

  private void aggregateHeld(ChannelHandlerContext ctx) throws Exception {
    HttpRequest head = held;
    if (head != null) {
      held = null;
      super.channelRead(ctx, head);
    }
  }

  private void aggregate(ChannelHandlerContext ctx, Object message) throws Exception {
    FullHttpRequest substitute = discarded;
    if (substitute == null) {
      super.channelRead(ctx, message);
      return;
    }
    if (message instanceof LastHttpContent last) {
      discarded = null;
      substitute.setDecoderResult(
          last.decoderResult().isFailure() ? last.decoderResult() : DISCARDED);
      ctx.fireChannelRead(substitute);
    }
    ReferenceCountUtil.release(message);
  }

  @Override
  protected FullHttpMessage beginAggregation(HttpMessage start, ByteBuf content) throws Exception {
    FullHttpRequest request = (FullHttpRequest) super.beginAggregation(start, content);
    incomplete = request;
    return request;
  }

  @Override
  protected void finishAggregation(FullHttpMessage whole) throws Exception {
    forget();
    super.finishAggregation(whole);
  }

  /** Charges a body only if it outlasts the reads of one pass, which most bodies do not. */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
    aggregateHeld(ctx);
    if (incomplete != null && incomplete.content() instanceof CompositeByteBuf body) {
      long bytes =
          PipelinedInput.PIECE_BYTES
              + (long) COMPONENT_BYTES * body.numComponents()
              + body.capacity()
              + incomplete.uri().length();
      for (Map.Entry<String, String> line : incomplete.headers()) {
        bytes += PipelinedInput.LINE_BYTES + line.getKey().length() + line.getValue().length();
      }
      holder.hold(bytes);
    }
    super.channelReadComplete(ctx);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) throws Exception {
    forget();
    super.channelInactive(ctx);
  }

  private void forget() {
    incomplete = null;
    holder.hold(0);
  }

  private void evict() {
    FullHttpRequest request = Objects.requireNonNull(incomplete);
    FullHttpRequest substitute =
        new DefaultFullHttpRequest(request.protocolVersion(), request.method(), "/");
    HttpUtil.setKeepAlive(substitute, HttpUtil.isKeepAlive(request));
    substitute
        .headers()
        .set(HttpHeaderNames.ORIGIN, request.headers().getAll(HttpHeaderNames.ORIGIN));
    discarded = substitute;
    forget();
    releaseCurrentMessage();
  }

  /** Treats an oversized {@code Expect: 100-continue} request like any other oversized one. */
  @Override
  protected @Nullable Object newContinueResponse(
      HttpMessage start, int maxContentLength, ChannelPipeline pipeline) {
    return HttpUtil.getContentLength(start, 0L) > maxContentLength
        ? null
        : super.newContinueResponse(start, maxContentLength, pipeline);
  }

  @Override
  protected void handleOversizedMessage(ChannelHandlerContext ctx, HttpMessage oversized) {
    forget();
    ctx.fireUserEventTriggered(new Exceeded());
  }
}

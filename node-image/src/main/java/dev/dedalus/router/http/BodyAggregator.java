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
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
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
 */
public final class BodyAggregator extends HttpObjectAggregator {
  /** The event that signals a body above the limit. */
  record Exceeded() {}

  /** Marks a request whose body was discarded for lack of memory. */
  static final DecoderResult DISCARDED =
      DecoderResult.failure(new IOException("no memory for the body"));

  /** The objects of one piece of a body. */
  private static final int COMPONENT_BYTES = 256;

  private final PipelinedInput input;
  private final BufferPool.Holder holder;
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

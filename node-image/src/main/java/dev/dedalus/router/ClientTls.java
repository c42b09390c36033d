package dev.dedalus.router;

import dev.dedalus.router.memory.BufferPool;
import dev.dedalus.router.memory.ClientOutput;
import dev.dedalus.router.memory.HeapInput;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/** The TLS handler of a client connection, which charges an incomplete record to a pool. */
final class ClientTls extends SslHandler {
  private final BufferPool.Holder holder;

  ClientTls(Channel channel, SSLEngine engine, Executor handshakes, BufferPool pool) {
    super(engine, handshakes);
    holder =
        pool.holder(() -> {
          ClientOutput.reset(channel);
          HeapInput.trim(internalBuffer().skipBytes(actualReadableBytes()));
        });
    channel.closeFuture().addListener(_ -> holder.hold(0));
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    holder.hold(0);
    super.channelRead(ctx, message);
    if (ctx.channel().isOpen()) {
      holder.hold(HeapInput.trim(internalBuffer()));
    }
  }
}

package dev.dedalus.peers;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.entity.Task;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import java.util.List;

/** Serves one connection. As a closure, it sends the replies, or exits if a request has failed. */
final class Front extends ByteToMessageDecoder implements Closure {
  private static final int UNKNOWN = -1;
  private static final int SINGLE = 0;

  private final Node node;
  private final Machine machine;
  private final Channel channel;
  private final ByteBuf puts = Unpooled.buffer();
  private final ByteBuf gets = Unpooled.buffer();
  private final ByteBuf replies = Unpooled.buffer();
  private boolean isFlushScheduled;
  private int mode = UNKNOWN;

  Front(Node node, Machine machine, Channel channel) {
    this.node = node;
    this.machine = machine;
    this.channel = channel;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
    if (mode == UNKNOWN) {
      mode = in.readByte();
    }
    while (in.isReadable(Character.BYTES)) {
      int size = Character.BYTES + in.getChar(in.readerIndex());
      if (!in.isReadable(size)) {
        break;
      }
      (in.getBoolean(in.readerIndex() + Character.BYTES) ? puts : gets).writeBytes(in, size);
      if (mode == SINGLE) {
        submit();
      }
    }
    submit();
  }

  private void submit() {
    if (puts.isReadable()) {
      node.apply(new Task(take(puts), this));
    }
    if (gets.isReadable()) {
      ByteBuffer frames = take(gets);
      node.readIndex(
          new byte[0],
          new ReadIndexClosure() {
            @Override
            public void run(Status status, long index, byte[] context) {
              machine.read(frames, Front.this);
              Front.this.run(status);
            }
          });
    }
  }

  private static ByteBuffer take(ByteBuf frames) {
    byte[] bytes = ByteBufUtil.getBytes(frames);
    frames.clear();
    return ByteBuffer.wrap(bytes);
  }

  synchronized void reply(int session, long version, byte[] value) {
    replies.writeChar(Integer.BYTES + Long.BYTES + value.length);
    replies.writeInt(session).writeLong(version).writeBytes(value);
  }

  @Override
  public synchronized void run(Status status) {
    if (!status.isOk()) {
      System.err.println("a request has failed: " + status);
      Runtime.getRuntime().halt(1);
    }
    if (!isFlushScheduled) {
      isFlushScheduled = true;
      channel.eventLoop().execute(() -> channel.writeAndFlush(takeReplies()));
    }
  }

  private synchronized ByteBuf takeReplies() {
    isFlushScheduled = false;
    return Unpooled.wrappedBuffer(take(replies));
  }
}

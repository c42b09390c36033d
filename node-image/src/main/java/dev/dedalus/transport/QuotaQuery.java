package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/**
 * A router's request for credit, which a node answers with a {@link QuotaGrant}. A query is not
 * retransmitted.
 *
 * @param settled the total cost of the router's requests that have ended
 */
public record QuotaQuery(long settled) {
  /** The result of an attempt to send a query. */
  public enum Outcome {
    /** The query was sent, or the node has not yet read what was sent before. */
    SENT,
    /** A connection is being opened, and no earlier attempt has failed. */
    CONNECTING,
    /** The last connection or connection attempt has failed. */
    UNREACHABLE
  }

  void send(Channel connection) {
    ByteBuf out = connection.alloc().ioBuffer();
    write(out);
    var _ = connection.writeAndFlush(out, connection.voidPromise());
  }

  void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.QUOTA_QUERY);
    out.writeLongLE(settled);
    FrameLayout.end(out, start);
  }

  static QuotaQuery read(Frame frame) throws MalformedFrameException {
    return frame.read(in -> new QuotaQuery(in.readLongLE()));
  }
}

package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireText;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Optional;

/**
 * A node's answer to a {@link QuotaQuery}, on the same connection.
 *
 * @param settled the total from the query
 * @param bytes the cost of the requests that the router may send beyond that total, or {@link
 *     #DISK_FULL}
 * @param exceeded which quota is exceeded; empty if none is
 * @param answers present if the node has tables that store answers
 * @param headroomBytes the distance to the nearest quota, negative beyond it
 */
public record QuotaGrant(
    long settled, long bytes, String exceeded, Optional<AnswerCredit> answers, long headroomBytes) {
  /** No credit, for lack of disk space. Routers may treat the node as down. */
  public static final long DISK_FULL = -1;

  /** Creates the grant of a node that stores no answers, and grants all its headroom. */
  public QuotaGrant(long settled, long bytes, String exceeded) {
    this(settled, bytes, exceeded, Optional.empty());
  }

  /** Creates the grant of a node that grants all its headroom. */
  public QuotaGrant(long settled, long bytes, String exceeded, Optional<AnswerCredit> answers) {
    this(settled, bytes, exceeded, answers, Math.max(0, bytes));
  }

  void send(Channel connection) {
    ByteBuf out = connection.alloc().ioBuffer();
    write(out);
    var _ = connection.writeAndFlush(out, connection.voidPromise());
  }

  void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.QUOTA_GRANT);
    out.writeLongLE(settled);
    out.writeLongLE(bytes);
    WireText.write(out, exceeded);
    answers.ifPresent(credit -> credit.write(out));
    out.writeLongLE(headroomBytes);
    FrameLayout.end(out, start);
  }

  static QuotaGrant read(Frame frame) throws MalformedFrameException {
    return frame.read(in ->
        new QuotaGrant(
            in.readLongLE(),
            in.readLongLE(),
            WireText.read(in),
            in.readableBytes() > Long.BYTES ? Optional.of(AnswerCredit.read(in)) : Optional.empty(),
            in.readLongLE()));
  }
}

package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireText;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's answer to a {@link QuotaQuery}, on the same connection.
 *
 * @param settled the total from the query
 * @param bytes the cost of the requests that the router may send beyond that total, or {@link
 *     #DISK_FULL}
 * @param exceeded which quota is exceeded; empty if none is
 * @param answers present if the node has tables that store answers
 * @param headroomBytes the distance to the nearest quota, negative beyond it
 * @param signals what the node's rules tell routers about the shards that it hosts
 */
public record QuotaGrant(
    long settled,
    long bytes,
    String exceeded,
    Optional<AnswerCredit> answers,
    long headroomBytes,
    Set<Signal> signals) {
  /** No credit, for lack of disk space. Routers may treat the node as down. */
  public static final long DISK_FULL = -1;

  /** A state of the rules. */
  public enum Signal {
    /** A slot of a reliable channel has reached its limit of unacknowledged messages. */
    BACKLOGGED(1),
    /** The node derives {@code self::leads()}. */
    LEADS(2);

    private final int bit;

    Signal(int bit) {
      this.bit = bit;
    }
  }

  /** Creates a grant without signals. */
  public QuotaGrant(
      long settled,
      long bytes,
      String exceeded,
      Optional<AnswerCredit> answers,
      long headroomBytes) {
    this(settled, bytes, exceeded, answers, headroomBytes, Set.of());
  }

  /** Creates the grant of a node that stores no answers, and grants all its headroom. */
  public QuotaGrant(long settled, long bytes, String exceeded) {
    this(settled, bytes, exceeded, Optional.empty());
  }

  /** Creates the grant of a node that grants all its headroom. */
  public QuotaGrant(long settled, long bytes, String exceeded, Optional<AnswerCredit> answers) {
    this(settled, bytes, exceeded, answers, Math.max(0, bytes));
  }

  /** Returns this grant with other signals. */
  public QuotaGrant with(Set<Signal> others) {
    return new QuotaGrant(settled, bytes, exceeded, answers, headroomBytes, others);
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
    if (!signals.isEmpty()) {
      out.writeByte(signals.stream().mapToInt(signal -> signal.bit).sum());
    }
    FrameLayout.end(out, start);
  }

  static QuotaGrant read(Frame frame) throws MalformedFrameException {
    return frame.read(in ->
        new QuotaGrant(
            in.readLongLE(),
            in.readLongLE(),
            WireText.read(in),
            in.readableBytes() > Long.BYTES + 1
                ? Optional.of(AnswerCredit.read(in))
                : Optional.empty(),
            in.readLongLE(),
            signals(in.isReadable() ? in.readByte() : 0)));
  }

  private static Set<Signal> signals(int bits) {
    return Stream.of(Signal.values())
        .filter(signal -> (bits & signal.bit) != 0)
        .collect(Collectors.toUnmodifiableSet());
  }
}

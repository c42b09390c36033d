package dev.dedalus.transport;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Relation.Column;
import dev.dedalus.semantics.Relation.Kind;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Optional;

/**
 * The relations that routers send each other: requests forwarded to a session's home router, and
 * their outcomes. Their names sort after the relation names of every program.
 */
public final class RouterRelations {
  /**
   * A request that is forwarded to its session's home router. The columns are a ticket that the
   * forwarding router chooses, that router's number, the session, the request's number in the
   * catalogue, the request id, the session's lowest open id, the timeout in milliseconds, and the
   * fields in the client encoding.
   */
  public static final Relation REQUEST =
      channel(
          "~router::request",
          new Column("ticket", Type.Basic.INT),
          new Column("router", Type.Basic.INT),
          new Column("client", Type.Basic.CLIENT),
          new Column("request", Type.Basic.INT),
          new Column("id", Type.Basic.INT),
          new Column("low", Type.Basic.INT),
          new Column("timeout_millis", Type.Basic.INT),
          new Column("fields", Type.Basic.BYTES));

  /**
   * The outcome of a forwarded request, identified by its ticket. For a reply, {@code outcome} is
   * the reply's number in the catalogue, and {@code content} is its row in the client encoding. For
   * a failure, they are the negated number of the reason and a message in UTF-8. Nodes use the
   * ticket 0 for an {@link OversizedReply}.
   */
  public static final Relation ANSWER =
      channel(
          "~router::answer",
          new Column("ticket", Type.Basic.INT),
          new Column("outcome", Type.Basic.INT),
          new Column("content", Type.Basic.BYTES));

  /** The ticket of an {@link #ANSWER} with which a router announces its exit. */
  public static final long EXIT_TICKET = -1;

  /**
   * The ticket of an {@link #ANSWER} that announces the end of a wait. Its outcome is the request
   * id, and its content the session.
   */
  public static final long WAIT_TICKET = -2;

  /** The largest {@code content} with which a row of {@link #ANSWER} fits a frame. */
  public static final int CONTENT_BYTES_MAX =
      Outbox.MESSAGES_BYTES_MAX - Short.BYTES - 2 * Long.BYTES - Integer.BYTES;

  private RouterRelations() {}

  private static Relation channel(String name, Column... columns) {
    return new Relation(name, Kind.CHANNEL, List.of(columns), Optional.empty());
  }
}

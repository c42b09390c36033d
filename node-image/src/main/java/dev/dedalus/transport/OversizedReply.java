package dev.dedalus.transport;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The notice that a node sends to a session's home router in place of a reply that does not fit a
 * frame. It travels as a row of {@link RouterRelations#ANSWER} with the ticket 0, which no request
 * has. A router that does not know the notice therefore ignores it.
 *
 * @param tag the reply's relation and shard; see {@link WireRelations#tag}
 * @param id the id of the request that the reply answers
 */
public record OversizedReply(int tag, ClientValue client, long id) {
  private static final Value TICKET = Value.of(0);
  private static final Relation.Column ID = new Relation.Column("id", Type.Basic.INT);
  private static final int CONTENT_BYTES = 3 * Long.BYTES;

  /** Returns the notice for a reply, or empty if the reply has no id. */
  static Optional<OversizedReply> of(
      WireRelations relations, int tag, ClientValue client, Row row) {
    int column = relations.relation(relations.relationOf(tag)).columns().indexOf(ID);
    return column < 0
        ? Optional.empty()
        : Optional.of(new OversizedReply(tag, client, ((IntValue) row.get(column)).value()));
  }

  /** Returns the notice for an encoded message, or empty if it is not a reply with an id. */
  static Optional<OversizedReply> of(WireRelations relations, int tag, RowBytes message) {
    int relation = relations.relationOf(tag);
    Relation declared = relations.relation(relation);
    int column = declared.columns().indexOf(ID);
    if (declared.kind() != Relation.Kind.REPLY || column < 0) {
      return Optional.empty();
    }
    WireInput in = new WireInput(message.array(), 0, message.size());
    ClientValue client = new ClientValue(in.readLong(), in.readLong());
    relations.rows(relation).skip(in, 0, column);
    return Optional.of(new OversizedReply(tag, client, in.readLongLe()));
  }

  /** Returns whether a row of {@link RouterRelations#ANSWER} is a notice. */
  public static boolean isNotice(Row answer) {
    return answer.get(0).equals(TICKET);
  }

  /** Decodes a row for which {@link #isNotice} holds. */
  public static OversizedReply read(WireRelations relations, Row answer)
      throws MalformedFrameException {
    long tag = ((IntValue) answer.get(1)).value();
    ByteBuffer content = ByteBuffer.wrap(((BytesValue) answer.get(2)).array());
    if (tag >>> Short.SIZE != 0 || content.remaining() != CONTENT_BYTES) {
      throw new MalformedFrameException("invalid notice of an oversized reply");
    }
    return new OversizedReply(
        relations.checked((int) tag),
        new ClientValue(content.getLong(), content.getLong()),
        content.getLong());
  }

  /** Returns the row of {@link RouterRelations#ANSWER}. */
  Row row() {
    ByteBuffer content = ByteBuffer.allocate(CONTENT_BYTES);
    content.putLong(client.high()).putLong(client.low()).putLong(id);
    return Row.of(TICKET, Value.of(tag), BytesValue.wrap(content.array()));
  }
}

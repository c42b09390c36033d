package dev.dedalus.router;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ProgramRejection;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the messages from peers and delivers them once their whole frame has been validated.
 * Replies are not copied out of the frame.
 */
final class InboundDecoder implements RowSink {
  /** Receives the decoded messages. */
  interface Listener {
    /**
     * Receives a node's reply.
     *
     * @param shard the index of the shard that sent the reply
     * @param id the id of the answered request, or 0 if the reply has no id column
     */
    void replied(int shard, ClientValue client, long id, Answer.Replied answer);

    /** Receives a node's built-in error reply. */
    void rejected(int shard, ClientValue client, ProgramRejection rejection);

    /** Receives a reply of the {@link RouterProtocol}. */
    default void notified(int shard, ClientValue client, String reply, Row row) {}

    /** Receives a message that is not a reply. */
    void arrived(String relation, Row row);
  }

  private static final int SESSION_BYTES = 2 * Long.BYTES;
  private static final int SESSIONS_KEPT = 256;

  private final WireRelations relations;
  private final @Nullable ReplyType[] replies;
  private final Listener taker;

  /** Caches the last answer of each relation. The next field caches sessions by their low bits. */
  private final Answer.@Nullable Replied[] answers;

  private final @Nullable ClientValue[] sessions = new ClientValue[SESSIONS_KEPT];

  /** Four entries for each message: its tag, start offset, end offset and request id. */
  private long[] found = new long[1024];

  private int size;
  private @Nullable WireInput frame;

  InboundDecoder(WireRelations relations, List<ReplyType> points, Listener taker) {
    this.relations = relations;
    this.taker = taker;
    this.answers = new Answer.Replied[relations.size()];
    this.replies = new ReplyType[relations.size()];
    for (ReplyType reply : points) {
      replies[relations.number(reply.name())] = reply;
    }
  }

  @Override
  public void begin() {
    size = 0;
  }

  @Override
  public void read(int shard, int relation, WireInput in, boolean isNew)
      throws MalformedFrameException {
    frame = in;
    int from = in.position();
    long id = 0;
    ReplyType reply = replies[relation];
    if (reply == null) {
      in.skip(isBuiltInReply(relation) ? SESSION_BYTES : 0);
      relations.rows(relation).pass(in);
    } else {
      in.skip(SESSION_BYTES);
      id = readId(reply, in);
    }
    if (isNew) {
      keep(relations.tag(relation, shard), from, in.position(), id);
    }
  }

  /** Skips a reply's row and returns its request id, or 0 if it has none. */
  private static long readId(ReplyType reply, WireInput in) throws MalformedFrameException {
    if (!reply.hasId()) {
      reply.codec().pass(in);
      return 0;
    }
    reply.codec().pass(in, 0, reply.idColumn());
    long id = in.readLongLe();
    reply.codec().pass(in, reply.idColumn() + 1, reply.codec().arity());
    return id;
  }

  private void keep(int tag, int from, int end, long id) {
    if (size == found.length) {
      found = Arrays.copyOf(found, 2 * size);
    }
    found[size] = tag;
    found[size + 1] = from;
    found[size + 2] = end;
    found[size + 3] = id;
    size += 4;
  }

  @Override
  public void drop() {
    size = 0;
  }

  @Override
  public void end() {
    WireInput in = frame;
    for (int at = 0; at < size && in != null; at += 4) {
      int relation = relations.relationOf((int) found[at]);
      int shard = relations.shardOf((int) found[at]);
      in.between((int) found[at + 1], (int) found[at + 2]);
      ReplyType reply = replies[relation];
      if (reply != null) {
        ClientValue client = session(in.readLong(), in.readLong());
        taker.replied(shard, client, found[at + 3], answer(relation, reply, in));
      } else if (isBuiltInReply(relation)) {
        ClientValue client = session(in.readLong(), in.readLong());
        String name = relations.relation(relation).name();
        Row row = relations.rows(relation).row(in);
        if (RouterProtocol.isReply(name)) {
          taker.notified(shard, client, name, row);
        } else {
          taker.rejected(shard, client, ProgramRejection.of(row));
        }
      } else {
        taker.arrived(relations.relation(relation).name(), relations.rows(relation).row(in));
      }
    }
  }

  /** Returns whether a relation is a reply that the catalogue lacks. */
  private boolean isBuiltInReply(int relation) {
    return replies[relation] == null && relations.relation(relation).kind() == Relation.Kind.REPLY;
  }

  private ClientValue session(long high, long low) {
    int place = (int) low & (SESSIONS_KEPT - 1);
    ClientValue known = sessions[place];
    if (known == null || known.high() != high || known.low() != low) {
      known = new ClientValue(high, low);
      sessions[place] = known;
    }
    return known;
  }

  private Answer.Replied answer(int relation, ReplyType reply, WireInput in) {
    Answer.Replied known = answers[relation];
    if (known == null || !known.row().equals(in)) {
      known = new Answer.Replied(reply, in);
      answers[relation] = known;
    }
    return known;
  }
}

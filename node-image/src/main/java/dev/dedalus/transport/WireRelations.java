package dev.dedalus.transport;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.NodeCodec;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.ValueCodec;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Relation.Kind;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The relations that processes exchange under a plan, and the encoding of their messages. Requests,
 * replies and channels, including generated ones, are numbered from 0 in the order of their names
 * (by UTF-16 code unit). The channels of a gate also have the columns that {@link Gate#travelling}
 * adds. Both ends of a connection use the same numbers because they run the same plan.
 *
 * <p>A message begins with a 16-bit <em>tag</em>. In a plan with one shard, the tag is the relation
 * number. With more shards, its upper 6 bits are the shard, and its lower 10 bits the relation
 * number.
 */
public final class WireRelations {
  private static final int SHARD_SHIFT = 10;

  /** The most relations that a plan with several shards can send, including the routers' own. */
  public static final int SHARDED_RELATIONS_MAX = 1 << SHARD_SHIFT;

  private final int relationBits;

  private final Set<String> routerChannels;
  private final ShardRange received;
  private final Relation[] relations;
  private final RowCodec[] rows;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final ValueCodec.OfClient client = new ValueCodec.OfClient();

  /** Numbers the relations for a process that receives the messages of all shards. */
  public WireRelations(Placement placement) {
    this(placement, new ShardRange(0, placement.shards(), placement.shards()));
  }

  /**
   * Numbers the relations for a process to which messages of other shards are malformed.
   *
   * @throws IllegalArgumentException if the plan has shards and too many relations for a tag
   */
  public WireRelations(Placement placement, ShardRange received) {
    this.received = received;
    this.routerChannels = ServiceContract.of(placement.program()).channels();
    this.relationBits = placement.shards() > 1 ? SHARD_SHIFT : Short.SIZE;
    TreeMap<String, Relation> all = new TreeMap<>(placement.program().globals());
    all.putAll(placement.generated());
    for (Gate gate : placement.gates()) {
      gate.channels()
          .forEach(
              channel -> all.computeIfPresent(channel, (name, known) -> Gate.travelling(known)));
      for (String channel : gate.sealed()) {
        Relation sealed = gate.sealed(Objects.requireNonNull(all.get(channel)));
        all.put(sealed.name(), sealed);
      }
      gate.signals().forEach(signal -> all.put(signal.name(), signal));
      if (placement.drainedGateAt(gate.to()).isPresent()) {
        all.put(gate.paused().name(), gate.paused());
      }
    }
    all.put(RouterRelations.REQUEST.name(), RouterRelations.REQUEST);
    all.put(RouterRelations.ANSWER.name(), RouterRelations.ANSWER);
    all.values().removeIf(relation -> !travels(relation));
    NodeCodec nodes = new NodeCodec(instances(placement.program()));
    relations = all.values().toArray(Relation[]::new);
    if (placement.shards() > 1 && relations.length > SHARDED_RELATIONS_MAX) {
      throw new IllegalArgumentException(
          "a plan with shards can send at most %d relations, but this plan sends %d"
              .formatted(SHARDED_RELATIONS_MAX, relations.length));
    }
    rows = new RowCodec[relations.length];
    for (int i = 0; i < relations.length; i++) {
      rows[i] =
          new RowCodec(relations[i].columns().stream().map(Relation.Column::type).toList(), nodes);
      numbers.put(relations[i].name(), i);
    }
  }

  /** The number of logical nodes of each component, in program order. */
  public static SequencedMap<String, Integer> instances(CheckedProgram program) {
    SequencedMap<String, Integer> instances = new LinkedHashMap<>();
    program.components().forEach(one -> instances.put(one.name(), one.instances()));
    return instances;
  }

  private static boolean travels(Relation relation) {
    return relation.kind() == Kind.REQUEST
        || relation.kind() == Kind.REPLY
        || relation.kind() == Kind.CHANNEL;
  }

  /** The number of relations that can be sent. */
  public int size() {
    return relations.length;
  }

  /** The relation with the given number, from 0. */
  public Relation relation(int number) {
    return relations[number];
  }

  /** The row codec of the relation with the given number, from 0. */
  public RowCodec rows(int number) {
    return rows[number];
  }

  /**
   * The number of a relation.
   *
   * @throws IllegalArgumentException if the relation is not sent under this plan
   */
  public int number(String relation) {
    Integer number = numbers.get(relation);
    if (number == null) {
      throw new IllegalArgumentException("relation " + relation + " is not sent under this plan");
    }
    return number;
  }

  /** The tag of the messages of a relation in a shard. */
  public int tag(int relation, int shard) {
    return shard << relationBits | relation;
  }

  /** The relation number in a tag. */
  public int relationOf(int tag) {
    return tag & ((1 << relationBits) - 1);
  }

  /** The shard in a tag, which is 0 in a plan with one shard. */
  public int shardOf(int tag) {
    return tag >>> relationBits;
  }

  /** Appends a message: tag (2 bytes), session (16 bytes, replies only), and row. */
  public void write(ByteBuf out, WireMessage message) {
    int number = number(message.relation().name());
    write(out, tag(number, message.shard()), message.client().orElse(null), message.row());
  }

  /**
   * Appends a message.
   *
   * @param to the session for a reply, and null for any other message
   */
  void write(ByteBuf out, int tag, @Nullable ClientValue to, Row row) {
    out.writeShortLE(tag);
    writeRow(out, relationOf(tag), to, row);
  }

  /** Appends a message without its tag. */
  void writeRow(ByteBuf out, int number, @Nullable ClientValue to, Row row) {
    if (to != null) {
      client.write(out, to);
    }
    rows[number].write(out, row);
  }

  /**
   * Decodes a message.
   *
   * @throws MalformedFrameException if the bytes are truncated or are not a message of this plan
   */
  public WireMessage read(ByteBuf in) throws MalformedFrameException {
    try {
      int tag = checked(in.readUnsignedShortLE());
      int number = relationOf(tag);
      Optional<ClientValue> to =
          relations[number].kind() == Kind.REPLY ? Optional.of(client.read(in)) : Optional.empty();
      return new WireMessage(relations[number], to, rows[number].read(in), shardOf(tag));
    } catch (IndexOutOfBoundsException end) {
      throw new MalformedFrameException("a message is truncated");
    }
  }

  /**
   * Rejects a message that only nodes send. A row names its sender in ordinary columns, so a router
   * that could send any relation could speak for any node.
   */
  void requireSentByRouters(int number) throws MalformedFrameException {
    Relation relation = relations[number];
    if (relation.kind() != Kind.REQUEST
        && !routerChannels.contains(relation.name())
        && !relation.name().equals(RouterRelations.REQUEST.name())
        && !relation.name().equals(RouterRelations.ANSWER.name())) {
      throw new MalformedFrameException("routers do not send " + relation.name());
    }
  }

  /** Validates and returns the tag of a received message. */
  int checked(int tag) throws MalformedFrameException {
    int number = relationOf(tag);
    int shard = shardOf(tag);
    if (number >= relations.length) {
      throw new MalformedFrameException(
          "relation " + number + " of " + relations.length + " does not exist");
    }
    if (shard < received.first() || shard >= received.end()) {
      throw new MalformedFrameException(
          "a message is for shard %d, but this process has the shards %d to %d"
              .formatted(shard, received.first(), received.end() - 1));
    }
    return tag;
  }
}

package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameDecoder;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardTagsTest {
  private static final ClientValue CLIENT =
      new ClientValue(0x0011223344556677L, 0x8899aabbccddeeffL);
  private static final String VECTOR = "frames/batch-sharded";

  private final Placement placement = placement(0).withShards(64);
  private final WireRelations relations = new WireRelations(placement);
  private final List<WireMessage> messages =
      List.of(
          WireMessage.toNode(relations.relation(1), Row.of(CLIENT, Value.of(7), Value.of(-5))),
          WireMessage.toNode(relations.relation(1), Row.of(CLIENT, Value.of(8), Value.of(2)))
              .inShard(5),
          WireMessage.toClient(relations.relation(0), CLIENT, Row.of(Value.of(9))).inShard(63));

  private static Placement placement(int channels) {
    String text =
        "program tags; request put(id: int, k: int) sharded by k -> done; reply done(id: int);"
            + IntStream.range(0, channels)
                .mapToObj("channel x%d();"::formatted)
                .collect(Collectors.joining())
            + "component store { done@c(id) :~ put(c, id, _). }";
    return Placement.asWritten(
        Checker.check(Parser.parse("tags.ded", text).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow());
  }

  private static Batch vector() throws MalformedFrameException {
    EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder());
    channel.writeInbound(Unpooled.wrappedBuffer(Vectors.read(VECTOR).bytes()));
    return Batch.open(channel.<Frame>readInbound());
  }

  @Test
  void aShardedBatchHasTheDocumentedEncoding() throws MalformedFrameException {
    ByteBuf out = Unpooled.buffer();
    int start = Batch.begin(out);
    messages.forEach(message -> relations.write(out, message));
    Batch.end(out, start, 1, messages.size());

    assertArrayEquals(Vectors.read(VECTOR).bytes(), ByteBufUtil.getBytes(out));
    assertEquals(messages, vector().messages(relations));
    List<String> calls = new ArrayList<>();
    read(relations, calls);
    assertEquals(List.of("begin", "0/1", "5/1", "63/0", "end"), calls);
  }

  @Test
  void aFrameWithAShardThatTheReceiverDoesNotHostIsMalformed() {
    WireRelations lower = new WireRelations(placement, new ShardRange(0, 63, 64));
    List<String> calls = new ArrayList<>();
    assertEquals(
        "a message is for shard 63, but this process has the shards 0 to 62",
        assertThrows(MalformedFrameException.class, () -> read(lower, calls)).getMessage());
    assertEquals(List.of("begin", "0/1", "5/1", "drop"), calls);

    WireRelations upper = new WireRelations(placement, new ShardRange(1, 64, 64));
    assertThrows(MalformedFrameException.class, () -> vector().messages(upper));
    WireRelations fewer = new WireRelations(placement(0).withShards(32));
    assertThrows(MalformedFrameException.class, () -> vector().messages(fewer));
  }

  @Test
  void onlyAPlanWithShardsIsLimitedToTenBitsOfRelations() {
    WireRelations full = new WireRelations(placement(1_020).withShards(2));
    assertEquals(WireRelations.SHARDED_RELATIONS_MAX, full.size());
    assertEquals(1_023, full.relationOf(full.tag(1_023, 1)));

    Placement larger = placement(1_021);
    assertThrows(IllegalArgumentException.class, () -> new WireRelations(larger.withShards(2)));
    WireRelations unsharded = new WireRelations(larger);
    assertEquals(1_024, unsharded.relationOf(1_024));
    assertEquals(0, unsharded.shardOf(1_024));
  }

  @Test
  void theNoticeOfAnOversizedReplyNamesItsShard() throws MalformedFrameException {
    int tag = relations.tag(0, 63);
    OversizedReply notice =
        OversizedReply.of(relations, tag, CLIENT, Row.of(Value.of(9))).orElseThrow();
    assertEquals(Value.of(0xfc00), notice.row().get(1));
    assertEquals(new OversizedReply(tag, CLIENT, 9), OversizedReply.read(relations, notice.row()));

    RowBytes encoded = new RowBytes(0);
    encoded.writeLong(CLIENT.high());
    encoded.writeLong(CLIENT.low());
    encoded.writeLongLe(9);
    assertEquals(notice, OversizedReply.of(relations, tag, encoded).orElseThrow());
  }

  @Test
  void aReplyFromARouterDropsTheWholeBatch() {
    List<String> calls = new ArrayList<>();
    MalformedFrameException rejected =
        assertThrows(MalformedFrameException.class, () -> read(relations, true, calls));
    assertEquals("routers do not send done", rejected.getMessage());
    assertEquals(List.of("begin", "0/1", "5/1", "drop"), calls);
  }

  private static void read(WireRelations receiver, List<String> calls)
      throws MalformedFrameException {
    read(receiver, false, calls);
  }

  private static void read(WireRelations receiver, boolean fromRouter, List<String> calls)
      throws MalformedFrameException {
    RowSink sink =
        new RowSink() {
          @Override
          public void begin() {
            calls.add("begin");
          }

          @Override
          public void read(int shard, int relation, WireInput in, boolean isNew)
              throws MalformedFrameException {
            calls.add(shard + "/" + relation);
            in.skip(relation == 0 ? 2 * Long.BYTES : 0);
            receiver.rows(relation).pass(in);
          }

          @Override
          public void drop() {
            calls.add("drop");
          }

          @Override
          public void end() {
            calls.add("end");
          }
        };
    SingleWriterCounter[] received = {new SingleWriterCounter(), new SingleWriterCounter()};
    vector().read(new WireInput(), receiver, fromRouter, 0, sink, received);
  }

  @Test
  void routersMaySendOnlyTheChannelsOfAServiceThatBeginWithTheirSession()
      throws MalformedFrameException {
    String text =
        """
        program p;
        request go() -> done, otherwise none waits;
        reply done(); reply none();
        service s { table t(due: int) init (0) fires at due; t{due: 1} :+ fired t{}. done{} :~ go{}, !t{}. }
        """;
    Placement service =
        Placement.asWritten(
            Checker.check(Parser.parse("p.ded", text).program().orElseThrow(), Map.of())
                .program()
                .orElseThrow());
    WireRelations wire = new WireRelations(service);
    for (Relation channel : service.program().globals().values()) {
      if (channel.kind() == Relation.Kind.CHANNEL
          && channel.columns().getFirst().name().equals("router")) {
        wire.requireSentByRouters(wire.number(channel.name()));
      } else if (channel.kind() == Relation.Kind.CHANNEL) {
        assertThrows(
            MalformedFrameException.class,
            () -> wire.requireSentByRouters(wire.number(channel.name())));
      }
    }
  }
}

package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ProgramRejection;
import dev.dedalus.router.request.SampleProgram;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboundDecoderTest {
  private static final ClientValue ANNA = new ClientValue(-1, 1);

  private final WireRelations relations = new WireRelations(SampleProgram.placement());
  private final List<String> taken = new ArrayList<>();
  private final InboundDecoder decoder =
      new InboundDecoder(
          relations,
          SampleProgram.replies(),
          new InboundDecoder.Listener() {
            @Override
            public void rejected(int shard, ClientValue client, ProgramRejection rejection) {
              throw new AssertionError("the sample program sends no error reply");
            }

            @Override
            public void replied(int shard, ClientValue client, long id, Answer.Replied answer) {
              Row row = answer.reply().codec().row(answer.row());
              taken.add(client + " " + id + " " + answer.reply().name() + row);
            }

            @Override
            public void arrived(String relation, Row row) {
              taken.add(relation + row);
            }
          });

  private WireMessage reply(String relation, Value... values) {
    return WireMessage.toClient(
        relations.relation(relations.number(relation)), ANNA, Row.of(values));
  }

  /** Reads messages, of which the first have come before. */
  private void read(int before, WireMessage... messages) throws MalformedFrameException {
    ByteBuf out = Unpooled.buffer();
    for (WireMessage message : messages) {
      relations.write(out, message);
    }
    WireInput in = new WireInput(out.array(), 0, out.writerIndex());
    decoder.begin();
    for (int i = 0; i < messages.length; i++) {
      decoder.read(0, in.readUnsignedShortLe(), in, i >= before);
    }
  }

  @Test
  void messagesAreHandedOnInTheirOrderOnceTheFrameHasEnded() throws MalformedFrameException {
    Row answer = Row.of(Value.of(1), Value.of(-2), Value.bytes("x"));
    read(
        1,
        reply("failed", Value.of(6)),
        reply("committed", Value.of(7), Value.bytes("a")),
        reply("news", Value.of("b")),
        WireMessage.toNode(RouterRelations.ANSWER, answer));
    assertEquals(List.of(), taken);
    decoder.end();
    assertEquals(
        List.of(
            ANNA + " 7 committed(7, 0x61)", ANNA + " 0 news(\"b\")", "~router::answer" + answer),
        taken);
  }

  @Test
  void nothingOfAMalformedFrameIsHandedOn() throws MalformedFrameException {
    read(0, reply("failed", Value.of(6)));
    byte[] bytes = new byte[28];
    bytes[27] = 1;
    WireInput wrong = new WireInput(bytes, 0, bytes.length);
    assertThrows(
        MalformedFrameException.class,
        () -> decoder.read(0, relations.number("committed"), wrong, true));
    decoder.drop();
    decoder.end();
    assertEquals(List.of(), taken);
  }

  @Test
  void sessionsWhoseNumbersEndAlikeGetTheirOwnReplies() throws MalformedFrameException {
    var failed = relations.relation(relations.number("failed"));
    List<String> expected = new ArrayList<>();
    for (ClientValue client :
        List.of(ANNA, new ClientValue(-2, 1), new ClientValue(-2, 1 + (1L << 32)), ANNA)) {
      int id = expected.size();
      read(0, WireMessage.toClient(failed, client, Row.of(Value.of(id))));
      decoder.end();
      expected.add(client + " " + id + " failed(" + id + ")");
    }
    assertEquals(expected, taken);
  }
}

package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.client.Authenticate;
import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Opened;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Refused;
import dev.dedalus.client.Retire;
import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameDecoder;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.forwarding.Forward;
import dev.dedalus.transport.forwarding.ForwardOpen;
import dev.dedalus.transport.forwarding.ForwardResult;
import dev.dedalus.transport.relay.RelayRequest;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.value.Value.SetValue;
import dev.dedalus.value.Value.TupleValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FrameVectorsTest {
  private static final ClientValue CLIENT =
      new ClientValue(0x0011223344556677L, 0x8899aabbccddeeffL);
  private static final Hello HELLO =
      new Hello(
          "9f8e7d6c5b4a39281706f5e4d3c2b1a0",
          "alpha-0-0",
          "beta-2-1",
          new Epoch(1767225600000L, -2),
          new Epoch(1767225500000L, 5),
          3);
  private static final Welcome WELCOME = new Welcome(new Epoch(1767225600001L, 7), 41);
  private static final Refuse REFUSE = new Refuse(Refuse.Reason.PLAN, Epoch.NONE, "plan differs");
  private static final Ack CONFIRM = new Ack(3, 44);
  private static final GroupEpochs LIVES =
      new GroupEpochs(List.of(new Epoch(1767225600000L, -2), new Epoch(1767225600001L, 7)));
  private static final List<WireMessage> MESSAGES =
      List.of(
          WireMessage.toNode(WireProgram.PING, Row.EMPTY),
          WireMessage.toNode(
              WireProgram.PUT,
              Row.of(CLIENT, Value.of(-5), BytesValue.wrap(new byte[] {0, (byte) 0xff}))),
          WireMessage.toClient(WireProgram.DONE, CLIENT, Row.of(Value.of(1L << 40))),
          WireMessage.toNode(
              WireProgram.EVERY,
              Row.of(
                  Value.of(258),
                  Value.of(true),
                  Value.of("é€"),
                  BytesValue.wrap(new byte[] {1, 2, 3}),
                  new NodeValue("beta", 2),
                  CLIENT,
                  new TupleValue(List.of(Value.of(-1), NodeValue.NOBODY)),
                  new SetValue(List.of(Value.of(4), Value.of(-9))))));

  private final WireRelations relations = WireProgram.relations();

  @Test
  void helloIsAsDescribed() throws Exception {
    assertArrayEquals(Vectors.read("frames/hello").bytes(), written(HELLO::write));
    assertEquals(HELLO, Hello.read(frame("frames/hello")));
  }

  @Test
  void welcomeIsAsDescribed() throws Exception {
    assertArrayEquals(Vectors.read("frames/welcome").bytes(), written(WELCOME::write));
    assertEquals(WELCOME, Welcome.read(frame("frames/welcome")));
  }

  @Test
  void refuseIsAsDescribed() throws Exception {
    assertArrayEquals(Vectors.read("frames/refuse").bytes(), written(REFUSE::write));
    assertEquals(REFUSE, Refuse.read(frame("frames/refuse")));
  }

  @Test
  void clientAuthenticationIsAsDescribed() throws Exception {
    assertArrayEquals(
        Vectors.read("frames/authenticate").bytes(),
        written(out -> Authenticate.write(out, "a.b.c")));
    assertEquals("a.b.c", Authenticate.read(frame("frames/authenticate")));
    for (RefusalReason reason : List.of(RefusalReason.UNAUTHENTICATED, RefusalReason.FORBIDDEN)) {
      String vector = "frames/refused-" + reason.code();
      Refused refused = new Refused(7, reason, "no");
      assertArrayEquals(Vectors.read(vector).bytes(), written(refused::write));
      assertEquals(refused, Refused.read(frame(vector)));
    }
  }

  @Test
  void confirmIsAsDescribed() throws Exception {
    assertArrayEquals(Vectors.read("frames/confirm").bytes(), written(CONFIRM::write));
    assertEquals(CONFIRM, Ack.read(frame("frames/confirm")));
  }

  @Test
  void livesAreAsDescribed() throws Exception {
    assertArrayEquals(Vectors.read("frames/lives").bytes(), written(LIVES::write));
    assertEquals(LIVES, GroupEpochs.read(frame("frames/lives")));
  }

  @Test
  void repairIsAsDescribed() throws Exception {
    RepairRequest request = new RepairRequest("p", "a-0-0", "a-1-0", RepairRequest.Action.COPY);
    assertArrayEquals(Vectors.read("frames/repair").bytes(), written(request::write));
    assertEquals(request, RepairRequest.read(frame("frames/repair")));

    EmbeddedChannel channel = new EmbeddedChannel();
    new RepairOutput(channel).refuse("busy");
    ByteBuf refusal = channel.readOutbound();
    assertArrayEquals(Vectors.read("frames/repair-data").bytes(), ByteBufUtil.getBytes(refusal));
  }

  @Test
  void positionIsAsDescribed() throws Exception {
    WalPosition position = new WalPosition(-2, 5, (3L << 32) + 9, 7);
    assertArrayEquals(Vectors.read("frames/position").bytes(), written(position::write));
    assertEquals(position, WalPosition.read(frame("frames/position")));
  }

  @Test
  void dataStateAndIdentifyAreAsDescribed() throws Exception {
    assertWritten("frames/data-state", DataState.READY::write);
    assertEquals(DataState.READY, DataState.read(frame("frames/data-state")));
    assertEquals(FrameType.IDENTIFY, frame("frames/identify").type());
  }

  @Test
  void storageIsAsDescribed() throws Exception {
    GroupStorage statement = new GroupStorage("0a", "empty", "0b", true, false);
    assertArrayEquals(Vectors.read("frames/storage").bytes(), written(statement::write));
    assertEquals(statement, GroupStorage.read(frame("frames/storage")));
  }

  @Test
  void quotaFramesAreAsDescribed() throws Exception {
    QuotaQuery query = new QuotaQuery(4_096);
    assertArrayEquals(Vectors.read("frames/quota-query").bytes(), written(query::write));
    assertEquals(query, QuotaQuery.read(frame("frames/quota-query")));
    QuotaGrant grant = new QuotaGrant(4_096, 0, "full", Optional.empty(), -5);
    assertArrayEquals(Vectors.read("frames/quota-grant").bytes(), written(grant::write));
    assertEquals(grant, QuotaGrant.read(frame("frames/quota-grant")));
  }

  @Test
  void aGrantOfAFullDiskIsAsDescribed() throws Exception {
    QuotaGrant grant = new QuotaGrant(4_096, QuotaGrant.DISK_FULL, "disk");
    assertWritten("frames/quota-grant-disk-full", grant::write);
    assertEquals(grant, QuotaGrant.read(frame("frames/quota-grant-disk-full")));
  }

  @Test
  void signalsAreOneLastByte() throws Exception {
    AnswerCredit credit = new AnswerCredit(List.of(0L, 10L, 20L, 30L, 40L, 50L), true);
    for (Optional<AnswerCredit> answers :
        List.of(Optional.<AnswerCredit>empty(), Optional.of(credit))) {
      QuotaGrant plain = new QuotaGrant(4_096, 512, "", answers);
      QuotaGrant leading = plain.with(Set.of(QuotaGrant.Signal.LEADS));
      byte[] bytes = written(leading::write);
      assertEquals(written(plain::write).length + 1, bytes.length);
      assertEquals(2, bytes[bytes.length - 1]);
      assertEquals(leading, QuotaGrant.read(frameOf(bytes)));
    }
  }

  @Test
  void theCreditForAnswersIsAsDescribed() throws Exception {
    AnswerCredit credit = new AnswerCredit(List.of(0L, 10L, 20L, 30L, 40L, 50L), true);
    QuotaGrant grant = new QuotaGrant(4_096, 512, "", Optional.of(credit));
    assertWritten("frames/quota-grant-answers", grant::write);
    assertEquals(grant, QuotaGrant.read(frame("frames/quota-grant-answers")));
    assertEquals(0, credit.bytes(AnswerCredit.Priority.LOW));
    assertEquals(10, credit.bytes(AnswerCredit.Priority.MEDIUM));
    assertEquals(20, credit.bytes(AnswerCredit.Priority.HIGH));
    assertEquals(30, credit.bytes(AnswerCredit.Priority.SESSION));
  }

  /** The records compare their columns by identity, so a frame that was read is written again. */
  @Test
  void forwardingFramesAreAsDescribed() throws Exception {
    ForwardOpen open = new ForwardOpen("p", "router-0", "router-1");
    assertWritten("frames/forward-open", open::write);
    assertEquals(open, ForwardOpen.read(frame("frames/forward-open")));

    Forward request = new Forward(7, CLIENT, 2, 5, 3, 1_000, true, input("010203"));
    assertWritten("frames/forward", request::write);
    assertWritten("frames/forward", Forward.read(frame("frames/forward"))::write);

    String replied = "frames/forward-result";
    assertWritten(replied, new ForwardResult(7, 2, input("010203"))::write);
    assertWritten(replied, ForwardResult.read(frame(replied))::write);

    String refused = "frames/forward-result-refused";
    int stopping = -RefusalReason.STOPPING.number();
    assertWritten(refused, new ForwardResult(7, stopping, input("6e6f"))::write);
    assertWritten(refused, ForwardResult.read(frame(refused))::write);
  }

  @Test
  void theExitOfARouterIsAsDescribed() throws Exception {
    WireMessage exit =
        WireMessage.toNode(
            RouterRelations.ANSWER,
            Row.of(Value.of(RouterRelations.EXIT_TICKET), Value.of(0), Value.bytes("")));
    assertWritten(
        "frames/batch-exit",
        out -> {
          int start = Batch.begin(out);
          relations.write(out, exit);
          Batch.end(out, start, 1, 1);
        });
    assertEquals(List.of(exit), Batch.open(frame("frames/batch-exit")).messages(relations));
  }

  @Test
  void retireAndItsOfferAreAsDescribed() throws Exception {
    assertWritten("frames/retire", Retire::write);
    assertEquals(FrameType.RETIRE, frame("frames/retire").type());
    Retire.read(frame("frames/retire"));

    Catalogue catalogue = new Catalogue(List.of(), List.of(), Map.of("alpha", 2));
    Opened opened = new Opened(CLIENT, 1_024, catalogue, List.of(), true);
    assertWritten("frames/opened-retire", opened::write);
    assertEquals(opened, Opened.read(frame("frames/opened-retire")));
  }

  @Test
  void batchIsAsDescribed() throws Exception {
    byte[] bytes =
        written(out -> {
          int start = Batch.begin(out);
          MESSAGES.forEach(message -> relations.write(out, message));
          Batch.end(out, start, 42, MESSAGES.size());
        });
    assertArrayEquals(Vectors.read("frames/batch").bytes(), bytes);
    Batch batch = Batch.open(frame("frames/batch"));
    assertEquals(42, batch.first());
    assertEquals(45, batch.last());
    assertEquals(MESSAGES, batch.messages(relations));
  }

  @Test
  void framesThatArriveByteByByteAreCutAsThoseThatArriveTogether() {
    byte[] together =
        written(out -> {
          HELLO.write(out);
          CONFIRM.write(out);
        });
    EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder());
    List<FrameType> types = new ArrayList<>();
    for (byte each : together) {
      channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {each}));
      for (Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
        types.add(frame.type());
      }
    }
    assertEquals(List.of(FrameType.HELLO, FrameType.CONFIRM), types);
  }

  @Test
  void everyPrefixOfAFrameIsNeitherAFrameNorAnError() {
    byte[] batch = Vectors.read("frames/batch").bytes();
    for (int length = 0; length < batch.length; length++) {
      EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder());
      channel.writeInbound(Unpooled.copiedBuffer(batch, 0, length));
      assertEquals(0, channel.inboundMessages().size());
    }
  }

  @ParameterizedTest
  @MethodSource("malformed")
  void malformedFramesAreRefusedWithTheReason(Vectors vectors) {
    MalformedFrameException refused =
        assertThrows(MalformedFrameException.class, () -> readAll(vectors));
    assertEquals(vectors.comment(), refused.getMessage());
  }

  static Stream<Vectors> malformed() {
    return Vectors.all("malformed").stream();
  }

  private void readAll(Vectors vectors) throws MalformedFrameException {
    Frame frame = frame(vectors);
    switch (frame.type()) {
      case HELLO -> Hello.read(frame);
      case WELCOME -> Welcome.read(frame);
      case REFUSE -> Refuse.read(frame);
      case CONFIRM -> Ack.read(frame);
      case QUOTA_QUERY -> QuotaQuery.read(frame);
      case QUOTA_GRANT -> QuotaGrant.read(frame);
      case LIVES -> GroupEpochs.read(frame);
      case POSITION -> WalPosition.read(frame);
      case STORAGE -> GroupStorage.read(frame);
      case REPAIR -> RepairRequest.read(frame);
      case RELAY -> RelayRequest.read(frame);
      case DATA_STATE -> DataState.read(frame);
      case WORKING, IDENTIFY -> frame.read(_ -> frame.type());
      case REPAIR_DATA -> frame.read(in -> in.skipBytes(1).skipBytes(in.readableBytes()));
      case FORWARD_OPEN -> ForwardOpen.read(frame);
      case FORWARD -> Forward.read(frame);
      case FORWARD_RESULT -> ForwardResult.read(frame);
      case BATCH -> Batch.open(frame).messages(relations);
      case OPEN, OPENED, REQUESTS, REPLIES, REFUSED, AUTHENTICATE, RETIRE, RELEASE ->
          throw new AssertionError("no vector of type " + frame.type());
    }
  }

  private static Frame frame(String name) throws MalformedFrameException {
    return frame(Vectors.read(name));
  }

  private static Frame frame(Vectors vectors) throws MalformedFrameException {
    return frameOf(vectors.bytes());
  }

  private static Frame frameOf(byte[] bytes) throws MalformedFrameException {
    EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder());
    try {
      channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    } catch (DecoderException wrapped) {
      if (wrapped.getCause() instanceof MalformedFrameException malformed) {
        throw malformed;
      }
      throw wrapped;
    }
    return channel.readInbound();
  }

  private static WireInput input(String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    return new WireInput(bytes, 0, bytes.length);
  }

  private static void assertWritten(String vector, Consumer<ByteBuf> writer) {
    assertArrayEquals(Vectors.read(vector).bytes(), written(writer), vector);
  }

  private static byte[] written(Consumer<ByteBuf> writer) {
    ByteBuf out = Unpooled.buffer();
    writer.accept(out);
    return ByteBufUtil.getBytes(out);
  }
}

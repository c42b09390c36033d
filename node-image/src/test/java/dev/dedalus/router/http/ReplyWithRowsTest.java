package dev.dedalus.router.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.client.Field;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import io.netty.handler.codec.http.FullHttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over HTTP, the rows of a reply are an array of objects. */
class ReplyWithRowsTest {
  private static final String PROGRAM =
      """
      program p;
      request list(id: int) -> page;
      reply page(id: int | key: string);
      component a { page@c(id | "k") :~ list(c, id). }
      """;

  private final CheckedProgram program =
      Checker.check(Parser.parse("p", PROGRAM).program().orElseThrow(), Map.of())
          .program()
          .orElseThrow();
  private final List<ReplyType> replies = ReplyType.of(program, ProgramCatalogue.of(program));

  @Test
  void theResponseNamesTheColumnsOfEachRow() {
    ReplyType page = replies.getFirst();
    Row row = Row.of(Value.of(1), new Value.SetValue(List.of(Value.of("b"), Value.of("a"))));
    HttpExchange exchange =
        new HttpExchange(KeepAlive.ENDS, new Origin(null), new ReplyJson(), _ -> {});

    exchange.ended(1, new Answer.Replied(page, page.codec().bytes(row)));

    assertEquals(
        "{\"reply\":\"page\",\"fields\":{\"id\":1,\"rows\":[{\"key\":\"a\"},{\"key\":\"b\"}]}}",
        ((FullHttpResponse) exchange.output().element())
            .content()
            .toString(StandardCharsets.UTF_8));
  }

  /** The first size is noticed after the last row, and the second in the middle of the rows. */
  @ParameterizedTest
  @ValueSource(ints = {5, 7})
  void aReplyThatIsTooLargeLeavesNothingInTheNextOne(int rows) {
    ReplyType page = replies.getFirst();
    List<Value> keys =
        IntStream.range(0, rows)
            .<Value>mapToObj(row -> Value.of(row + "\001".repeat(1_000_000)))
            .toList();
    Row large = Row.of(Value.of(1), new Value.SetValue(keys));
    Row small = Row.of(Value.of(2), new Value.SetValue(List.of()));
    ReplyJson json = new ReplyJson();

    assertTrue(
        json.of(new Answer.Replied(page, page.codec().bytes(large)), IntegerFormat.NUMBERS)
            .isEmpty());

    byte[] next =
        json.of(new Answer.Replied(page, page.codec().bytes(small)), IntegerFormat.NUMBERS)
            .orElseThrow();
    assertEquals(
        "{\"reply\":\"page\",\"fields\":{\"id\":2,\"rows\":[]}}",
        new String(next, StandardCharsets.UTF_8));
  }

  @Test
  void everyTypeIsWrittenAsInOtherJson() {
    Type type =
        new Type.SetOf(
            new Type.Tuple(
                List.of(
                    Type.Basic.INT,
                    Type.Basic.BOOL,
                    Type.Basic.STRING,
                    Type.Basic.BYTES,
                    Type.Basic.NODE,
                    Type.Basic.CLIENT)));
    String text = "\"\\/\n\037\177é€😀".repeat(2_000);
    Value value =
        new Value.SetValue(
            List.of(
                new Value.TupleValue(
                    List.of(
                        Value.of(Long.MIN_VALUE),
                        Value.of(true),
                        Value.of(text),
                        Value.bytes(text),
                        new Value.NodeValue("a", 0),
                        new Value.ClientValue(-1, 2))),
                new Value.TupleValue(
                    List.of(
                        Value.of(0),
                        Value.of(false),
                        Value.of(""),
                        Value.bytes("x"),
                        Value.NodeValue.NOBODY,
                        Value.ClientValue.NOBODY))));
    RowCodec codec = new RowCodec(List.of(type), Map.of("a", 1));
    ReplyType reply =
        new ReplyType(
            0,
            new ReplyForm("r", List.of(new Field("v", type))),
            -1,
            List.of(DeclaredType.of(type)),
            200,
            codec);
    byte[] json =
        new ReplyJson()
            .of(new Answer.Replied(reply, codec.bytes(Row.of(value))), IntegerFormat.NUMBERS)
            .orElseThrow();
    assertEquals(
        "{\"reply\":\"r\",\"fields\":{\"v\":" + JsonValues.write(value) + "}}",
        new String(json, StandardCharsets.UTF_8));
  }

  @Test
  void theDescriptionSaysSo() throws JsonProcessingException {
    JsonNode rows =
        new ObjectMapper()
            .readTree(OpenApi.describe("p", List.of(), replies, RouterLimits.standard()).open())
            .at("/components/schemas/reply.page/properties/fields/properties/rows");

    assertEquals("array", rows.path("type").textValue());
    assertEquals("string", rows.at("/items/properties/key/type").textValue());
  }
}

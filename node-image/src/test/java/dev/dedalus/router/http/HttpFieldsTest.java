package dev.dedalus.router.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.router.request.SampleProgram;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpFieldsTest {
  private final HttpFields fields = new HttpFields();

  private List<Value> read(String request, String mediaType, String body) throws ProblemException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return fields
        .read(SampleProgram.entry(request), mediaType, bytes, IntegerFormat.NUMBERS)
        .values();
  }

  private Problem problem(String request, String mediaType, String body) {
    return assertThrows(ProblemException.class, () -> read(request, mediaType, body)).problem();
  }

  @Test
  void readsJsonAndPlainText() throws ProblemException {
    assertEquals(
        List.of(Value.bytes("hi")),
        read("command", "application/json; charset=utf-8", "{\"payload\": \"aGk=\"}"));
    assertEquals(List.of(Value.bytes("hi")), read("command", "text/plain", "hi"));
    assertEquals(List.of(Value.of("hé")), read("note", "Text/Plain", "hé"));
    assertEquals(List.of(Value.of(-3)), read("put", "", "{\"k\": -3}"));
  }

  @Test
  void saysWhichFieldIsWrong() {
    assertEquals(
        "{\"type\":\"urn:dedalus:problem:field\",\"title\":\"Invalid field\",\"status\":400,"
            + "\"detail\":\"k: expected int, a 64-bit integer\",\"field\":\"k\"}",
        problem("put", "", "{\"k\": \"x\"}").json());
    assertEquals("k is missing; expected int", problem("put", "", "{}").detail());
    assertEquals(
        "x is not a field of put; fields: k", problem("put", "", "{\"x\": 1, \"k\": 1}").detail());
    assertEquals(
        "id is set by the router and must be omitted; fields: k",
        problem("put", "", "{\"id\": 1, \"k\": 1}").detail());
  }

  @Test
  void refusesWhatIsNotAnObject() {
    for (String body : List.of("", "[1]", "{", "{\"k\": 1} x", "{\"k\": 1, \"k\": 2}")) {
      assertEquals("body", problem("put", "", body).kind(), body);
    }
    assertEquals("body", problem("put", "", "[".repeat(10_000)).kind());
  }

  @Test
  void refusesOtherMediaTypes() {
    assertEquals(415, problem("put", "text/plain", "1").status());
    assertEquals(415, problem("command", "application/xml", "<a/>").status());
  }

  @Test
  void acceptsADecimalOnlyIfItIsExactlyAnInteger() throws ProblemException {
    assertEquals(List.of(Value.of(4500)), read("put", "", "{\"k\": 4.5e3}"));
    assertEquals(
        List.of(Value.of(Long.MAX_VALUE)), read("put", "", "{\"k\": 9223372036854775807.0}"));
    for (String number :
        List.of(
            "1.00000000000000000001",
            "9223372036854775808.0",
            "1e999999999",
            "1e-999999999",
            "100e2147483647",
            "1e99999999999")) {
      assertEquals(400, problem("put", "", "{\"k\": " + number + "}").status(), number);
    }
  }

  @Test
  void stringsAreIntegersOnlyWhereTheTypeSaysSo() throws Exception {
    Type pairs = new Type.SetOf(new Type.Tuple(List.of(Type.Basic.INT, Type.Basic.STRING)));
    JsonNode json = new ObjectMapper().readTree("[[\"-9223372036854775808\", \"7\"]]");
    assertThrows(IllegalArgumentException.class, () -> IntegerFormat.NUMBERS.read(json, pairs));
    assertEquals(
        new Value.SetValue(
            List.of(new Value.TupleValue(List.of(Value.of(Long.MIN_VALUE), Value.of("7"))))),
        IntegerFormat.STRINGS.read(json, pairs));
    for (String wrong : List.of("9223372036854775808", "", " 1", "1.0", "0x1")) {
      assertThrows(
          IllegalArgumentException.class,
          () ->
              IntegerFormat.STRINGS.read(JsonNodeFactory.instance.textNode(wrong), Type.Basic.INT));
    }
  }
}

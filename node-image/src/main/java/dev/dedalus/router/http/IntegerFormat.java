package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.math.BigInteger;
import java.util.List;
import java.util.regex.Pattern;

/** How JSON carries 64-bit integers. JavaScript rounds numbers beyond 2^53, and needs strings. */
enum IntegerFormat {
  NUMBERS,
  /** Replies have decimal strings. Requests can have both forms. */
  STRINGS;

  private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,19}");

  /** Reads the query parameter {@code integers}. */
  static IntegerFormat of(QueryStringDecoder uri) throws ProblemException {
    List<String> given = uri.parameters().get("integers");
    return switch (given == null ? "numbers" : given.getFirst()) {
      case "numbers" -> NUMBERS;
      case "strings" -> STRINGS;
      default ->
          throw new ProblemException(Problem.parameter("integers", "expected numbers or strings"));
    };
  }

  /** Reads a value as {@link JsonValues#read(JsonNode, Type)} does. */
  Value read(JsonNode json, Type type) {
    return JsonValues.read(this == STRINGS ? unquote(json, type) : json, type);
  }

  private static JsonNode unquote(JsonNode json, Type type) {
    if (type == Type.Basic.INT && json.isTextual() && DECIMAL.matcher(json.textValue()).matches()) {
      return JsonNodeFactory.instance.numberNode(new BigInteger(json.textValue()));
    }
    if (json instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        if (type instanceof Type.SetOf set) {
          array.set(i, unquote(array.get(i), set.element()));
        } else if (type instanceof Type.Tuple tuple && i < tuple.elements().size()) {
          array.set(i, unquote(array.get(i), tuple.elements().get(i)));
        }
      }
    }
    return json;
  }
}

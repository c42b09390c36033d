package dev.dedalus.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Values as JSON: int a number, bool, string, bytes a base64 string, node a string {@code
 * "acceptor[1]"}, client a string {@code "client:<32 hex digits>"} (both {@code "nobody"} for
 * nobody), tuples, sets and lists arrays, records objects, and an absent value null.
 */
public final class JsonValues {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern NODE = Pattern.compile("([A-Za-z_][A-Za-z_0-9]*)\\[([0-9]{1,9})\\]");
  private static final Pattern CLIENT = Pattern.compile("client:([0-9a-f]{16})([0-9a-f]{16})");

  private JsonValues() {}

  /** A value as JSON. */
  public static JsonNode write(Value value) {
    return switch (value) {
      case Value.IntValue v -> NODES.numberNode(v.value());
      case Value.BoolValue v -> NODES.booleanNode(v.value());
      case Value.StringValue v -> NODES.textNode(v.value());
      case Value.BytesValue v -> NODES.textNode(Base64.getEncoder().encodeToString(v.array()));
      case Value.NodeValue v -> NODES.textNode(v.toString());
      case Value.ClientValue v -> NODES.textNode(v.toString());
      case Value.TupleValue v -> writeAll(v.elements());
      case Value.SetValue v -> writeAll(v.elements());
    };
  }

  /** A value of a declared type as JSON. */
  public static JsonNode write(Value value, DeclaredType type) {
    if (type.isPlain()) {
      return write(value);
    }
    List<JsonNode> parts = new ArrayList<>();
    type.split(value).forEach(part -> parts.add(write(part, type.part(parts.size()))));
    return switch (type.kind()) {
      case OPTIONAL -> parts.isEmpty() ? NODES.nullNode() : parts.getFirst();
      case RECORD -> {
        var object = NODES.objectNode();
        type.names().forEach(name -> object.set(name, parts.get(object.size())));
        yield object;
      }
      default -> NODES.arrayNode().addAll(parts);
    };
  }

  /**
   * Reads a value of a type.
   *
   * @throws IllegalArgumentException if the JSON is not one; the message says what is expected
   */
  public static Value read(JsonNode json, Type type) {
    return switch (type) {
      case Type.Basic basic -> readBasic(json, basic);
      case Type.Tuple tuple -> {
        if (!json.isArray() || json.size() != tuple.elements().size()) {
          throw expected("an array of " + tuple.elements().size() + " for " + type);
        }
        List<Value> values = new ArrayList<>();
        for (int i = 0; i < json.size(); i++) {
          values.add(read(json.get(i), tuple.elements().get(i)));
        }
        yield new Value.TupleValue(values);
      }
      case Type.SetOf set -> {
        if (!json.isArray()) {
          throw expected("an array for " + type);
        }
        List<Value> values = new ArrayList<>();
        json.forEach(element -> values.add(read(element, set.element())));
        yield new Value.SetValue(values);
      }
    };
  }

  /**
   * Reads a value of a declared type.
   *
   * @param plain reads the parts that have no record, list or optional value
   * @throws IllegalArgumentException if the JSON is not one; the message begins with the path to
   *     the wrong part
   */
  public static Value read(
      JsonNode json, DeclaredType type, BiFunction<JsonNode, Type, Value> plain) {
    if (type.isPlain()) {
      return plain.apply(json, type.stored());
    }
    List<Value> values = new ArrayList<>();
    for (JsonNode part : parts(json, type)) {
      int at = values.size();
      try {
        values.add(read(part, type.part(at), plain));
      } catch (IllegalArgumentException wrong) {
        String place =
            type.kind() == DeclaredType.Kind.RECORD ? type.names().get(at) : "element " + at;
        throw type.kind() == DeclaredType.Kind.OPTIONAL
            ? wrong
            : new IllegalArgumentException(
                place + (part.isMissingNode() ? " is missing; " : ": ") + wrong.getMessage(),
                wrong);
      }
    }
    return type.join(values);
  }

  private static Iterable<JsonNode> parts(JsonNode json, DeclaredType type) {
    if (type.kind() == DeclaredType.Kind.OPTIONAL) {
      return json.isNull() || json.isMissingNode() ? List.of() : List.of(json);
    }
    if (type.kind() == DeclaredType.Kind.RECORD) {
      if (!json.isObject()
          || !json.propertyStream().allMatch(member -> type.names().contains(member.getKey()))) {
        throw expected("an object with only the members of " + type);
      }
      return type.names().stream().map(json::path).toList();
    }
    if (!json.isArray() || (!type.isCollection() && json.size() != type.parts().size())) {
      throw expected("an array for " + type);
    }
    return json;
  }

  private static Value readBasic(JsonNode json, Type.Basic type) {
    return switch (type) {
      case INT -> Value.of(integer(json));
      case BOOL -> {
        if (!json.isBoolean()) {
          throw expected("bool, true or false");
        }
        yield Value.of(json.booleanValue());
      }
      case STRING -> Value.of(text(json, "string"));
      case BYTES -> Value.BytesValue.wrap(base64(text(json, "bytes, a base64 string")));
      case NODE -> node(text(json, "node, a string such as \"acceptor[1]\""));
      case CLIENT -> client(text(json, "client, a string such as \"client:\" and 32 hex digits"));
    };
  }

  /**
   * As in JSON Schema, {@code 7.0} is an integer. A double is not, because it may have been
   * rounded.
   *
   * @throws IllegalArgumentException if the node is no 64-bit integer
   */
  public static long integer(JsonNode json) {
    if (json.isIntegralNumber() && json.canConvertToLong()) {
      return json.longValue();
    }
    String wanted = "int, a 64-bit integer";
    if (!json.isBigDecimal()) {
      throw expected(wanted);
    }
    try {
      return json.decimalValue().longValueExact();
    } catch (ArithmeticException inexact) {
      throw expected(wanted);
    }
  }

  private static byte[] base64(String text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("expected bytes, a base64 string", e);
    }
  }

  private static Value node(String text) {
    Matcher matcher = NODE.matcher(text);
    if (matcher.matches()) {
      return new Value.NodeValue(matcher.group(1), Integer.parseInt(matcher.group(2)));
    }
    if (text.equals("nobody")) {
      return Value.NodeValue.NOBODY;
    }
    throw expected("node, a string such as \"acceptor[1]\"");
  }

  private static Value client(String text) {
    Matcher matcher = CLIENT.matcher(text);
    if (matcher.matches()) {
      return new Value.ClientValue(
          HexFormat.fromHexDigitsToLong(matcher.group(1)),
          HexFormat.fromHexDigitsToLong(matcher.group(2)));
    }
    if (text.equals("nobody")) {
      return Value.ClientValue.NOBODY;
    }
    throw expected("client, a string such as \"client:\" and 32 hex digits");
  }

  private static String text(JsonNode json, String what) {
    if (!json.isTextual()) {
      throw expected(what);
    }
    String text = json.textValue();
    if (hasLoneSurrogate(text)) {
      throw expected(what + ", without half a surrogate pair (\\ud800 to \\udfff alone)");
    }
    return text;
  }

  private static boolean hasLoneSurrogate(String text) {
    int at = 0;
    while (at < text.length()) {
      int codePoint = text.codePointAt(at);
      if (isSurrogate(codePoint)) {
        return true;
      }
      at += Character.charCount(codePoint);
    }
    return false;
  }

  /** A lone surrogate is not a character, and would become a question mark in UTF-8. */
  private static boolean isSurrogate(int codePoint) {
    return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
  }

  private static JsonNode writeAll(List<Value> elements) {
    var array = NODES.arrayNode();
    elements.forEach(element -> array.add(write(element)));
    return array;
  }

  private static IllegalArgumentException expected(String what) {
    return new IllegalArgumentException("expected " + what);
  }
}

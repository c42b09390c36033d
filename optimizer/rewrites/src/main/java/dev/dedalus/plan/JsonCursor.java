package dev.dedalus.plan;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * A value in a JSON document together with its path, so that an error can name its location.
 *
 * @param path {@code steps[2].keys}; empty for the whole text
 */
record JsonCursor(JsonNode node, String path) {

  static JsonCursor parse(String text) throws PlanFormatException {
    try {
      JsonNode root = Json.STRICT.readTree(text);
      if (root == null || root.isMissingNode()) {
        throw new PlanFormatException("", "the text is empty");
      }
      return new JsonCursor(root, "");
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      String place = at == null ? "" : "line " + at.getLineNr() + ", column " + at.getColumnNr();
      throw new PlanFormatException(place, "invalid JSON: " + e.getOriginalMessage());
    }
  }

  PlanFormatException wrong(String message) {
    return new PlanFormatException(path, message);
  }

  /** Requires an object that has no other fields than these. */
  JsonCursor object(List<String> known) throws PlanFormatException {
    if (!node.isObject()) {
      throw wrong("expected an object");
    }
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      if (!known.contains(field.getKey())) {
        throw wrong(
            "unknown field \""
                + field.getKey()
                + "\"; the known fields are "
                + String.join(", ", known));
      }
    }
    return this;
  }

  Optional<JsonCursor> optional(String name) {
    JsonNode value = node.get(name);
    return value == null || value.isNull()
        ? Optional.empty()
        : Optional.of(new JsonCursor(value, path.isEmpty() ? name : path + "." + name));
  }

  JsonCursor field(String name) throws PlanFormatException {
    Optional<JsonCursor> value = optional(name);
    if (value.isEmpty()) {
      throw wrong("the field \"" + name + "\" is missing");
    }
    return value.get();
  }

  /** All fields, by name. */
  SequencedMap<String, JsonCursor> fields() throws PlanFormatException {
    if (!node.isObject()) {
      throw wrong("expected an object");
    }
    SequencedMap<String, JsonCursor> fields = new TreeMap<>();
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      fields.put(field.getKey(), new JsonCursor(field.getValue(), path + "." + field.getKey()));
    }
    return fields;
  }

  List<JsonCursor> elements() throws PlanFormatException {
    if (!node.isArray()) {
      throw wrong("expected a list");
    }
    List<JsonCursor> elements = new ArrayList<>();
    for (JsonNode element : node) {
      elements.add(new JsonCursor(element, path + "[" + elements.size() + "]"));
    }
    return elements;
  }

  List<String> texts() throws PlanFormatException {
    List<String> texts = new ArrayList<>();
    for (JsonCursor element : elements()) {
      texts.add(element.text());
    }
    return texts;
  }

  String text() throws PlanFormatException {
    if (!node.isTextual()) {
      throw wrong("expected a string");
    }
    return node.textValue();
  }

  boolean flag() throws PlanFormatException {
    if (!node.isBoolean()) {
      throw wrong("expected true or false");
    }
    return node.booleanValue();
  }

  int integer(int least, int most) throws PlanFormatException {
    boolean fits = node.isIntegralNumber() && node.canConvertToInt();
    if (!fits || node.intValue() < least || node.intValue() > most) {
      throw wrong("expected an integer from " + least + " to " + most);
    }
    return node.intValue();
  }

  double number() throws PlanFormatException {
    if (!node.isNumber() || !(node.doubleValue() >= 0) || Double.isInfinite(node.doubleValue())) {
      throw wrong("expected a number of at least 0");
    }
    return node.doubleValue();
  }
}

package dev.dedalus.inputs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.semantics.SecretParameter;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;

/** The values of parameters as people write them: {@link TypedValues}, or references to Secrets. */
public final class ParameterValues {
  /** The form of a reference in a manifest, for messages. */
  static final String REFERENCE = "{secretKeyRef: {name: SECRET, key: KEY}}";

  private static final String FIELD = "secretKeyRef";
  private static final String PREFIX = FIELD + ":";

  private ParameterValues() {}

  /** Whether a manifest's value is meant as a reference. */
  static boolean isReference(JsonNode json) {
    return json.has(FIELD);
  }

  /**
   * Reads the value in a manifest.
   *
   * @throws IllegalArgumentException if it is invalid; the message says what is expected
   */
  public static Value read(JsonNode json, Type type) {
    if (!isReference(json)) {
      return TypedValues.read(json, type);
    }
    requireBytes(type);
    JsonNode name = json.path(FIELD).path("name");
    JsonNode key = json.path(FIELD).path("key");
    if (json.size() != 1 || json.path(FIELD).size() != 2 || !name.isTextual() || !key.isTextual()) {
      throw new IllegalArgumentException("expected " + REFERENCE);
    }
    return SecretParameter.reference(name.textValue(), key.textValue()).encode();
  }

  /**
   * Reads the value of an option, where a reference is {@code secretKeyRef:SECRET/KEY}.
   *
   * @throws IllegalArgumentException if it is invalid; the message says what is expected
   */
  public static Value parse(String word, Type type) {
    if (!word.startsWith(PREFIX)) {
      return TypedValues.parse(word, type);
    }
    requireBytes(type);
    return SecretParameter.parse(word.substring(PREFIX.length())).encode();
  }

  private static void requireBytes(Type type) {
    if (type != Type.Basic.BYTES) {
      throw new IllegalArgumentException("only a parameter of type bytes can come from a Secret");
    }
  }

  /** Returns a value for a status. */
  public static JsonNode write(Value value) {
    return SecretParameter.decode(value)
        .map(ParameterValues::write)
        .orElseGet(() -> JsonValues.write(value));
  }

  private static JsonNode write(SecretParameter secret) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putObject(FIELD).put("name", secret.secret()).put("key", secret.key());
    return json;
  }
}
